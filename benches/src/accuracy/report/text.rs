//! The blocks of a report's text, and their form in Markdown and in a terminal.

/// The width to which paragraphs are wrapped.
const WIDTH: usize = 100;

/// A part of the text, for both the summary and the page. Sentences may contain `` `code` ``.
#[derive(Debug)]
pub(super) enum Block {
    Heading(String),
    /// A conclusion, in bold.
    Lead(String),
    Paragraph(String),
    List(Vec<String>),
    Rust(String),
    /// A sentence and the options that it introduces, which are never wrapped.
    Options(&'static str, String),
    /// The names of the columns, and then the rows. All are plain text.
    Table(Vec<Vec<String>>),
    /// A table in which one row is highlighted. The names of the columns are row 0.
    MarkedTable(Vec<Vec<String>>, usize),
    /// The footnotes of a table, each on its own line.
    Notes(Vec<String>),
}

impl Block {
    pub(super) fn table<const N: usize>(
        names: [&str; N],
        rows: impl IntoIterator<Item = [String; N]>,
    ) -> Self {
        Self::Table([names.map(String::from)].into_iter().chain(rows).map(Vec::from).collect())
    }
}

/// Writes blocks, with their headings at this level.
pub(super) fn markdown(blocks: &[Block], level: usize) -> String {
    let write = |block: &Block| match block {
        Block::Heading(title) => format!("\n{} {title}\n", "#".repeat(level)),
        Block::Lead(words) => paragraph(&format!("**{words}**")),
        Block::Paragraph(words) => paragraph(words),
        Block::List(items) => {
            format!("\n{}", items.iter().map(|words| item(words)).collect::<String>())
        }
        Block::Rust(code) => format!("\n```rust\n{code}\n```\n"),
        Block::Options(words, options) => format!("\n{words} `{options}`\n"),
        Block::Table(rows) => table(rows, None),
        Block::MarkedTable(rows, marked) => table(rows, Some(*marked)),
        Block::Notes(notes) => notes.iter().map(|note| paragraph(&escaped(note))).collect(),
    };
    blocks.iter().map(write).collect()
}

/// Writes blocks without markup.
pub(super) fn plain(blocks: &[Block]) -> String {
    let write = |block: &Block| match block {
        Block::Heading(words) | Block::Lead(words) | Block::Paragraph(words) => paragraph(words),
        Block::List(items) => format!("\n{}", String::from_iter(items.iter().map(|it| item(it)))),
        Block::Rust(code) => textwrap::indent(code, "    ") + "\n",
        Block::Options(words, options) => format!("{}    {options}\n", paragraph(words)),
        Block::Table(rows) => plain_table(rows, None),
        Block::MarkedTable(rows, marked) => plain_table(rows, Some(*marked)),
        Block::Notes(notes) => {
            format!("\n{}", String::from_iter(notes.iter().map(|note| wrapped(note, "", "  "))))
        }
    };
    blocks.iter().map(write).collect()
}

/// A table with aligned columns, and an arrow before the `marked` row.
fn plain_table(rows: &[Vec<String>], marked: Option<usize>) -> String {
    let mut text = String::from("\n");
    for (place, cells) in padded(rows).iter().enumerate() {
        let margin = match marked {
            Some(marked) if marked == place => "→ ",
            Some(_) => "  ",
            None => "",
        };
        text += &format!("{margin}{}\n", cells.join("   ").trim_end());
    }
    text
}

/// Makes a name from outside, such as that of a file, plain text in Markdown.
pub(super) fn escaped(name: &str) -> String {
    let mut text = String::new();
    for character in name.chars() {
        if "\\`*[]<>|&~#$".contains(character) {
            text.push('\\');
        }
        text.push(character);
    }
    text
}

/// Lines from outside as an indented block of Markdown, which nothing in them can end.
pub(super) fn verbatim(lines: &str) -> String {
    if lines.is_empty() { String::new() } else { format!("\n{}", textwrap::indent(lines, "    ")) }
}

/// A paragraph, wrapped, with an empty line before it.
pub(super) fn paragraph(words: &str) -> String {
    format!("\n{}", wrapped(words, "", ""))
}

/// An item of a list, wrapped.
fn item(words: &str) -> String {
    wrapped(words, "- ", "  ")
}

fn wrapped(words: &str, first: &str, later: &str) -> String {
    let options = textwrap::Options::new(WIDTH).initial_indent(first).subsequent_indent(later);
    let options = options.break_words(false).word_splitter(textwrap::WordSplitter::NoHyphenation);
    textwrap::fill(words, options) + "\n"
}

/// A table in Markdown, with an empty line before it. The first row has the names, and the `marked`
/// row is bold.
fn table(rows: &[Vec<String>], marked: Option<usize>) -> String {
    let mut rows: Vec<Vec<String>> =
        rows.iter().map(|row| row.iter().map(|cell| escaped(cell)).collect()).collect();
    if let Some(marked) = marked {
        for cell in &mut rows[marked] {
            *cell = format!("**{cell}**");
        }
    }
    let mut rows = padded(&rows);
    rows.insert(1, rows[0].iter().map(|name| "-".repeat(name.chars().count())).collect());
    format!("\n{}", String::from_iter(rows.iter().map(|row| format!("| {} |\n", row.join(" | ")))))
}

/// The cells, each as wide as its column.
fn padded(rows: &[Vec<String>]) -> Vec<Vec<String>> {
    let mut widths = vec!["---".len(); rows[0].len()];
    for row in rows {
        for (width, cell) in widths.iter_mut().zip(row) {
            *width = cell.chars().count().max(*width);
        }
    }
    let pad = |(cell, &width): (&String, &usize)| format!("{cell:width$}");
    rows.iter().map(|row| row.iter().zip(&widths).map(pad).collect()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn columns_are_aligned() {
        let rows = [["φ".to_owned(), "a long cell".to_owned()]];
        let wanted = "\n| name | b           |\n| ---- | ----------- |\n| φ    | a long cell |\n";
        assert_eq!(markdown(&[Block::table(["name", "b"], rows)], 2), wanted);
    }

    #[test]
    fn a_name_is_no_markup() {
        assert_eq!(escaped("a|<b>[c](d)_e"), r"a\|\<b\>\[c\](d)_e");
    }
}
