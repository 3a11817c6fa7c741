//! An immutable sorted map whose versions share memory.
//!
//! Rows are packed into pages of about 4 KiB, so a row costs 24 bytes and no allocation. An edit
//! copies the pages that it touches and the list of pages. A tree with a node for each row would
//! take twice the memory for rows of 100 bytes.

use std::cmp::Ordering;
use std::sync::Arc;

/// What limits count for each key, in addition to the bytes of the key and its value.
///
/// It is close to the memory that a key takes beyond those bytes, so that many tiny keys cannot
/// evade the limits.
pub const KEY_OVERHEAD: usize = 32;

/// An edit copies its page and the list of all pages. Larger pages make the first slower, and
/// smaller ones the second.
const PAGE_LEN: usize = 4096;
/// An edit joins a page with the next if it leaves less than this. It is well below the half page
/// that a split leaves, so that pages are not split and joined in turn.
const PAGE_MIN: usize = PAGE_LEN / 4;
/// A longer value has its own allocation, so that an edit of its page does not copy it. With a
/// lower limit, more rows would cost an allocation. With a higher one, a page would hold only a few
/// rows.
const INLINE_MAX: usize = 1024;

#[derive(Debug, Clone, Copy)]
pub(super) struct Row<'a> {
    pub(super) key: &'a str,
    pub(super) value: &'a [u8],
    /// The version at which the key was created. It is unique, and stands for the key in deltas.
    pub(super) id: u64,
    /// The version at which the value was written.
    pub(super) version: u64,
    shared: Option<&'a Arc<[u8]>>,
}

impl<'a> Row<'a> {
    pub(super) fn new(key: &'a str, value: &'a [u8], id: u64, version: u64) -> Self {
        Self { key, value, id, version, shared: None }
    }

    /// The size as limits count it.
    pub(super) fn size(&self) -> usize {
        self.key.len() + self.value.len() + KEY_OVERHEAD
    }

    /// The value, without a copy if it is large.
    pub(super) fn shared_value(&self) -> Arc<[u8]> {
        self.shared.cloned().unwrap_or_else(|| self.value.into())
    }

    /// The bytes that it takes in a page.
    fn packed_len(&self) -> usize {
        if self.is_inline() { self.size() } else { self.size() - self.value.len() }
    }

    /// Whether the value is stored in the page itself.
    fn is_inline(&self) -> bool {
        self.value.len() <= INLINE_MAX
    }
}

#[derive(Debug, Clone, Copy)]
pub(super) enum Edit<'a> {
    Put(Row<'a>),
    Remove(&'a str),
}

impl<'a> Edit<'a> {
    pub(super) fn key(&self) -> &'a str {
        match self {
            Self::Put(row) => row.key,
            Self::Remove(key) => key,
        }
    }

    /// The size of the row that it writes, if any.
    pub(super) fn size(&self) -> usize {
        match self {
            Self::Put(row) => row.size(),
            Self::Remove(_) => 0,
        }
    }
}

#[derive(Debug, Clone, Copy, Default)]
struct Slot {
    id: u64,
    version: u64,
    key_end: u16,
    value_end: u16,
    /// The index of the value in `Page::large`.
    large: Option<u8>,
}

/// At least one row, in key order.
#[derive(Debug)]
struct Page {
    slots: Box<[Slot]>,
    keys: Box<str>,
    values: Box<[u8]>,
    large: Box<[Arc<[u8]>]>,
    size: usize,
    newest: u64,
}

