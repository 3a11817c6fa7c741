//! Keys, and the encryption of datagrams with them. [`crate::crypto`] describes the format and the
//! rules.

mod entry;
mod frame;
mod key;
mod keys;
mod parse;
mod peers;
pub(super) mod sealer;
mod window;

pub use entry::Entry;
pub use keys::Keys;
pub use parse::KeysError;
pub use sealer::Sealer;
