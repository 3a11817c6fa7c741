//! One member's state with enough history to bring any older copy up to date, and the encoding of
//! such a delta.
//!
//! ```text
//! delta   version, size, kind of list (0: removed, 1: kept), count, ids as ascending differences, rows to the end
//! row     id as a signed difference from the previous one, versions before `version`, [key], value
//! key     bytes shared with the previous key, rest
//! ```
//!
//! Numbers are varints, and byte strings follow their length. A row has a key only if its id is
//! above the version that the receiver has: otherwise the receiver knows the key by its id.

use std::collections::VecDeque;

use super::size_limits::{KEY_MAX, VALUE_MAX};
use super::sorted_map::{Edit, KEY_OVERHEAD, Row, Table};
use super::write_batch::{Batch, WriteError};
use crate::wire::state::COUNTER_MAX;
use crate::wire::varint::{Reader, put, put_bytes};

/// The most tombstones. A copy that has missed more gets the ids of all keys instead, at one or two
/// bytes each. With fewer, that list would be needed after shorter absences. More would take memory
/// for every copy, and receivers reject them.
const TOMBSTONES_MAX: usize = 1024;
/// Even an empty state keeps this many tombstones, so that removing a few keys does not force a
/// list of all. Any small number works.
const TOMBSTONES_MIN: usize = 8;
/// A state keeps one more tombstone for this many keys. At 16 bytes each, tombstones then add
/// little to the memory of the keys.
const KEYS_PER_TOMBSTONE: usize = 4;
/// The longest varint of an id, with a byte to spare: ids have at most 49 bits.
const ID_LEN_MAX: usize = 8;
/// A bound on the four varints with which a delta begins.
const HEADER_LEN_MAX: usize = 32;

#[derive(Debug, Clone, Default)]
pub(super) struct Replica {
    pub(super) table: Table,
    /// Zero before the first write. A batch advances it by the number of keys that it creates, and
    /// at least by one.
    pub(super) version: u64,
    /// The version by which a key was removed, and its id, oldest first.
    tombstones: VecDeque<(u64, u64)>,
    /// All removals after this version have a tombstone.
    floor: u64,
}

/// The start of a delta: what the copy will be.
#[derive(Debug, Clone, Copy)]
pub(super) struct Header {
    pub(super) version: u64,
    pub(super) size: u32,
}

impl Header {
    pub(super) fn read(from: &mut Reader<'_>) -> Option<Self> {
        Some(Self { version: from.up_to(COUNTER_MAX)?, size: from.u32()? })
    }
}

impl Replica {
    /// The longest delta to a state of `size` bytes. A row is shorter than its size.
    pub(super) fn delta_max(size: usize) -> usize {
        size + ID_LEN_MAX * TOMBSTONES_MAX + HEADER_LEN_MAX
    }

    /// Applies the owner's write. One that changes nothing makes no new version.
    pub(super) fn write(&mut self, batch: &Batch, max: usize) -> Result<(), WriteError> {
        batch.check()?;
        let mut edits = Vec::new();
        let mut removed = Vec::new();
        let mut last_id = self.version;
        let mut size = self.table.size();
        for (key, value) in &batch.changes {
            let old = self.table.get(key);
            let row = match (old, value) {
                (None, None) => continue,
                (Some(old), Some(value)) if old.value == value.bytes => continue,
                (Some(old), None) => {
                    size -= old.size();
                    removed.push(old.id);
                    edits.push(Edit::Remove(key));
                    continue;
                }
                (Some(old), Some(value)) => {
                    size -= old.size();
                    Row::new(key, &value.bytes, old.id, 0)
                }
                (None, Some(value)) => {
                    last_id += 1;
                    Row::new(key, &value.bytes, last_id, 0)
                }
            };
            size += row.size();
            edits.push(Edit::Put(row));
        }
        if size > max {
            return Err(WriteError::Full { size, max });
        }
        if edits.is_empty() {
            return Ok(());
        }
        // The version is known only now, because each new key has used up one number as its id.
        let version = last_id.max(self.version + 1);
        for edit in &mut edits {
            if let Edit::Put(row) = edit {
                row.version = version;
            }
        }
        self.table = self.table.with(&edits);
        debug_assert_eq!(self.table.size(), size, "the size that was checked is that of the table");
        self.version = version;
        self.add_tombstones(removed);
        Ok(())
    }

