//! Options that name this host: by an address, or by a name that is resolved once.

use std::net::{IpAddr, SocketAddr, ToSocketAddrs as _};

use crate::value;

/// Parses `IP:PORT`, or resolves `NAME:PORT` to its first address that is not link-local, if any.
pub fn first_addr(text: &str) -> Result<SocketAddr, String> {
    let HostAddrs { first, others } = HostAddrs::resolve(text)?;
    Ok([first].into_iter().chain(others).find(|addr| !is_link_local(addr.ip())).unwrap_or(first))
}

/// The addresses of a host, in the resolver's order of preference.
#[derive(Debug, Clone)]
pub(crate) struct HostAddrs {
    first: SocketAddr,
    others: Vec<SocketAddr>,
}

impl HostAddrs {
    /// Parses `IP:PORT`, or resolves `NAME:PORT`.
    pub(crate) fn resolve(text: &str) -> Result<Self, String> {
        let advice = match value::addr(text) {
            Ok(first) => return Ok(Self { first, others: Vec::new() }),
            Err(advice) => advice,
        };
        let Some((name, port)) = name_and_port(text) else {
            return Err(format!("{advice}, or a host name and a port"));
        };
        let unresolved =
            |why: String| format!("{name} has no address ({why}): correct it, or see DNS");
        let mut found =
            (name, port).to_socket_addrs().map_err(|error| unresolved(error.to_string()))?;
        let first = found.next().ok_or_else(|| unresolved("the answer is empty".to_owned()))?;
        Ok(Self { first, others: found.collect() })
    }

    /// All addresses, and so at least one. Debian and Ubuntu list 127.0.1.1 first for the host's
    /// own name, which no other host can reach. With nss-myhostname, a link-local address is first.
    fn widest_scope_first(&self) -> Vec<SocketAddr> {
        let mut addrs = vec![self.first];
        addrs.extend(&self.others);
        addrs.sort_by_key(|addr| (addr.ip().is_loopback(), is_link_local(addr.ip())));
        addrs
    }
}

fn is_link_local(ip: IpAddr) -> bool {
    match ip {
        IpAddr::V4(ip) => ip.is_link_local(),
        IpAddr::V6(ip) => ip.is_unicast_link_local(),
    }
}

fn name_and_port(text: &str) -> Option<(&str, u16)> {
    let (name, port) = text.split_once(':')?;
    let is_name = name.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c));
    // The resolver would take a mistyped address such as 10.0.1 for another one, 10.0.0.1.
    let is_numeric = name.chars().all(|c| c.is_ascii_digit() || c == '.');
    (is_name && !is_numeric).then_some((name, port.parse().ok()?))
}

/// The addresses to bind and to advertise: the first two of one IP family, with link-local and
/// loopback ones last. If there are none, the node refuses to start and says why.
pub(crate) fn choose(
    bind: &HostAddrs,
    advertise: Option<&HostAddrs>,
) -> (SocketAddr, Option<SocketAddr>) {
    let to_bind = bind.widest_scope_first();
    let Some(advertise) = advertise else { return (to_bind[0], None) };
    let to_advertise = advertise.widest_scope_first();
    for bound in to_bind {
        if let Some(&addr) = to_advertise.iter().find(|addr| addr.is_ipv4() == bound.is_ipv4()) {
            return (bound, Some(addr));
        }
    }
    (bind.first, Some(advertise.first))
}

#[cfg(test)]
mod tests {
    use std::net::Ipv6Addr;

    use super::*;

    #[test]
    fn brackets_and_names_are_accepted_but_no_mistyped_address() {
        assert_eq!(first_addr("[10.0.0.1]:7001"), Ok(([10, 0, 0, 1], 7001).into()));
        assert_eq!(first_addr("[::1]:7001"), Ok((Ipv6Addr::LOCALHOST, 7001).into()));
        assert!(
            first_addr("localhost:7001").is_ok_and(|at| at.ip().is_loopback() && at.port() == 7001)
        );
        for wrong in [
            "10.0.1:7001",
            "0:7001",
            ":7001",
            "[]:7001",
            "[db]:7001",
            "fd00::7:7001",
            "db",
            "db:70000",
        ] {
            assert!(
                first_addr(wrong).is_err_and(|said| said.starts_with("write an IP")),
                "{wrong}"
            );
        }
    }

    #[test]
    fn a_loopback_address_is_chosen_only_if_the_name_has_no_other() {
        let [local, real, any] =
            [[127, 0, 1, 1], [10, 0, 0, 1], [0; 4]].map(|ip| SocketAddr::from((ip, 7001)));
        let only = |first| HostAddrs { first, others: Vec::new() };
        let both = HostAddrs { first: local, others: vec![real] };
        assert_eq!(choose(&both, None), (real, None));
        assert_eq!(choose(&only(any), Some(&both)), (any, Some(real)));
        assert_eq!(choose(&only(local), None), (local, None));
    }

    #[test]
    fn a_link_local_address_gives_way_to_another() {
        let real = ([10, 0, 0, 1], 7001).into();
        for first in ["[fe80::1%2]:7001", "169.254.0.1:7001"] {
            let found = HostAddrs { first: first.parse().expect("valid"), others: vec![real] };
            assert_eq!(choose(&found, None), (real, None));
        }
    }

    #[test]
    fn a_name_with_both_families_takes_that_of_the_other_option() {
        let v4 = ([10, 0, 0, 1], 7001).into();
        let v6 = (Ipv6Addr::new(0xfd00, 0, 0, 0, 0, 0, 0, 1), 7001).into();
        let both = HostAddrs { first: v6, others: vec![v4] };
        let only_v4 = HostAddrs { first: v4, others: Vec::new() };
        assert_eq!(choose(&both, None), (v6, None));
        assert_eq!(choose(&both, Some(&only_v4)), (v4, Some(v4)));
        assert_eq!(choose(&only_v4, Some(&both)), (v4, Some(v4)));
    }
}
