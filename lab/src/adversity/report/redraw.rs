//! Draws the comparison chart from a figures.csv on disk.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use anyhow::{Context as _, anyhow, bail, ensure};
use csv::{Position, ReaderBuilder, Terminator};

use super::frontier::{self, Figures};
use super::write;
use crate::adversity::claim::median;

/// Draws the comparison chart of a report again, from its figures.csv. To combine several reports,
/// append the lines of one figures.csv to another.
///
/// # Errors
///
/// The file does not exist or was not written by this program, or a chart cannot be written.
pub(crate) fn redraw(report: &Path) -> anyhow::Result<()> {
    let path = report.join("figures.csv");
    let text = fs::read(&path).with_context(|| {
        format!("{}: give the directory of a report with --redraw", path.display())
    })?;
    chart(&text, report).with_context(|| path.display().to_string())
}

/// Draws the scenario `frontier`, with the median of each figure over the repetitions.
pub(super) fn chart(figures_csv: &[u8], out: &Path) -> anyhow::Result<()> {
    for (scenario, systems) in by_scenario(figures_csv)? {
        if scenario == "frontier" {
            let drawn =
                frontier::draw(&systems).map_err(|error| anyhow!("drawing {scenario}: {error}"))?;
            if let Some(svg) = drawn {
                write(out, "frontier.svg", svg.as_bytes())?;
            }
        }
    }
    Ok(())
}

/// Scenarios and systems, in the order of the file.
type Scenarios = Vec<(String, Vec<(String, Figures)>)>;

/// The values of each figure in all repetitions.
type Values = BTreeMap<String, Vec<f64>>;

fn by_scenario(text: &[u8]) -> anyhow::Result<Scenarios> {
    let mut scenarios = Vec::<(String, Vec<(String, Values)>)>::new();
    // With any other terminator the reader does not count lines that end as on Windows.
    let mut reader =
        ReaderBuilder::new().flexible(true).terminator(Terminator::Any(b'\n')).from_reader(text);
    for row in reader.records() {
        let row = row?;
        let line = row.position().map_or(0, Position::line);
        let cells: Vec<&str> = row.iter().collect();
        let [scenario, system, repeat, _, _, figure, value, _] = cells[..] else {
            bail!("line {line} has {} cells, not 8", cells.len());
        };
        if scenario == "scenario" && repeat == "repeat" {
            continue;
        }
        ensure!(
            scenario.chars().all(|c| c.is_ascii_alphanumeric() || c == '-'),
            "line {line}: no scenario"
        );
        let value: f64 =
            value.parse().with_context(|| format!("line {line}: {value} is no number"))?;
        let systems = entry(&mut scenarios, scenario);
        entry(systems, system).entry(figure.to_owned()).or_default().push(value);
    }
    let of_systems = |systems: Vec<_>| systems.into_iter().map(medians).collect();
    Ok(scenarios.into_iter().map(|(name, systems)| (name, of_systems(systems))).collect())
}

fn medians((system, values): (String, Values)) -> (String, Figures) {
    let middle = |(name, mut values): (String, Vec<f64>)| Some((name, median(&mut values)?));
    (system, values.into_iter().filter_map(middle).collect())
}

fn entry<'a, T: Default>(among: &'a mut Vec<(String, T)>, name: &str) -> &'a mut T {
    let at = among.iter().position(|(known, _)| known == name).unwrap_or_else(|| {
        among.push((name.to_owned(), T::default()));
        among.len() - 1
    });
    &mut among[at].1
}

#[cfg(test)]
mod tests {
    use super::*;

    const HEAD: &str = "scenario,system,repeat,nodes,load,figure,value,unit\n";

    #[test]
    fn rows_become_figures_by_scenario_and_system() {
        let text = format!(
            "{HEAD}loss-30,gossip,1,20,0.1 0.2 0.3,mistakes,3.0000,\nloss-30,\"foca, \
             \"\"tuned\"\"\",1,20,1 1 1,mistakes,9,\nloss-30,gossip,2,20,0.1 0.2 \
             0.3,mistakes,7,\nloss-30,gossip,3,20,0 0 0,mistakes,4,\ncrash,gossip,1,20,1 1 1,detection last,0.5,s\n"
        );
        let scenarios = by_scenario(text.as_bytes()).unwrap();
        assert_eq!(
            scenarios.iter().map(|(name, _)| name.as_str()).collect::<Vec<_>>(),
            ["loss-30", "crash"]
        );
        let systems = &scenarios[0].1;
        assert_eq!((systems[0].1["mistakes"], systems[1].0.as_str()), (4.0, "foca, \"tuned\""));
        assert!(by_scenario(b"").unwrap().is_empty());
    }

    #[test]
    fn what_is_no_report_is_refused() {
        for (row, why) in [
            ("a,b", "line 2 has 2 cells"),
            ("../x,g,1,20,,f,1,", "no scenario"),
            ("x,g,1,20,,f,y,", "y is no number"),
        ] {
            let error =
                format!("{:#}", by_scenario(format!("{HEAD}{row}\n").as_bytes()).unwrap_err());
            assert!(error.contains(why), "{error}");
        }
        let error = redraw(Path::new("nowhere")).unwrap_err();
        assert!(error.to_string().contains("--redraw"), "{error}");
    }
}
