//! One seed, as the application writes it.

use std::net::SocketAddr;
use std::str::FromStr;

use super::error::StartError;

/// The address or name of a seed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Seed {
    Addr(SocketAddr),
    /// `host:port`
    Name(String),
}

impl Seed {
    pub(super) fn name_and_port(&self) -> Option<(&str, u16)> {
        let Self::Name(name) = self else { return None };
        let (host, port) = name.rsplit_once(':')?;
        Some((host, port.parse().ok()?))
    }
}

impl FromStr for Seed {
    type Err = StartError;

    fn from_str(seed: &str) -> Result<Self, StartError> {
        match seed.parse::<SocketAddr>() {
            Ok(addr) if addr.port() != 0 && !addr.ip().is_unspecified() => Ok(Self::Addr(addr)),
            Err(_) if is_host_and_port(seed) => Ok(Self::Name(seed.to_owned())),
            _ => Err(StartError::Seed { seed: seed.to_owned() }),
        }
    }
}

fn is_host_and_port(seed: &str) -> bool {
    let Some((host, port)) = seed.rsplit_once(':') else { return false };
    // A colon or a bracket means a mistyped IPv6 address, which no lookup would ever resolve.
    !host.is_empty()
        && !host.contains(|c: char| c == ':' || c == '[' || c.is_whitespace() || c.is_control())
        && port.parse::<u16>().is_ok_and(|port| port != 0)
}
