//! Reads a table whose columns have known names, or are named by the user.

use super::grid::{Cells, Grid, is_remark, place_of};
use super::notation::is_missing;
use super::overview;
use super::rows::{Field, Rows, Values};
use crate::error::{Fault, ParseError};
use crate::formats::reader::Reader;
use crate::hints::{Columns, Hints};
use crate::number::{Style, Unit, has_digit};
use crate::readable::quoted;
use crate::records::{Contents, Format, Record, Timing};
use crate::roles::{Role, plain_name, split_unit};
use crate::stamp::Stamp;

/// A quoted cell may continue on so many lines.
const CELL_LINES_MAX: u64 = 50;
/// In a single column, more empty lines in a row may be an outage.
const EMPTY_LINES_MAX: u32 = 2;

/// The places of the columns that together have a role, and the unit that the user gave.
type Assigned = Vec<(Role, Option<Unit>, Vec<usize>)>;

/// What has been read of a table.
pub(crate) struct Table {
    grid: Grid,
    cells: Cells,
    assigned: Assigned,
    /// The columns without a role that must not change, because the user has not seen them.
    constant: Vec<(usize, String)>,
    /// The first line of a row that ends within quotes, and its text.
    open_row: Option<(u64, String)>,
    is_of_requests: bool,
    rows: Rows,
}

impl Table {
    /// Finds the table in the first lines of a file.
    pub(crate) fn new(lines: &[(u64, &str)], hints: &Hints) -> Result<Self, ParseError> {
        let is_header = |names: &[String]| match &hints.columns {
            Some(Columns(all)) => {
                let mut wanted = all.iter().flat_map(|it| &it.names).filter(|it| !is_place(it));
                wanted.clone().count() > 0 && wanted.all(|name| place_of(name, names).is_some())
            }
            None => {
                names.iter().filter_map(|name| Role::of_column(name)).count() >= names.len().min(2)
            }
        };
        let grid = Grid::find(lines, is_header)
            .filter(|grid| hints.columns.is_some() || !grid.is_prose())
            .ok_or_else(|| {
                overview::of_log("this is no table, and no log of ping", lines, hints)
            })?;
        let assigned = match &hints.columns {
            Some(columns) => as_named(columns, &grid, hints)?,
            None => by_known_names(&grid, hints)?,
        };
        let has_role = |place: &usize| assigned.iter().any(|(.., places)| places.contains(place));
        let constant = (0..grid.names.len())
            .filter(|place| hints.columns.is_none() && !has_role(place))
            .map(|place| (place, grid.values(place).next().unwrap_or("").to_owned()))
            .collect();
        let field = |(role, unit, places): &(Role, Option<Unit>, Vec<usize>)| Field {
            role: *role,
            name: Vec::from_iter(places.iter().map(|place| grid.name(*place))).join("+"),
            unit: unit.or(split_unit(&plain_name(&grid.names[places[0]])).1),
        };
        let format = format!("table ({})", grid.separator_in_words());
        let rows = Rows::new(format, assigned.iter().map(field), grid.separator == b',', hints);
        Ok(Self {
            cells: Cells::new(grid.separator),
            grid,
            assigned,
            constant,
            open_row: None,
            is_of_requests: hints.requests,
            rows,
        })
    }
}

impl Reader for Table {
    fn read(&mut self, line: u64, text: &str, contents: &mut Contents) -> Result<(), ParseError> {
        let width = self.grid.names.len();
        if let Some((first, row)) = &self.open_row {
            // A stray quote must not swallow the rows after it.
            let separators = text.bytes().filter(|byte| *byte == self.grid.separator).count();
            if line - first > CELL_LINES_MAX || separators + 1 >= width {
                return Err(true_cause(row, Fault::OpenQuote { row: quoted(row) }).at(*first));
            }
        } else if line < self.grid.first_line || is_comment(text) {
            if Some(line) != self.grid.header_line {
                contents.notes.skip(line, text);
            }
            return Ok(());
        }
        let Some(cells) = self.cells.read(text) else {
            self.open_row.get_or_insert_with(|| (line, text.to_owned()));
            return Ok(());
        };
        self.open_row = None;
        if (width > 1 && cells.iter().all(|cell| cell.is_empty())) || cells == self.grid.names {
            contents.notes.skip(line, text);
            return Ok(());
        }
        let cell = |place: usize| cells.get(place).copied().unwrap_or("");
        let mut times = self.assigned.iter().filter(|it| matches!(it.0, Role::Time | Role::Sent));
        if times.all(|it| !has_digit(cell(it.2[0]))) && is_remark(&cells) {
            return Err(Fault::NoHeartbeat { row: quoted(text) }.at(line));
        }
        // The row of a loss may end before its round trip.
        let lacks_rtt =
            || self.assigned.iter().any(|it| it.0 == Role::Rtt && it.2 == [cells.len()]);
        let fits = cells.get(width..).is_some_and(|more| more.iter().all(|cell| cell.is_empty()))
            || (cells.len() + 1 == width && lacks_rtt());
        if !fits {
            let fault = Fault::Columns { found: cells.len(), needed: width, row: quoted(text) };
            return Err(true_cause(text, fault).at(line));
        }
        if let Some((place, _)) = self.constant.iter().find(|(place, value)| cell(*place) != value)
        {
            let (name, value) = (self.grid.name(*place), quoted(cell(*place)));
            let problem = format!("the meaning of `{name}` is not known, and here it is `{value}`");
            return Err(overview::of_table(&problem, &self.grid, self.is_of_requests).at(line));
        }
        let mut joined: [String; Role::ALL.len()] = Default::default();
        let mut values = Values::default();
        for (role, _, places) in self.assigned.iter().filter(|(.., places)| places.len() > 1) {
            joined[*role as usize] =
                Vec::from_iter(places.iter().map(|place| cell(*place))).join(" ");
        }
        for (role, _, places) in &self.assigned {
            values[*role as usize] = match places[..] {
                [place] => cell(place),
                _ => joined[*role as usize].trim(),
            };
        }
        self.rows.add(line, text, &values, contents)
    }

