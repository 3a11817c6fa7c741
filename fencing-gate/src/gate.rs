//! The gate itself: a number that never goes back, and the lease that the number belongs to.

use core::fmt;

use crate::{LeaseName, NameError, Token};

/// Admits the holder of a lease, and keeps out everybody who held it before. See the [crate](crate) for how to use it.
///
/// The gate lives in memory, so after a restart of the resource it has seen nothing. A holder from before the restart
/// is then admitted. That is right as long as nobody has held the lease after it, but wrong if somebody has. Where that
/// matters, use `PersistentGate`, or store [`highest`](Self::highest) beside the data, in the same transaction, and
/// [`resume`](Self::resume) from it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FencingGate {
    genesis: u64,
    lease: LeaseName,
    highest: Option<Token>,
}

/// Why a token was not admitted. Nothing was changed.
#[derive(Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Refused {
    /// The token was counted in another history.
    Genesis {
        /// The gate's history.
        gate: u64,
        /// The token's history.
        given: u64,
    },
    /// The token belongs to another lease.
    Lease {
        /// The lease that this gate stands for.
        gate: LeaseName,
    },
    /// The token is outdated: somebody with a later grant has been here, so its bearer no longer holds the lease.
    Stale {
        /// The highest token that was admitted.
        highest: Token,
        /// The token that was refused.
        given: Token,
    },
}

impl FencingGate {
    /// Makes a gate that nobody has passed yet, for this lease in the history with this genesis id.
    ///
    /// # Errors
    ///
    /// [`NameError`] if no lease can have that name.
    pub fn new(genesis: u64, lease: &str) -> Result<Self, NameError> {
        Self::resume(genesis, lease, None)
    }

    /// Makes a gate that continues where an earlier one stopped. `highest` is the highest token that the earlier gate
    /// admitted.
    ///
    /// # Errors
    ///
    /// [`NameError`] if no lease can have that name.
    pub fn resume(genesis: u64, lease: &str, highest: Option<Token>) -> Result<Self, NameError> {
        Ok(Self { genesis, lease: LeaseName::new(lease)?, highest })
    }

    /// Admits this token, and from now on no lower one. Call it before reads too (rule T3 of `docs/protocol.md`).
    ///
    /// # Errors
    ///
    /// [`Refused`] says why the token was not admitted: do not act for its bearer.
    pub fn admit(&mut self, genesis: u64, lease: &str, token: Token) -> Result<(), Refused> {
        self.check(genesis, lease, token)?;
        self.highest = self.highest.max(Some(token));
        Ok(())
    }

    /// Whether [`admit`](Self::admit) would admit this token. This changes nothing, so it keeps nobody out either.
    ///
    /// # Errors
    ///
    /// [`Refused`] says why the token would not be admitted.
    pub fn check(&self, genesis: u64, lease: &str, token: Token) -> Result<(), Refused> {
        if genesis != self.genesis {
            return Err(Refused::Genesis { gate: self.genesis, given: genesis });
        }
        if lease != self.lease.as_str() {
            return Err(Refused::Lease { gate: self.lease });
        }
        match self.highest {
            Some(highest) if token < highest => Err(Refused::Stale { highest, given: token }),
            _ => Ok(()),
        }
    }

    /// The highest token that was admitted, if there was any.
    pub fn highest(&self) -> Option<Token> {
        self.highest
    }

    /// The history in which this gate's tokens are counted.
    pub fn genesis(&self) -> u64 {
        self.genesis
    }

    /// The lease that this gate stands for.
    pub fn lease(&self) -> &str {
        self.lease.as_str()
    }
}

/// The message, as a `main` prints it that returns this error.
impl fmt::Debug for Refused {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl fmt::Display for Refused {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Genesis { gate, given } => write!(
                f,
                "the token was counted in history {given:016x}, this gate is for {gate:016x}: one of the two belongs to another \
                 cluster, or to one that was founded anew"
            ),
            Self::Lease { gate } => write!(f, "the token is of another lease, this gate is for \"{gate}\""),
            Self::Stale { highest, given } => write!(
                f,
                "token {given} is outdated, a holder with token {highest} has been here: step down, and acquire the lease anew"
            ),
        }
    }
}

impl core::error::Error for Refused {}
