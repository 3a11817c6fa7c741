//! Parsing of key files, in the forms in which users save them.

use gossip::crypto::{Keys, KeysError};

use super::{KEYS, PLAIN};

fn parse(text: impl AsRef<[u8]>) -> Result<String, KeysError> {
    Keys::parse(text.as_ref(), "golden").map(|keys| format!("{keys:?}"))
}

#[test]
fn a_list_is_read_however_an_editor_saves_it() {
    let [a, b, ..] = KEYS;
    let both = parse(format!("{a}\n{b}\n")).expect("two keys");
    assert!(both.starts_with("[f5a8ccb4, "), "{both}");
    for text in [
        format!("{a}\n{b}"),
        format!("\u{feff}{a}\r\n{b}\r\n"),
        format!("\n# newest first\n\n  {a}   # since Monday\n\t{b}\t\n\n"),
        format!("{}\n{b}", a.replace(' ', "\t  ")),
    ] {
        assert_eq!(parse(&text).as_ref(), Ok(&both), "{text:?}");
    }
    assert_eq!(parse(PLAIN), Ok("[plain]".to_owned()));
    assert_eq!(parse(format!("{a}\nplain # for now")), Ok("[f5a8ccb4, plain]".to_owned()));
}

#[test]
fn errors_name_the_line_and_never_the_key() {
    let [a, b, ..] = KEYS;
    let secret = a.strip_prefix("key ").expect("a key");
    for (text, wanted) in [
        (String::new(), KeysError::Empty),
        ("# nothing yet\n\n".to_owned(), KeysError::Empty),
        (format!("{a}\nplane"), KeysError::Word { line: 2, found: 5 }),
        (secret.to_owned(), KeysError::Word { line: 1, found: 44 }),
        (format!("\n{a} {secret}"), KeysError::Words { line: 2, found: 3 }),
        (format!("plain {secret}"), KeysError::Words { line: 1, found: 2 }),
        ("key".to_owned(), KeysError::Length { line: 1, found: 0 }),
        (a[..a.len() - 1].to_owned(), KeysError::Length { line: 1, found: 43 }),
        ("key correct-horse".to_owned(), KeysError::Length { line: 1, found: 13 }),
        (a.replace('A', "-"), KeysError::Base64 { line: 1 }),
        // 33 bytes have as many characters.
        (a.replace('=', "A"), KeysError::Base64 { line: 1 }),
        (format!("{a}\n{b}\n\n{a}"), KeysError::Twice { line: 4, first: 1 }),
        ("plain\nplain".to_owned(), KeysError::Twice { line: 2, first: 1 }),
    ] {
        let error = parse(&text).expect_err("not a list");
        assert_eq!(error, wanted, "{text:?}");
        let (said, shown) = (error.to_string(), format!("{error:?}"));
        assert!(!said.contains(&secret[..8]) && !shown.contains(&secret[..8]), "{said}");
    }
    let wide: Vec<u8> = "\u{feff}plain".encode_utf16().flat_map(u16::to_le_bytes).collect();
    assert_eq!(parse(wide), Err(KeysError::Encoding { wide: true }));
    assert_eq!(parse([b'p', 0xff]), Err(KeysError::Encoding { wide: false }));
}

#[test]
fn a_list_has_at_most_eight_entries() {
    let line = |number: usize| {
        KEYS[0].replace(
            "AAEC",
            ["AAAA", "BAAA", "CAAA", "DAAA", "EAAA", "FAAA", "GAAA", "HAAA", "IAAA"][number],
        )
    };
    let lines = |count: usize| (0..count).map(line).collect::<Vec<_>>().join("\n");
    assert!(parse(lines(8)).is_ok());
    assert_eq!(parse(lines(9)), Err(KeysError::Many { line: 9 }));
}
