//! The name of a lease, stored without allocation.

use core::fmt;

/// The name of a lease: 1 to 64 bytes.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub struct LeaseName {
    len: u8,
    /// Zero beyond `len`.
    bytes: [u8; LeaseName::LEN_MAX],
}

/// The name is empty or too long for a lease.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct NameError {
    /// The length of the name, in bytes.
    pub len: usize,
}

impl LeaseName {
    /// The maximum length of a name, in bytes.
    pub const LEN_MAX: usize = 64;

    /// Creates a name of 1 to 64 bytes.
    ///
    /// # Errors
    ///
    /// [`NameError`] with the length of the name, if that is outside this range.
    pub fn new(name: &str) -> Result<Self, NameError> {
        let len = name.len();
        let mut bytes = [0; Self::LEN_MAX];
        match bytes.get_mut(..len) {
            Some(prefix) if len > 0 => prefix.copy_from_slice(name.as_bytes()),
            _ => return Err(NameError { len }),
        }
        // The length is at most 64, so it fits.
        Ok(Self { len: len as u8, bytes })
    }

    /// The name as a string.
    pub fn as_str(&self) -> &str {
        // The bytes were copied whole from a `str`, so they are valid UTF-8.
        core::str::from_utf8(&self.bytes[..usize::from(self.len)]).unwrap_or_default()
    }
}

impl fmt::Display for LeaseName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.as_str().fmt(f)
    }
}

impl fmt::Debug for LeaseName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.as_str().fmt(f)
    }
}

/// Prints the same message as `Display`, so that it is readable when `main` returns this error.
impl fmt::Debug for NameError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl fmt::Display for NameError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "the name of a lease must have 1 to 64 bytes, this one has {}", self.len)
    }
}

impl core::error::Error for NameError {}