impl Page {
    /// `rows` have less than two pages of bytes and at most 129 rows, so the casts lose nothing.
    fn new(rows: &[Row<'_>]) -> Self {
        debug_assert!(!rows.is_empty(), "lookups read the first and the last row of a page");
        // With exact capacities, turning the buffers into boxes does not allocate again.
        let inline = rows.iter().filter(|row| row.is_inline()).map(|row| row.value.len()).sum();
        let mut keys = String::with_capacity(rows.iter().map(|row| row.key.len()).sum());
        let mut values = Vec::with_capacity(inline);
        let mut large = Vec::new();
        let mut slots = Vec::with_capacity(rows.len());
        for row in rows {
            keys.push_str(row.key);
            let mut index = None;
            if row.is_inline() {
                values.extend_from_slice(row.value);
            } else {
                index = Some(large.len() as u8);
                large.push(row.shared_value());
            }
            slots.push(Slot {
                id: row.id,
                version: row.version,
                key_end: keys.len() as u16,
                value_end: values.len() as u16,
                large: index,
            });
        }
        debug_assert!(
            keys.len() + values.len() < 2 * PAGE_LEN,
            "the offsets in a page fit in 16 bits"
        );
        Self {
            slots: slots.into(),
            keys: keys.into(),
            values: values.into(),
            large: large.into(),
            size: rows.iter().map(Row::size).sum(),
            newest: rows.iter().map(|row| row.version).max().unwrap_or(0),
        }
    }

    fn row(&self, at: usize) -> Row<'_> {
        let slot = self.slots[at];
        // A row begins where the one before it ends.
        let before = if at == 0 { Slot::default() } else { self.slots[at - 1] };
        let shared = slot.large.map(|index| &self.large[usize::from(index)]);
        let inline = &self.values[before.value_end.into()..slot.value_end.into()];
        let key = &self.keys[usize::from(before.key_end)..usize::from(slot.key_end)];
        Row {
            key,
            value: shared.map_or(inline, |value| value),
            id: slot.id,
            version: slot.version,
            shared,
        }
    }

    fn rows(&self) -> impl Iterator<Item = Row<'_>> {
        (0..self.slots.len()).map(|at| self.row(at))
    }
}

#[derive(Debug, Clone, Default)]
pub(super) struct Table {
    pages: Arc<[Arc<Page>]>,
    len: usize,
    size: usize,
}

impl Table {
    pub(super) fn len(&self) -> usize {
        self.len
    }

    /// The sum of the rows' sizes.
    pub(super) fn size(&self) -> usize {
        self.size
    }

    pub(super) fn get(&self, key: &str) -> Option<Row<'_>> {
        self.rows_from(key).next().filter(|row| row.key == key)
    }

    /// The rows whose keys are `first` or later.
    pub(super) fn rows_from(&self, first: &str) -> Rows<'_> {
        let skipped = self.pages.partition_point(|page| page.row(page.slots.len() - 1).key < first);
        let pages = &self.pages[skipped..];
        let at =
            pages.first().map_or(0, |page| page.rows().take_while(|row| row.key < first).count());
        Rows { pages, at }
    }

    /// The rows that were written after `version`, in key order.
    pub(super) fn rows_after(&self, version: u64) -> impl Iterator<Item = Row<'_>> {
        let pages = self.pages.iter().filter(move |page| page.newest > version);
        pages.flat_map(|page| page.rows()).filter(move |row| row.version > version)
    }

    /// The rows with an id that `wanted` accepts, in key order.
    pub(super) fn rows_by_id(&self, wanted: impl Fn(u64) -> bool) -> impl Iterator<Item = Row<'_>> {
        let slots = self
            .pages
            .iter()
            .flat_map(|page| page.slots.iter().enumerate().map(move |slot| (page, slot)));
        slots.filter(move |(_, (_, slot))| wanted(slot.id)).map(|(page, (at, _))| page.row(at))
    }

    /// The table with `edits` applied. They must be sorted by key, with one for each key.
    pub(super) fn with(&self, mut edits: &[Edit<'_>]) -> Self {
        debug_assert!(
            edits.is_sorted_by(|a, b| a.key() < b.key()),
            "the edits are sorted, with one for each key"
        );
        let mut pages = Vec::with_capacity(self.pages.len() + 1);
        // These rows are not in a page yet. If they are too few for one, the next page is added to
        // them.
        let mut rows = Vec::new();
        for (at, page) in self.pages.iter().enumerate() {
            // A page takes the edits that precede the next page, and the last page takes the rest.
            let count = if let Some(next) = self.pages.get(at + 1)
                && !edits.is_empty()
            {
                let next_key = next.row(0).key;
                edits.partition_point(|edit| edit.key() < next_key)
            } else {
                edits.len()
            };
            if count == 0 && rows.is_empty() {
                // An untouched page is shared with the old table.
                pages.push(page.clone());
                continue;
            }
            merge(page.rows(), &edits[..count], &mut rows);
            edits = &edits[count..];
            if rows.iter().map(Row::packed_len).sum::<usize>() >= PAGE_MIN {
                pack(&mut rows, &mut pages);
            }
        }
        // Edits remain only if the table had no pages.
        merge(std::iter::empty(), edits, &mut rows);
        pack(&mut rows, &mut pages);
        let len = pages.iter().map(|page| page.slots.len()).sum();
        let size = pages.iter().map(|page| page.size).sum();
        Self { pages: pages.into(), len, size }
    }

    /// The first key after `done` that has this prefix and another value in `newer`, with its row
    /// there. It skips the pages that both share.
    pub(super) fn next_difference<'a>(
        &'a self,
        newer: &'a Self,
        prefix: &str,
        done: Option<&str>,
    ) -> Option<(&'a str, Option<Row<'a>>)> {
        if Arc::ptr_eq(&self.pages, &newer.pages) {
            return None;
        }
        let first = done.unwrap_or(prefix);
        let mut old = self.rows_from(first);
        let mut new = newer.rows_from(first);
        loop {
            let before = old.peek_with_prefix(prefix);
            let after = new.peek_with_prefix(prefix);
            let order = match (before, after) {
                (None, None) => return None,
                (Some(_), None) => Ordering::Less,
                (None, Some(_)) => Ordering::Greater,
                (Some(_), Some(_))
                    if old.at == new.at && Arc::ptr_eq(&old.pages[0], &new.pages[0]) =>
                {
                    old.skip_page();
                    new.skip_page();
                    continue;
                }
                (Some(before), Some(after)) => before.key.cmp(after.key),
            };
            // Only the side with the lower key advances, or both if the keys are equal.
            let before = if order.is_le() { old.next() } else { None };
            let after = if order.is_ge() { new.next() } else { None };
            let key = after.or(before)?.key;
            if done != Some(key) && before.map(|row| row.value) != after.map(|row| row.value) {
                return Some((key, after));
            }
        }
    }
}

