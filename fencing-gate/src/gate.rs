//! The in-memory gate: the highest token admitted so far, and the lease that it belongs to.

use core::fmt;

use crate::{LeaseName, NameError, Token};

/// Admits the current holder of a lease, and rejects all earlier holders. See the [crate](crate)
/// for how to use it.
///
/// This gate is in memory, so it forgets the highest token when the resource restarts. It then
/// admits a holder from before the restart, which is wrong if the lease has had a later holder.
/// Where that matters, use `PersistentGate`, or store [`highest`](Self::highest) in the same
/// transaction as the data and [`resume`](Self::resume) from it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FencingGate {
    cluster_id: u64,
    lease: LeaseName,
    highest: Option<Token>,
}

/// Why the gate rejected a token. The gate is unchanged.
#[derive(Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Refused {
    /// The token has a different cluster id.
    OtherCluster {
        /// The gate's cluster id.
        gate: u64,
        /// The token's cluster id.
        given: u64,
    },
    /// The token belongs to another lease.
    Lease {
        /// The lease that this gate checks.
        gate: LeaseName,
    },
    /// The token is outdated: the gate has admitted a later grant, so the caller no longer holds
    /// the lease.
    Stale {
        /// The highest token that was admitted.
        highest: Token,
        /// The rejected token.
        given: Token,
    },
}

impl FencingGate {
    /// Creates a gate for `lease` in the cluster with the id `cluster_id`. It has admitted no token
    /// yet.
    ///
    /// # Errors
    ///
    /// [`NameError`] if `lease` is not a valid lease name.
    pub fn new(cluster_id: u64, lease: &str) -> Result<Self, NameError> {
        Self::resume(cluster_id, lease, None)
    }

    /// Creates a gate that continues from an earlier one, whose highest admitted token was
    /// `highest`.
    ///
    /// # Errors
    ///
    /// [`NameError`] if `lease` is not a valid lease name.
    pub fn resume(cluster_id: u64, lease: &str, highest: Option<Token>) -> Result<Self, NameError> {
        Ok(Self { cluster_id, lease: LeaseName::new(lease)?, highest })
    }

    /// Admits this token, and rejects all lower ones from now on. Call it before reads too (rule T3
    /// of `docs/design/protocol.md`).
    ///
    /// # Errors
    ///
    /// [`Refused`] says why the token was rejected. Do not carry out the request.
    pub fn admit(&mut self, cluster_id: u64, lease: &str, token: Token) -> Result<(), Refused> {
        self.check(cluster_id, lease, token)?;
        self.highest = self.highest.max(Some(token));
        Ok(())
    }

    /// Whether [`admit`](Self::admit) would admit this token. It records nothing, so it does not
    /// fence off earlier holders.
    ///
    /// # Errors
    ///
    /// [`Refused`] says why the token would not be admitted.
    pub fn check(&self, cluster_id: u64, lease: &str, token: Token) -> Result<(), Refused> {
        if cluster_id != self.cluster_id {
            return Err(Refused::OtherCluster { gate: self.cluster_id, given: cluster_id });
        }
        if lease != self.lease.as_str() {
            return Err(Refused::Lease { gate: self.lease });
        }
        match self.highest {
            Some(highest) if token < highest => Err(Refused::Stale { highest, given: token }),
            _ => Ok(()),
        }
    }

    /// The highest token admitted so far, if any.
    pub fn highest(&self) -> Option<Token> {
        self.highest
    }

    /// The cluster id that tokens must have.
    pub fn cluster_id(&self) -> u64 {
        self.cluster_id
    }

    /// The lease that this gate checks.
    pub fn lease(&self) -> &str {
        self.lease.as_str()
    }
}

/// Prints the same message as `Display`, so that it is readable when `main` returns this error.
impl fmt::Debug for Refused {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl fmt::Display for Refused {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::OtherCluster { gate, given } => write!(
                f,
                "the token has cluster id {given:016x}, but this gate is for {gate:016x}: one of \
                 the two belongs to another cluster, or to one that was bootstrapped again"
            ),
            Self::Lease { gate } => {
                write!(f, "the token is for another lease, this gate is for \"{gate}\"")
            }
            Self::Stale { highest, given } => write!(
                f,
                "token {given} is outdated, the gate has already admitted token {highest}: step \
                 down, and acquire the lease again"
            ),
        }
    }
}

impl core::error::Error for Refused {}
