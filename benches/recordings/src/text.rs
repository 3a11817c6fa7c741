//! Turns bytes into lines: compressed or not, in UTF-8 or UTF-16, with any line endings. It
//! removes colour codes, so no reader has to.

use std::borrow::Cow;
use std::collections::VecDeque;
use std::fs::File;
use std::io::{self, BufRead, BufReader, Cursor, Read, Seek};
use std::sync::LazyLock;

use encoding_rs_io::DecodeReaderBytesBuilder;
use flate2::read::MultiGzDecoder;
use regex::Regex;

use crate::error::{Fault, ParseError};

/// The largest accepted size of an unpacked file. A million heartbeats take about 30 MiB.
pub(crate) const FILE_MIB_MAX: u64 = 2048;
/// The longest accepted line. `fping -C` writes all round trips on one.
const LINE_BYTES_MAX: usize = 1 << 20;
/// No more lines are read ahead once they take this much memory.
const AHEAD_BYTES_MAX: usize = 4 << 20;
/// Gzip cannot pack data by a larger factor.
const GZIP_RATIO_MAX: u64 = 1_032;
/// How many leading bytes identify the file type.
const MAGIC_BYTES: usize = 6;
const GZIP: &[u8] = &[0x1f, 0x8b];

/// The magic bytes of binary formats, each with advice for the user.
const FOREIGN: &[(&[u8], &str)] = &[
    (b"PK\x03\x04", "a workbook or an archive; save the sheet as CSV, or unpack the archive"),
    (b"\xd0\xcf\x11\xe0", "a workbook; save the sheet as CSV"),
    (b"\xfd7zXZ", "packed with xz; unpack it, or pack it with gzip"),
    (b"\x28\xb5\x2f\xfd", "packed with zstd; unpack it, or pack it with gzip"),
    (b"BZh", "packed with bzip2; unpack it, or pack it with gzip"),
    (b"7z\xbc\xaf", "a 7z archive; unpack it"),
    (b"\xd4\xc3\xb2\xa1", CAPTURE),
    (b"\xa1\xb2\xc3\xd4", CAPTURE),
    (b"\x4d\x3c\xb2\xa1", CAPTURE),
    (b"\x0a\x0d\x0d\x0a", CAPTURE),
];
const CAPTURE: &str =
    "a capture of packets; print it with `tcpdump -tt -n -r FILE icmp`, and give that";

/// The lines of a file that are not blank, each with its number, counted from one.
pub(crate) struct Lines {
    input: BufReader<Box<dyn Read>>,
    /// Lines that were read ahead.
    ahead: VecDeque<(u64, String)>,
    number: u64,
    /// Whether the last line ended with a carriage return, to which a line feed may belong.
    after_return: bool,
    /// Whether the last line had no line ending.
    cut: bool,
    /// How many lines had zero bytes, and the first of them.
    zeroed: Option<(usize, u64)>,
    bytes: Vec<u8>,
    text: String,
}

impl Lines {
    /// Detects the compression and the encoding of a file.
    pub(crate) fn new(file: impl Read + 'static) -> Result<Self, ParseError> {
        let (magic, mut text) = peek(Box::new(file))?;
        let mut start = magic;
        if start.starts_with(GZIP) {
            (start, text) = peek(Box::new(MultiGzDecoder::new(text)))?;
        }
        if let Some((_, what)) = FOREIGN.iter().find(|(magic, _)| start.starts_with(magic)) {
            return Err(ParseError::Malformed(1, Fault::Foreign { what }));
        }
        let text = Limited { text, left: FILE_MIB_MAX << 20 };
        let text = DecodeReaderBytesBuilder::new().utf8_passthru(true).build(text);
        Ok(Self {
            input: BufReader::with_capacity(1 << 16, Box::new(text)),
            ahead: VecDeque::new(),
            number: 0,
            after_return: false,
            cut: false,
            zeroed: None,
            bytes: Vec::new(),
            text: String::new(),
        })
    }

    /// The next line, or none at the end.
    pub(crate) fn next(&mut self) -> Result<Option<(u64, &str)>, ParseError> {
        let number = match self.ahead.pop_front() {
            Some((number, text)) => {
                self.text = text;
                Some(number)
            }
            None => self.read()?,
        };
        Ok(number.map(|number| (number, self.text.as_str())))
    }