    /// Creates all keys anew after version `after`, so that this state replaces every copy up to
    /// that version.
    pub(super) fn renumber(&mut self, after: u64) {
        // Every id is above `after`, so a delta names all keys in full, and the floor makes
        // receivers drop their old ones.
        let version = after + 1 + self.table.len() as u64;
        let rows = self.table.rows_from("").zip(after + 1..);
        let edits: Vec<_> =
            rows.map(|(row, id)| Edit::Put(Row::new(row.key, row.value, id, version))).collect();
        *self = Self {
            table: Table::default().with(&edits),
            version,
            tombstones: VecDeque::new(),
            floor: version,
        };
    }

    fn add_tombstones(&mut self, ids: Vec<u64>) {
        self.tombstones.extend(ids.into_iter().map(|id| (self.version, id)));
        // A small state needs few, because the list of its keys is short.
        let max = TOMBSTONES_MAX.min(TOMBSTONES_MIN + self.table.len() / KEYS_PER_TOMBSTONE);
        while self.tombstones.len() > max
            && let Some((version, _)) = self.tombstones.pop_front()
        {
            self.floor = version;
        }
        debug_assert!(self.floor <= self.version, "no removal is later than the copy");
        // One large removal must not keep its memory for ever.
        self.tombstones.shrink_to(2 * max);
    }

    /// The size of the keys that have changed after version `after`, or `None` if it exceeds `max`.
    pub(super) fn changed_size(&self, after: u64, max: usize) -> Option<usize> {
        // A delta that lists all remaining keys takes about a byte for each.
        let mut size = if after < self.floor { self.table.len() } else { 0 };
        for row in self.table.rows_after(after) {
            size += row.size();
            if size > max {
                break;
            }
        }
        (size <= max).then_some(size)
    }

    /// Appends the delta for a copy at version `after`, which must be below this one's.
    pub(super) fn encode(&self, after: u64, to: &mut Vec<u8>) {
        // Tombstones cannot serve a copy that has missed some that are gone. An empty copy needs
        // none.
        let lists_kept = after < self.floor || after == 0;
        let mut ids: Vec<u64> = if lists_kept {
            self.table.rows_by_id(|id| id <= after).map(|row| row.id).collect()
        } else {
            // The receiver also needs the tombstones of keys that it never had, for the copies that
            // it supplies in turn.
            self.tombstones
                .iter()
                .filter(|(version, _)| *version > after)
                .map(|(_, id)| *id)
                .collect()
        };
        ids.sort_unstable();
        ids.dedup();
        for number in [self.version, self.table.size() as u64, lists_kept.into(), ids.len() as u64]
        {
            put(to, number);
        }
        let mut last_id = 0;
        for id in ids {
            put(to, id - last_id);
            last_id = id;
        }
        let mut last_id = after;
        let mut last_key = "";
        for row in self.table.rows_after(after) {
            // Rows are in key order, so ids can go back. The lowest bit is the sign.
            put(to, row.id.abs_diff(last_id) << 1 | u64::from(row.id < last_id));
            put(to, self.version - row.version);
            if row.id > after {
                let shared =
                    row.key.bytes().zip(last_key.bytes()).take_while(|(a, b)| a == b).count();
                put(to, shared as u64);
                put_bytes(to, &row.key.as_bytes()[shared..]);
                last_key = row.key;
            }
            put_bytes(to, row.value);
            last_id = row.id;
        }
    }