    fn finish(&mut self, may_be_cut: bool, contents: &mut Contents) -> Result<Format, ParseError> {
        match self.open_row.take() {
            Some((line, row)) if line == contents.last_line && may_be_cut => {
                contents.notes.skip(line, &row);
            }
            Some((line, row)) => {
                return Err(true_cause(&row, Fault::OpenQuote { row: quoted(&row) }).at(line));
            }
            None => {}
        }
        let format = self.rows.finish(may_be_cut, contents)?;
        if let ([_], [host]) = (&self.grid.names[..], &contents.hosts[..]) {
            let has_gap = |pair: &&[Record]| pair[1].line - pair[0].line > EMPTY_LINES_MAX + 1;
            if let (Some(pair), Timing::RoundTrips(_)) =
                (host.records.windows(2).find(has_gap), format.timing)
            {
                return Err(Fault::EmptyLines.at(pair[1].line));
            }
            let between = host.records.array_windows().map(|[a, b]| b.line - a.line - 1);
            let what = "lines without a value, which are not losses (write `timeout` for one)";
            contents.notes.count(what, between.sum::<u32>() as usize);
        }
        Ok(format)
    }
}

/// Why a row was split wrongly: a quote that CSV does not know, or else the `apparent` cause.
fn true_cause(row: &str, apparent: Fault) -> Fault {
    if row.contains("\\\"") { Fault::EscapedQuote { row: quoted(row) } } else { apparent }
}

/// Whether a line is a comment or a horizontal rule. A value such as `#N/A` is neither.
fn is_comment(text: &str) -> bool {
    let is_rule = || text.contains("---") && text.chars().all(|c| "-|:+ ".contains(c));
    text == "#" || text.starts_with("# ") || (text.starts_with(['-', '|', '+']) && is_rule())
}

/// Whether the user has given a column by its number.
fn is_place(name: &str) -> bool {
    name.parse::<usize>().is_ok()
}

fn as_named(Columns(all): &Columns, grid: &Grid, hints: &Hints) -> Result<Assigned, ParseError> {
    let place = |name: &String| {
        grid.place_of(name).ok_or_else(|| {
            let problem = format!("--columns: no column, or more than one, is `{}`", quoted(name));
            overview::of_table(&problem, grid, hints.requests)
                .at(grid.header_line.unwrap_or(grid.first_line))
        })
    };
    let places = |names: &[String]| names.iter().map(place).collect::<Result<_, _>>();
    all.iter().map(|it| Ok((it.role, it.unit, places(&it.names)?))).collect()
}

fn by_known_names(grid: &Grid, hints: &Hints) -> Result<Assigned, ParseError> {
    if let [name] = &grid.names[..] {
        let role = Role::of_column(name).unwrap_or_else(|| role_of_numbers(grid));
        return Ok(vec![(if role == Role::Rtt { role } else { Role::Time }, None, vec![0])]);
    }
    let is_empty = |place: usize| grid.values(place).all(str::is_empty);
    let known = (0..grid.names.len())
        .filter_map(|place| Some((Role::of_column(&grid.names[place])?, None, vec![place])));
    let mut assigned: Assigned = known.collect();
    // The first rows of a recording may all be losses.
    assigned
        .retain(|(role, _, places)| matches!(role, Role::Rtt | Role::Time) || !is_empty(places[0]));
    if let (Some(date), Some(time)) = (grid.place_of("date"), grid.place_of("time")) {
        assigned.retain(|(.., places)| *places != [date] && *places != [time]);
        assigned.push((Role::Time, None, vec![date, time]));
    }
    let check = |assigned: &Assigned| Role::check(&Vec::from_iter(assigned.iter().map(|it| it.0)));
    if check(&assigned).is_err() {
        assigned.retain(|(role, _, places)| {
            *role == Role::Status || !places.iter().all(|place| grid.is_constant(*place))
        });
    }
    let has_role = |place: &usize| assigned.iter().any(|(.., places)| places.contains(place));
    let unknown =
        (0..grid.names.len()).filter(|place| !has_role(place) && !grid.is_constant(*place));
    let unknown = Vec::from_iter(unknown.take(10).map(|place| format!("`{}`", grid.name(place))));
    let problem = match check(&assigned) {
        _ if !unknown.is_empty() => format!("the meaning of {} is not known", unknown.join(", ")),
        Err(_) => "the names of the columns do not say how to read the table".into(),
        Ok(()) => return Ok(assigned),
    };
    Err(overview::of_table(&problem, grid, hints.requests)
        .at(grid.header_line.unwrap_or(grid.first_line)))
}

/// A single column holds times if they rise, and round trips if they do not.
fn role_of_numbers(grid: &Grid) -> Role {
    let values = Vec::from_iter(grid.values(0).filter(|value| !is_missing(value)));
    let numbers = Vec::from_iter(values.iter().filter_map(|it| Style::of(it).magnitude(it)));
    let rises = numbers.array_windows().filter(|[a, b]| a < b).count();
    let falls = numbers.array_windows().filter(|[a, b]| a > b).count();
    let is_dated = values.first().is_some_and(|value| Stamp::is_whole(value));
    if is_dated || rises > 10 * falls { Role::Time } else { Role::Rtt }
}
