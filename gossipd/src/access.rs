//! Access control. Permissions depend only on the listener and the peer's user id: there are no
//! passwords and no tokens.
//!
//! A handler gets the agent only through an extractor that checks a permission: [`ToProbe`],
//! [`ToRead`], [`ToUse`], [`ToManage`].

use std::net::{IpAddr, SocketAddr};
use std::sync::{Arc, OnceLock};

use axum::extract::FromRequestParts;
use axum::http::request::Parts;
use axum::http::{HeaderMap, Method, StatusCode, header};

use crate::agent::Agent;
use crate::answer::Problem;

/// The kind of client that sent a request.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Caller {
    /// The Unix socket, from root or from the agent's own user.
    Owner,
    /// The Unix socket, from another user whom its permissions let in.
    Group,
    /// HTTP on a loopback address.
    Loopback,
    /// HTTP on an address that other hosts reach.
    Outside,
}

/// What a request may do. Each permission includes those before it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Permission {
    /// Ask for health and metrics.
    Probe,
    /// Read anything but the keys and values of the state, and the bodies of broadcasts.
    Read,
    /// Set metadata, read and write state, read broadcasts, and hold leases.
    Use,
    /// Change the cluster: voters, the length of leases. Make this member leave or pause.
    Manage,
}

impl Caller {
    pub(crate) fn of_http(listener: SocketAddr) -> Self {
        if listener.ip().is_loopback() { Self::Loopback } else { Self::Outside }
    }

    pub(crate) fn of_user(user: u32) -> Self {
        if user == 0 || user == rustix::process::geteuid().as_raw() {
            Self::Owner
        } else {
            Self::Group
        }
    }

    fn allows(self) -> Permission {
        match self {
            Self::Owner => Permission::Manage,
            Self::Group => Permission::Use,
            Self::Loopback => Permission::Read,
            Self::Outside => Permission::Probe,
        }
    }

    fn admit(self, permission: Permission) -> Result<(), Problem> {
        if permission <= self.allows() {
            return Ok(());
        }
        let message = match self {
            Self::Outside => {
                "this address answers /livez, /readyz and /metrics only: read the rest on the \
                 agent's host"
            }
            Self::Loopback => {
                "this address is for reading only, and not for the values of the state: use the \
                 agent's Unix socket, or the commands of gossipd"
            }
            Self::Owner | Self::Group => "only root and the agent's own user may do this: use sudo",
        };
        Err(Problem::new(StatusCode::FORBIDDEN, "door", message))
    }
}

/// The router's state: the agent, once its member has started. Until then requests get status 503.
#[derive(Debug, Clone, Default)]
pub(crate) struct AppState(Arc<OnceLock<Agent>>);

impl AppState {
    /// Lets requests through to the agent.
    pub(crate) fn open(&self, agent: Agent) {
        // It is called once.
        _ = self.0.set(agent);
    }

    fn agent(&self) -> Result<Agent, Problem> {
        let starting = || {
            let message = "the member has not started yet: if that lasts, no seed can be resolved, \
                           as the log says";
            Problem::new(StatusCode::SERVICE_UNAVAILABLE, "starting", message)
        };
        self.0.get().cloned().ok_or_else(starting)
    }

    fn admit(&self, parts: &Parts, permission: Permission) -> Result<Agent, Problem> {
        // An unknown caller gets the lowest permission.
        let caller = parts.extensions.get().copied().unwrap_or(Caller::Outside);
        caller.admit(permission)?;
        check_origin(permission, &parts.method, &parts.headers)?;
        self.agent()
    }
}