    /// Applies the rest of a delta that was encoded for this copy's version. If it is invalid,
    /// returns `None` and changes nothing. It allocates in proportion to `header.size`, which the
    /// caller has checked, and to the size of this copy.
    pub(super) fn apply(&mut self, header: Header, mut from: Reader<'_>) -> Option<()> {
        let after = self.version;
        let Header { version, size } = header;
        // A copy never goes back.
        if version <= after {
            return None;
        }
        let lists_kept = from.up_to(1)? == 1;
        let mut last_id = 0;
        let ids =
            from.list(if lists_kept { self.table.len() } else { TOMBSTONES_MAX }, |from| {
                last_id += from.up_to(version - last_id)?;
                Some(last_id)
            })?;
        let rows = Rows::decode(from, after, header)?;
        let mut edits: Vec<Edit<'_>> = rows.created().map(Edit::Put).collect();
        // `ids` names either the keys that stay or those that go.
        let is_removed = |id| ids.binary_search(&id).is_ok() != lists_kept;
        let update = |id| rows.updated.binary_search_by_key(&id, |row| row.id).ok();
        // Each updated row must name a key that this copy has.
        let mut unmatched = rows.updated.len();
        // Finding rows by id scans the whole table, which a delta that only creates keys can avoid.
        if lists_kept || !ids.is_empty() || unmatched > 0 {
            for old in self.table.rows_by_id(|id| is_removed(id) || update(id).is_some()) {
                let Some(at) = update(old.id) else {
                    edits.push(Edit::Remove(old.key));
                    continue;
                };
                unmatched = unmatched.checked_sub(1)?;
                let new = rows.updated[at];
                edits.push(Edit::Put(Row::new(old.key, new.value, old.id, new.version)));
            }
        }
        // A key that was removed and created again has two edits. The sort is stable, so the
        // creation stays.
        edits.sort_by_key(Edit::key);
        edits.dedup_by_key(|edit| edit.key());
        // The size is checked before the table is built, because rows with equal ids would each get
        // a copy of one value.
        let written: usize = edits.iter().map(Edit::size).sum();
        if unmatched > 0 || written > size as usize {
            return None;
        }
        let table = self.table.with(&edits);
        // The limits were checked against the size in the header, so it must be the true one.
        if table.size() != size as usize {
            return None;
        }
        self.table = table;
        self.version = version;
        if lists_kept {
            // This copy has not learnt when the missing keys were removed, so it can supply older
            // copies only with a full list too.
            self.tombstones = VecDeque::new();
            self.floor = version;
        } else {
            self.add_tombstones(ids);
        }
        Some(())
    }
}

/// The rows of a delta, without their keys.
struct Rows<'a> {
    /// The rows of keys that the receiver has, by id.
    updated: Vec<Row<'a>>,
    /// The other rows, each with the end of its key in `keys`.
    created: Vec<(Row<'a>, usize)>,
    keys: String,
}

impl<'a> Rows<'a> {
    fn decode(mut from: Reader<'a>, after: u64, header: Header) -> Option<Self> {
        let mut rows = Self { updated: Vec::new(), created: Vec::new(), keys: String::new() };
        let mut id = after;
        let mut key = Vec::new();
        // Shared prefixes let a short delta expand, so each row is charged against the size in the
        // header.
        let mut room = header.size as usize;
        while !from.is_empty() {
            let step = from.up_to(2 * COUNTER_MAX + 1)?;
            id = if step & 1 == 0 { id + (step >> 1) } else { id.checked_sub(step >> 1)? };
            // A row must be newer than the receiver's copy, or it would not be in the delta.
            let version = header.version - from.up_to(header.version - after - 1)?;
            if id > after {
                key.truncate(from.len(key.len())?);
                key.extend_from_slice(from.bytes(KEY_MAX - key.len())?);
                if key.is_empty() {
                    return None;
                }
                rows.keys.push_str(str::from_utf8(&key).ok()?);
                room = room.checked_sub(key.len())?;
            }
            let row = Row::new("", from.bytes(VALUE_MAX)?, id, version);
            room = room.checked_sub(row.value.len() + KEY_OVERHEAD)?;
            // A key cannot be written before it was created.
            if !(1..=version).contains(&id) {
                return None;
            }
            if id > after {
                rows.created.push((row, rows.keys.len()));
            } else {
                rows.updated.push(row);
            }
        }
        rows.updated.sort_unstable_by_key(|row| row.id);
        Some(rows)
    }

    fn created(&self) -> impl Iterator<Item = Row<'_>> {
        let mut start = 0;
        self.created.iter().map(move |&(row, end)| {
            let key = &self.keys[start..end];
            start = end;
            Row::new(key, row.value, row.id, row.version)
        })
    }
}
