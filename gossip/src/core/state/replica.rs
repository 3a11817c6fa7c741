//! One member's state with enough history to bring any older copy up to date, and the encoding of such a delta.
//!
//! ```text
//! delta   version, size, kind of list (0: removed, 1: kept), count, ids as ascending differences, rows to the end
//! row     id as a signed difference from the previous one, versions before `version`, [key], value
//! key     bytes shared with the previous key, rest
//! ```
//!
//! Numbers are varints, and byte strings follow their length. A row has a key only if its id is above the version that the receiver
//! has: otherwise the receiver knows the key by its id.

use std::collections::VecDeque;

use super::batch::{Batch, KEY_MAX, VALUE_MAX, WriteError};
use super::table::{Edit, KEY_OVERHEAD, Row, Table};
use crate::wire::state::COUNTER_MAX;
use crate::wire::varint::{Reader, put, put_bytes};

/// The most tombstones. A copy that has missed more gets the ids of all keys instead, at one or two bytes each.
const TOMBSTONES_MAX: usize = 1024;

#[derive(Debug, Clone, Default)]
pub(super) struct Replica {
    pub(super) table: Table,
    /// Zero before the first write. A batch advances it by the number of keys that it creates, and at least by one.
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
        size + 8 * TOMBSTONES_MAX + 32
    }

    /// Applies the owner's write. One that changes nothing makes no new version.
    pub(super) fn write(&mut self, batch: &Batch, max: usize) -> Result<(), WriteError> {
        batch.check()?;
        let (mut edits, mut removed, mut last_id, mut size) =
            (Vec::new(), Vec::new(), self.version, self.table.size());
        for (key, value) in &batch.changes {
            let (old, value) = (self.table.get(key), value.as_ref().map(|value| value.bytes.as_slice()));
            if old.map(|old| old.value) == value {
                continue;
            }
            size -= old.map_or(0, |old| old.size());
            let Some(value) = value else {
                removed.extend(old.map(|old| old.id));
                edits.push(Edit::Remove(key));
                continue;
            };
            last_id += u64::from(old.is_none());
            let row = Row::new(key, value, old.map_or(last_id, |old| old.id), 0);
            size += row.size();
            edits.push(Edit::Put(row));
        }
        if size > max {
            return Err(WriteError::Full { size, max });
        }
        if !edits.is_empty() {
            let version = last_id.max(self.version + 1);
            for edit in &mut edits {
                if let Edit::Put(row) = edit {
                    row.version = version;
                }
            }
            (self.table, self.version) = (self.table.with(&edits), version);
            self.add_tombstones(removed);
        }
        Ok(())
    }

    /// Creates all keys anew after version `after`, so that this state replaces every copy up to that version.
    pub(super) fn renumber(&mut self, after: u64) {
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
        let max = TOMBSTONES_MAX.min(8 + self.table.len() / 4);
        if let Some((version, _)) =
            self.tombstones.drain(..self.tombstones.len().saturating_sub(max)).next_back()
        {
            self.floor = version;
        }
        self.tombstones.shrink_to(2 * max);
    }

    /// Appends the delta for a copy at version `after`, which must be below this one's.
    pub(super) fn encode(&self, after: u64, to: &mut Vec<u8>) {
        let lists_kept = after < self.floor || after == 0;
        let mut ids: Vec<u64> = match lists_kept {
            true => self.table.rows_by_id(|id| id <= after).map(|row| row.id).collect(),
            // The receiver also needs the tombstones of keys that it never had, for the copies that it supplies in turn.
            false => {
                self.tombstones.iter().filter(|(version, _)| *version > after).map(|(_, id)| *id).collect()
            }
        };
        ids.sort_unstable();
        ids.dedup();
        for number in [self.version, self.table.size() as u64, lists_kept.into(), ids.len() as u64] {
            put(to, number);
        }
        let mut last_id = 0;
        ids.into_iter().for_each(|id| put(to, id - std::mem::replace(&mut last_id, id)));
        let (mut last_id, mut last_key) = (after, "");
        for row in self.table.rows_after(after) {
            put(to, row.id.abs_diff(last_id) << 1 | u64::from(row.id < last_id));
            put(to, self.version - row.version);
            if row.id > after {
                let shared = row.key.bytes().zip(last_key.bytes()).take_while(|(a, b)| a == b).count();
                put(to, shared as u64);
                put_bytes(to, &row.key.as_bytes()[shared..]);
                last_key = row.key;
            }
            put_bytes(to, row.value);
            last_id = row.id;
        }
    }

    /// Applies the rest of a delta that was encoded for this copy's version. If it is invalid, returns `None` and changes nothing.
    /// It allocates in proportion to `header.size`, which the caller has checked, and to the size of this copy.
    pub(super) fn apply(&mut self, header: Header, mut from: Reader<'_>) -> Option<()> {
        let (after, Header { version, size }) = (self.version, header);
        let lists_kept = from.up_to(1).filter(|_| version > after)? == 1;
        let mut last_id = 0;
        let ids = from.list(if lists_kept { self.table.len() } else { TOMBSTONES_MAX }, |from| {
            last_id += from.up_to(version - last_id)?;
            Some(last_id)
        })?;
        let rows = Rows::decode(from, after, header)?;
        let mut edits: Vec<Edit<'_>> = rows.created().map(Edit::Put).collect();
        let is_removed = |id| ids.binary_search(&id).is_ok() != lists_kept;
        let update = |id| rows.updated.binary_search_by_key(&id, |row| row.id).ok();
        let mut unmatched = rows.updated.len();
        if lists_kept || !ids.is_empty() || unmatched > 0 {
            for old in self.table.rows_by_id(|id| is_removed(id) || update(id).is_some()) {
                let Some(at) = update(old.id) else {
                    edits.push(Edit::Remove(old.key));
                    continue;
                };
                unmatched = unmatched.checked_sub(1)?;
                edits.push(Edit::Put(Row::new(
                    old.key,
                    rows.updated[at].value,
                    old.id,
                    rows.updated[at].version,
                )));
            }
        }
        // A key that was removed and created again has two edits. The sort is stable, so the creation stays.
        edits.sort_by_key(Edit::key);
        edits.dedup_by_key(|edit| edit.key());
        // Checked before the table is built, because rows with equal ids would each get a copy of one value.
        let written: usize =
            edits.iter().map(|edit| if let Edit::Put(row) = edit { row.size() } else { 0 }).sum();
        if unmatched > 0 || written > size as usize {
            return None;
        }
        self.table = Some(self.table.with(&edits)).filter(|table| table.size() == size as usize)?;
        self.version = version;
        if lists_kept {
            (self.tombstones, self.floor) = (VecDeque::new(), version);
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
        let (mut id, mut key, mut room) = (after, Vec::new(), header.size as usize);
        while !from.is_empty() {
            let step = from.up_to(2 * COUNTER_MAX + 1)?;
            id = if step & 1 == 0 { id + (step >> 1) } else { id.checked_sub(step >> 1)? };
            let version = header.version - from.up_to(header.version - after - 1)?;
            if id > after {
                key.truncate(from.len(key.len())?);
                key.extend_from_slice(from.bytes(KEY_MAX - key.len())?);
                rows.keys.push_str(str::from_utf8(&key).ok().filter(|key| !key.is_empty())?);
                room = room.checked_sub(key.len())?;
            }
            let row = Row::new("", from.bytes(VALUE_MAX)?, id, version);
            room =
                room.checked_sub(row.value.len() + KEY_OVERHEAD).filter(|_| (1..=version).contains(&id))?;
            if id > after { rows.created.push((row, rows.keys.len())) } else { rows.updated.push(row) }
        }
        rows.updated.sort_unstable_by_key(|row| row.id);
        Some(rows)
    }

    fn created(&self) -> impl Iterator<Item = Row<'_>> {
        let mut start = 0;
        self.created.iter().map(move |&(row, end)| {
            Row::new(&self.keys[std::mem::replace(&mut start, end)..end], row.value, row.id, row.version)
        })
    }
}