macro_rules! permissions {
    ($($(#[$about:meta])* $name:ident: $permission:expr,)*) => {$(
        $(#[$about])*
        #[derive(Debug)]
        pub(crate) struct $name(pub(crate) Agent);

        impl FromRequestParts<AppState> for $name {
            type Rejection = Problem;

            async fn from_request_parts(
                parts: &mut Parts, state: &AppState
            ) -> Result<Self, Problem> {
                state.admit(parts, $permission).map(Self)
            }
        }
    )*};
}

permissions! {
    /// The agent, for health and metrics. Every caller may use it.
    ToProbe: Permission::Probe,
    /// The agent, for reading.
    ToRead: Permission::Read,
    /// The agent, for setting metadata, reading and writing state, and holding leases.
    ToUse: Permission::Use,
    /// The agent, for changing the cluster.
    ToManage: Permission::Manage,
}

/// Refuses requests that a foreign web page makes a browser send (DNS rebinding, CSRF).
///
/// Such a page can point its own name at this host, so `Host` must not be a name, except for
/// probes: balancers send any `Host`, or none. Browsers add `Origin` to every request that could
/// change something; programs do not. Both checks also protect a forwarded socket.
fn check_origin(
    permission: Permission,
    method: &Method,
    headers: &HeaderMap,
) -> Result<(), Problem> {
    let text = |name| headers.get(name).and_then(|value| value.to_str().ok());
    if permission > Permission::Probe && !text(header::HOST).is_some_and(is_here) {
        let message = "the Host of a request must be localhost or an IP address, for instance \
            http://localhost/v1/members";
        return Err(Problem::new(StatusCode::FORBIDDEN, "host", message));
    }
    if !matches!(*method, Method::GET | Method::HEAD) && headers.contains_key(header::ORIGIN) {
        let message =
            "web pages may not change anything here: requests with an Origin can only read";
        return Err(Problem::new(StatusCode::FORBIDDEN, "origin", message));
    }
    Ok(())
}

/// Whether a `Host` is `localhost` or an IP address, with or without a port.
fn is_here(host: &str) -> bool {
    let name = match host.rsplit_once(':') {
        Some((name, port))
            if port.parse::<u16>().is_ok() && (!name.contains(':') || name.ends_with(']')) =>
        {
            name
        }
        _ => host,
    };
    let address = name.strip_prefix('[').and_then(|name| name.strip_suffix(']')).unwrap_or(name);
    name.eq_ignore_ascii_case("localhost") || address.parse::<IpAddr>().is_ok()
}

#[cfg(test)]
mod tests {
    use axum::http::HeaderValue;

    use super::*;

    #[test]
    fn each_caller_has_its_permission_and_all_lower_ones() {
        use Permission::{Manage, Probe, Read, Use};
        for (caller, opens) in [
            (Caller::Outside, &[Probe][..]),
            (Caller::Loopback, &[Probe, Read]),
            (Caller::Group, &[Probe, Read, Use]),
            (Caller::Owner, &[Probe, Read, Use, Manage]),
        ] {
            for permission in [Probe, Read, Use, Manage] {
                assert_eq!(
                    caller.admit(permission).is_ok(),
                    opens.contains(&permission),
                    "{caller:?} {permission:?}"
                );
            }
        }
        assert_eq!(Caller::of_user(0), Caller::Owner);
        assert_eq!(Caller::of_user(u32::MAX), Caller::Group);
        for (addr, caller) in [
            ("127.0.0.1:80", Caller::Loopback),
            ("[::1]:80", Caller::Loopback),
            ("0.0.0.0:80", Caller::Outside),
            ("10.0.0.1:80", Caller::Outside),
        ] {
            assert_eq!(Caller::of_http(addr.parse().expect(addr)), caller, "{addr}");
        }
    }

    #[test]
    fn dns_rebinding_and_cross_site_changes_are_refused() {
        for host in [
            "localhost",
            "LOCALHOST:7002",
            "127.0.0.1",
            "127.0.0.1:7002",
            "[::1]:7002",
            "[::1]",
            "10.0.0.1",
        ] {
            assert!(is_here(host), "{host}");
        }
        for host in [
            "",
            "evil.example",
            "evil.example:7002",
            "localhost.evil.example",
            "127.0.0.1.evil.example",
            ":80",
        ] {
            assert!(!is_here(host), "{host}");
        }
        let mut headers = HeaderMap::new();
        assert!(check_origin(Permission::Read, &Method::GET, &headers).is_err(), "no host at all");
        assert!(
            check_origin(Permission::Probe, &Method::GET, &headers).is_ok(),
            "probes come by any name"
        );
        headers.insert(header::HOST, HeaderValue::from_static("localhost"));
        assert!(check_origin(Permission::Read, &Method::POST, &headers).is_ok());
        headers.insert(header::ORIGIN, HeaderValue::from_static("http://localhost"));
        assert!(check_origin(Permission::Read, &Method::GET, &headers).is_ok());
        for method in [Method::POST, Method::PUT, Method::DELETE, Method::PATCH] {
            assert!(check_origin(Permission::Read, &method, &headers).is_err(), "{method}");
        }
    }
}
