//! Markdown that reads well in a terminal too.

/// The width to which paragraphs are wrapped.
const WIDTH: usize = 100;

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

/// A paragraph, wrapped, with an empty line before it.
pub(super) fn paragraph(words: &str) -> String {
    format!("\n{}", wrapped(words, "", ""))
}

/// An item of a list, wrapped.
pub(super) fn item(words: &str) -> String {
    wrapped(words, "- ", "  ")
}

fn wrapped(words: &str, first: &str, later: &str) -> String {
    let options = textwrap::Options::new(WIDTH).initial_indent(first).subsequent_indent(later);
    let options = options.break_words(false).word_splitter(textwrap::WordSplitter::NoHyphenation);
    textwrap::fill(words, options) + "\n"
}

/// A table with aligned columns, with an empty line before it.
pub(super) fn table<const N: usize>(names: [&str; N], rows: &[[String; N]]) -> String {
    let widths: [usize; N] = std::array::from_fn(|column| {
        let cells = rows.iter().map(|row| row[column].as_str()).chain([names[column], "---"]);
        cells.map(|cell| cell.chars().count()).max().unwrap_or(0)
    });
    let line = |cells: [&str; N]| {
        let padded = cells.iter().zip(widths).map(|(cell, width)| format!("| {cell:width$} "));
        padded.collect::<String>() + "|\n"
    };
    let rules = widths.map(|width| "-".repeat(width));
    let mut text = format!("\n{}{}", line(names), line(rules.each_ref().map(String::as_str)));
    for row in rows {
        text += &line(row.each_ref().map(String::as_str));
    }
    text
}

/// Joins words as in "1, 2 and 3".
pub(super) fn listed(words: &[String]) -> String {
    match words {
        [] => String::new(),
        [one] => one.clone(),
        [others @ .., last] => format!("{} and {last}", others.join(", ")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn columns_are_aligned() {
        let rows = [["φ".to_owned(), "a long cell".to_owned()]];
        let wanted = "\n| name | b           |\n| ---- | ----------- |\n| φ    | a long cell |\n";
        assert_eq!(table(["name", "b"], &rows), wanted);
    }

    #[test]
    fn a_name_is_no_markup() {
        assert_eq!(escaped("a|<b>[c](d)_e"), r"a\|\<b\>\[c\](d)_e");
    }
}
