//! CSV tables for other programs.

/// A table as CSV: a row of names, then the others. Cells are quoted where their text needs it.
#[allow(
    clippy::expect_used,
    reason = "memory takes whatever is written, and all rows are of one length"
)]
pub fn table<const N: usize>(
    names: [&str; N],
    rows: impl IntoIterator<Item = [String; N]>,
) -> Vec<u8> {
    let mut writer = csv::Writer::from_writer(Vec::new());
    writer.write_record(names).expect("writes to memory");
    for row in rows {
        writer.write_record(&row).expect("writes to memory");
    }
    writer.into_inner().expect("writes to memory")
}

#[cfg(test)]
mod tests {
    use super::table;

    #[test]
    fn text_cannot_break_a_row() {
        let text = table(
            ["x", "y"],
            [["plain".into(), "a, \"b\"\nc".into()], [String::new(), "φ".into()]],
        );
        assert_eq!(str::from_utf8(&text).unwrap(), "x,y\nplain,\"a, \"\"b\"\"\nc\"\n,φ\n");
    }
}
