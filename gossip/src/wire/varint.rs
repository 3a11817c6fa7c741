//! LEB128 integers, and a reader that checks every length against its input.

/// Appends `value`, seven bits to a byte, lowest first.
pub(crate) fn put(to: &mut Vec<u8>, mut value: u64) {
    while value >= 0x80 {
        to.push(value as u8 | 0x80);
        value >>= 7;
    }
    to.push(value as u8);
}

/// Appends `bytes` after their length.
pub(crate) fn put_bytes(to: &mut Vec<u8>, bytes: &[u8]) {
    put(to, bytes.len() as u64);
    to.extend_from_slice(bytes);
}

/// The unread part of an input. Each method returns `None` if the input ends early or the value is
/// out of range.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Reader<'a>(pub(crate) &'a [u8]);

impl<'a> Reader<'a> {
    /// A number of at most `max`, and below 2⁶³.
    pub(crate) fn up_to(&mut self, max: u64) -> Option<u64> {
        let mut value = 0;
        // Nine bytes at most are read, so no shift overflows.
        for shift in (0..63).step_by(7) {
            let [byte] = self.array()?;
            value |= u64::from(byte & 0x7f) << shift;
            if byte < 0x80 {
                return (value <= max).then_some(value);
            }
        }
        None
    }

    pub(crate) fn len(&mut self, max: usize) -> Option<usize> {
        self.up_to(max as u64).map(|len| len as usize)
    }

    pub(crate) fn u32(&mut self) -> Option<u32> {
        self.up_to(u32::MAX.into()).map(|value| value as u32)
    }

    pub(crate) fn array<const N: usize>(&mut self) -> Option<[u8; N]> {
        let (array, rest) = self.0.split_first_chunk()?;
        self.0 = rest;
        Some(*array)
    }

    /// What [`put_bytes`] wrote, if it has at most `max` bytes.
    pub(crate) fn bytes(&mut self, max: usize) -> Option<&'a [u8]> {
        let len = self.len(max)?;
        let (bytes, rest) = self.0.split_at_checked(len)?;
        self.0 = rest;
        Some(bytes)
    }

    /// A count of at most `max`, and that many values.
    pub(crate) fn list<T>(
        &mut self,
        max: usize,
        mut one: impl FnMut(&mut Self) -> Option<T>,
    ) -> Option<Vec<T>> {
        // The count is checked first, so a forged one cannot cause a large allocation.
        (0..self.len(max)?).map(|_| one(self)).collect()
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}