/// Appends the rows that `edits` make of `old`.
fn merge<'a>(old: impl Iterator<Item = Row<'a>>, edits: &[Edit<'a>], to: &mut Vec<Row<'a>>) {
    let mut old = old.peekable();
    for edit in edits {
        while let Some(row) = old.next_if(|row| row.key <= edit.key()) {
            if row.key != edit.key() {
                to.push(row);
            }
        }
        if let Edit::Put(row) = edit {
            to.push(*row);
        }
    }
    to.extend(old);
}

/// Moves `rows` into pages of equal size.
fn pack(rows: &mut Vec<Row<'_>>, pages: &mut Vec<Arc<Page>>) {
    let total: usize = rows.iter().map(Row::packed_len).sum();
    // Filling each page to the brim would leave a tiny last one.
    let target = total.div_ceil(total.div_ceil(PAGE_LEN).max(1));
    let mut first = 0;
    let mut len = 0;
    for (at, row) in rows.iter().enumerate() {
        len += row.packed_len();
        if len >= target || at + 1 == rows.len() {
            pages.push(Arc::new(Page::new(&rows[first..=at])));
            first = at + 1;
            len = 0;
        }
    }
    rows.clear();
}

/// The rows from some key on.
#[derive(Debug, Clone)]
pub(super) struct Rows<'a> {
    pages: &'a [Arc<Page>],
    /// A valid position in the first page.
    at: usize,
}

impl<'a> Rows<'a> {
    /// The next row, if its key has this prefix.
    fn peek_with_prefix(&self, prefix: &str) -> Option<Row<'a>> {
        let row = self.pages.first()?.row(self.at);
        row.key.starts_with(prefix).then_some(row)
    }

    fn skip_page(&mut self) {
        self.pages = &self.pages[1..];
        self.at = 0;
    }
}

impl<'a> Iterator for Rows<'a> {
    type Item = Row<'a>;

    fn next(&mut self) -> Option<Row<'a>> {
        let page = self.pages.first()?;
        let row = page.row(self.at);
        self.at += 1;
        if self.at == page.slots.len() {
            self.skip_page();
        }
        Some(row)
    }
}
