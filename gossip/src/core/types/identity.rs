//! A node's identity: its name, storage id, incarnation and boot id.

use std::fmt;
use std::sync::Arc;

use serde::{Deserialize, Deserializer, Serialize, Serializer, de};

use crate::hash;
use crate::input_error::IdError;

/// A node's name: 1 to 64 bytes of UTF-8 without control characters, unique in the cluster and
/// stable across restarts.
///
/// ```
/// use gossip::NodeId;
///
/// let id = NodeId::new("eu-west-7")?;
/// assert_eq!(id.as_str(), "eu-west-7");
/// assert!(NodeId::new("").is_err());
/// # Ok::<(), gossip::error::IdError>(())
/// ```
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct NodeId(Arc<str>);

impl NodeId {
    /// The longest name, in bytes.
    ///
    /// It has room for a host name, and is short enough that a message with the names of all voters
    /// fits in one datagram.
    pub const LEN_MAX: usize = 64;

    /// Validates a name.
    ///
    /// # Errors
    ///
    /// [`IdError`] if the name is empty, longer than [`NodeId::LEN_MAX`] bytes, or contains a
    /// control character.
    pub fn new(name: impl AsRef<str>) -> Result<Self, IdError> {
        let name = name.as_ref();
        if name.is_empty() || name.len() > Self::LEN_MAX {
            return Err(IdError::Length { len: name.len() });
        }
        if name.chars().any(char::is_control) {
            return Err(IdError::Control);
        }
        Ok(Self(name.into()))
    }

    /// The name.
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// The hash of the name.
    #[cfg_attr(feature = "internals", visibility::make(pub))]
    pub(crate) fn key(&self) -> Key {
        Key(hash::bytes(self.0.as_bytes()))
    }
}

impl fmt::Display for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(&self.0)
    }
}

impl fmt::Debug for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(&self.0, f)
    }
}

impl std::str::FromStr for NodeId {
    type Err = IdError;

    fn from_str(name: &str) -> Result<Self, IdError> {
        Self::new(name)
    }
}

impl Serialize for NodeId {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.serialize_str(&self.0)
    }
}

impl<'de> Deserialize<'de> for NodeId {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        struct Name;
        impl de::Visitor<'_> for Name {
            type Value = NodeId;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("a node's name")
            }

            // The string is borrowed from the datagram, so its length is checked before any
            // allocation.
            fn visit_str<E: de::Error>(self, name: &str) -> Result<NodeId, E> {
                NodeId::new(name).map_err(E::custom)
            }
        }
        from.deserialize_str(Name)
    }
}

/// Defines a counter that only its owner increments. The upper bound is far above any legitimate
/// value, so a corrupt number from the network is rejected and cannot exhaust the counter.
macro_rules! counter {
    ($(#[$doc:meta])* $name:ident) => {
        $(#[$doc])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
        #[serde(try_from = "u64", into = "u64")]
        pub struct $name(u64);

        impl $name {
            /// The first value.
            pub const FIRST: Self = Self(1);
            /// The largest valid value.
            ///
            /// It is far above any real count, and leaves room for sums and successors in a `u64`.
            pub const MAX: Self = Self(1 << 48);

            /// Validates a number.
            ///
            /// # Errors
            ///
            /// [`IdError::Counter`] outside `1..=MAX`.
            pub fn new(value: u64) -> Result<Self, IdError> {
                if (1..=Self::MAX.0).contains(&value) { Ok(Self(value)) } else {
                    Err(IdError::Counter { value })
                }
            }

            /// The number.
            pub const fn get(self) -> u64 {
                self.0
            }

            /// The next value. Saturates at [`Self::MAX`], which normal operation never reaches.
            #[must_use]
            pub fn next(self) -> Self {
                Self((self.0 + 1).min(Self::MAX.0))
            }
        }

        impl TryFrom<u64> for $name {
            type Error = IdError;

            fn try_from(value: u64) -> Result<Self, IdError> {
                Self::new(value)
            }
        }

        impl From<$name> for u64 {
            fn from(counter: $name) -> u64 {
                counter.0
            }
        }

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                self.0.fmt(f)
            }
        }
    };
}

counter! {
    /// The number of one run of a node. It comes from stable storage and increases at every start
    /// or rejoin.
    Incarnation
}
counter! {
    /// The version of a node's record or opinions. It counts the owner's changes within one
    /// incarnation.
    Version
}

/// 128 random bits, drawn at every start, that distinguish two processes with the same name and
/// incarnation.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct BootId(pub [u8; 16]);

/// 128 random bits that identify a node's data directory, drawn at its creation. All zero for a
/// node without one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Serialize, Deserialize)]
pub struct StorageId(pub [u8; 16]);

impl fmt::Debug for BootId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:032x}", u128::from_be_bytes(self.0))
    }
}

impl fmt::Debug for StorageId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:032x}", u128::from_be_bytes(self.0))
    }
}

/// The full identity of one running process.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Identity {
    /// The node's name.
    pub id: NodeId,
    /// Identifies the node's data directory.
    pub storage: StorageId,
    /// The number of this run of the node.
    pub incarnation: Incarnation,
    /// Identifies this start of the process.
    pub boot: BootId,
}

impl Identity {
    /// The hash that represents this identity in datagrams.
    #[cfg_attr(feature = "internals", visibility::make(pub))]
    pub(crate) fn instance_id(&self) -> InstanceId {
        let storage = u128::from_le_bytes(self.storage.0);
        let boot = u128::from_le_bytes(self.boot.0);
        // Every release must derive the same id, so these words and their order never change.
        InstanceId(hash::words(&[
            self.id.key().0,
            self.incarnation.get(),
            storage as u64,
            (storage >> 64) as u64,
            boot as u64,
            (boot >> 64) as u64,
        ]))
    }
}

/// The hash of a node's name. It identifies a member in messages, orders the members and places
/// them on the rings.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Key(pub u64);

/// An instance id: the hash of a node's name, storage id, incarnation and boot id.
///
/// A heartbeat names its sender by these 8 bytes instead of about 60. The boot id makes them
/// random, so two ids collide with probability 2⁻⁶⁴. A node that receives an unknown id asks the
/// sender for its full identity.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct InstanceId(pub u64);

/// Encodes random numbers with a fixed width, because varints would be longer.
macro_rules! fixed_width {
    ($($name:ident),*) => {$(
        impl Serialize for $name {
            fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
                self.0.to_le_bytes().serialize(to)
            }
        }

        impl<'de> Deserialize<'de> for $name {
            fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
                <[u8; 8]>::deserialize(from).map(|b| Self(u64::from_le_bytes(b)))
            }
        }
    )*};
}
fixed_width!(Key, InstanceId);