    /// Up to `count` of the next lines. [`next`](Self::next) gives them again.
    pub(crate) fn ahead(&mut self, count: usize) -> Result<Vec<(u64, &str)>, ParseError> {
        let mut bytes: usize = self.ahead.iter().map(|(_, text)| text.len()).sum();
        while self.ahead.len() < count
            && bytes < AHEAD_BYTES_MAX
            && let Some(number) = self.read()?
        {
            bytes += self.text.len();
            self.ahead.push_back((number, self.text.clone()));
        }
        Ok(self.ahead.iter().map(|(number, text)| (*number, text.as_str())).collect())
    }

    /// The number of the line that was read last.
    pub(crate) fn number(&self) -> u64 {
        self.number.max(1)
    }

    /// Whether the line that was given last ends the file without a line end. Then it may be
    /// incomplete, as when a recorder is killed.
    pub(crate) fn may_be_cut(&self) -> bool {
        self.cut && self.ahead.is_empty()
    }

    /// How many lines had zero bytes, and the number of the first.
    pub(crate) const fn zeroed(&self) -> Option<(usize, u64)> {
        self.zeroed
    }

    /// Reads the next non-blank line into `text`. The fences of a Markdown code block count as
    /// blank.
    fn read(&mut self) -> Result<Option<u64>, ParseError> {
        while self.read_bytes()? {
            self.number += 1;
            self.text.clear();
            self.text.push_str(&without_colours(&String::from_utf8_lossy(&self.bytes)));
            let text = self.text.trim_start_matches('\u{feff}');
            if !text.trim().is_empty() && !text.starts_with("```") {
                let mark = self.text.len() - text.len();
                self.text.drain(..mark);
                return Ok(Some(self.number));
            }
        }
        Ok(None)
    }

    /// Reads a line without its end into `bytes`; false at the end of the file.
    fn read_bytes(&mut self) -> Result<bool, ParseError> {
        self.bytes.clear();
        let (mut any, mut zeros) = (false, 0);
        loop {
            let mut chunk = self.input.fill_buf().map_err(ParseError::Unreadable)?;
            if chunk.is_empty() {
                self.cut |= any;
                return Ok(any);
            }
            let length = chunk.len();
            if std::mem::take(&mut self.after_return) && chunk[0] == b'\n' {
                chunk = &chunk[1..];
            }
            let skipped = length - chunk.len();
            let end = memchr::memchr2(b'\n', b'\r', chunk);
            let part = &chunk[..end.unwrap_or(chunk.len())];
            if zeros == 0 && memchr::memchr(0, part).is_none() {
                self.bytes.extend_from_slice(part);
            } else {
                let line = self.number + 1;
                let (count, _) = self.zeroed.get_or_insert((0, line));
                *count += usize::from(zeros == 0);
                zeros = extend_without_zeros(&mut self.bytes, part, zeros);
            }
            any |= !chunk.is_empty();
            if self.bytes.len() > LINE_BYTES_MAX {
                let fault = Fault::LongLine { bytes_max: LINE_BYTES_MAX };
                return Err(ParseError::Malformed(self.number + 1, fault));
            }
            if let Some(end) = end {
                self.after_return = chunk[end] == b'\r';
                self.input.consume(skipped + end + 1);
                return Ok(true);
            }
            self.input.consume(length);
        }
    }
}

/// Appends `part` to a line that so far ends in a run of `zeros` zero bytes. Returns the length of
/// the run in which it then ends.
///
/// A power cut leaves such a run in place of the last writes, and the restarted logger appends its
/// next line to it. What precedes the run is then an incomplete line, and is dropped.
fn extend_without_zeros(line: &mut Vec<u8>, part: &[u8], mut zeros: usize) -> usize {
    for &byte in part {
        if byte == 0 {
            zeros += 1;
            continue;
        }
        // Single zeros are the high bytes of text that was appended in UTF-16.
        if zeros > 1 {
            line.clear();
        }
        zeros = 0;
        line.push(byte);
    }
    zeros
}

/// Fails with [`io::ErrorKind::FileTooLarge`] if a file unpacks to more than `limit` bytes.
/// Unpacking alone shows that many times sooner than parsing, and needs no memory.
pub(crate) fn check_size(mut file: &File, limit: u64) -> io::Result<()> {
    let mut size = file.metadata()?.len();
    if (limit / GZIP_RATIO_MAX..=limit).contains(&size) {
        let mut unpacked =
            BufReader::with_capacity(1 << 20, MultiGzDecoder::new(file).take(limit + 1));
        // A file that is not packed, or is damaged, is left to the reader.
        size = io::copy(&mut unpacked, &mut io::sink()).unwrap_or(size);
        file.rewind()?;
    }
    if size > limit { Err(io::ErrorKind::FileTooLarge.into()) } else { Ok(()) }
}

/// The first bytes of a file, and the whole file.
fn peek(mut file: Box<dyn Read>) -> Result<(Vec<u8>, Box<dyn Read>), ParseError> {
    let mut start = Vec::new();
    file.by_ref()
        .take(MAGIC_BYTES as u64)
        .read_to_end(&mut start)
        .map_err(ParseError::Unreadable)?;
    Ok((start.clone(), Box::new(Cursor::new(start).chain(file))))
}

/// Fails with [`io::ErrorKind::FileTooLarge`] beyond so many bytes.
struct Limited {
    text: Box<dyn Read>,
    left: u64,
}

impl Read for Limited {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let read = self.text.read(buffer)?;
        self.left = self.left.checked_sub(read as u64).ok_or(io::ErrorKind::FileTooLarge)?;
        Ok(read)
    }
}

/// A line without the escape sequences that colour it on a terminal.
fn without_colours(line: &str) -> Cow<'_, str> {
    static COLOUR: LazyLock<Option<Regex>> = LazyLock::new(|| Regex::new("\x1b\\[[0-9;]*m").ok());
    match &*COLOUR {
        // Few lines have an escape, and this test is much faster than the search.
        Some(colour) if line.contains('\x1b') => colour.replace_all(line, ""),
        _ => line.into(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lines(bytes: &[u8]) -> Vec<(u64, String)> {
        let mut lines = Lines::new(Cursor::new(bytes.to_vec())).unwrap();
        std::iter::from_fn(|| lines.next().unwrap().map(|(number, text)| (number, text.to_owned())))
            .collect()
    }

    fn fault(bytes: Vec<u8>) -> (u64, String) {
        let first = Lines::new(Cursor::new(bytes)).and_then(|mut lines| lines.next().map(|_| ()));
        match first {
            Err(ParseError::Malformed(line, fault)) => (line, fault.to_string()),
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn line_ends_of_every_kind_count_once() {
        for text in ["a\nb\n\nc", "a\r\nb\r\n\r\nc\r\n", "a\rb\r\rc\r", "a\r\nb\n\rc"] {
            let wanted =
                [(1, "a"), (2, "b"), (4, "c")].map(|(number, text)| (number, text.to_owned()));
            assert_eq!(lines(text.as_bytes()), wanted, "{text:?}");
        }
        assert_eq!(lines(b""), []);
    }

    #[test]
    fn colour_codes_are_removed_for_every_reader() {
        let text = b"\x1b[32mPING db\x1b[0m\n\x1b[0m\n1,\x1b[1;31m2";
        assert_eq!(lines(text), [(1, "PING db".to_owned()), (3, "1,2".to_owned())]);
    }

    #[test]
    fn every_encoding_reads_the_same() {
        let text = "é;1\r\nx;2";
        let utf16 = |bytes: fn(u16) -> [u8; 2]| -> Vec<u8> {
            text.encode_utf16().flat_map(bytes).collect()
        };
        let (little, big) = (utf16(u16::to_le_bytes), utf16(u16::to_be_bytes));
        let marked = |mark: &[u8], text: &[u8]| [mark, text].concat();
        for bytes in [
            text.as_bytes().to_vec(),
            marked(b"\xef\xbb\xbf", text.as_bytes()),
            marked(b"\xff\xfe", &little),
            marked(b"\xfe\xff", &big),
        ] {
            assert_eq!(lines(&bytes), [(1, "é;1".to_owned()), (2, "x;2".to_owned())], "{bytes:x?}");
        }
    }

    #[test]
    fn a_binary_file_is_rejected_with_its_type_and_advice() {
        assert_eq!(fault(b"PK\x03\x04....".to_vec()).1, format!("this is {}", FOREIGN[0].1));
        assert!(fault(b"\xd4\xc3\xb2\xa1....".to_vec()).1.contains("tcpdump -tt -n -r FILE"));
        let (line, message) = fault(vec![b'1'; LINE_BYTES_MAX + 1]);
        assert_eq!(
            (line, message.as_str()),
            (
                1,
                "the line is longer than 1048576 bytes; give a table, or a log of ping or \
                 tcpdump"
            )
        );
    }

    #[test]
    fn lines_read_ahead_are_returned_again() {
        let mut lines = Lines::new(&b"a\nb\nc"[..]).unwrap();
        assert_eq!(lines.ahead(10).unwrap()[..2], [(1, "a"), (2, "b")]);
        assert_eq!(lines.ahead(10).unwrap().len(), 3);
        assert_eq!(lines.next().unwrap(), Some((1, "a")));
    }
}
