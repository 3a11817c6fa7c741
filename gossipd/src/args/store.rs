//! The options that name an external store, for `run` and `store init`.

use std::path::PathBuf;
use std::time::Duration;

use gossip::store::{Store, StoreError, Version};
use gossip_store::{Etcd, Kubernetes, SetupError, Tls};

use crate::failure::Failure;

/// The lease whose holder `kubectl get lease` shows.
const SHOWN_LEASE: &str = "leader";
const FORMS: &str =
    "write kubernetes, kubernetes:[NAMESPACE/]LEASE or etcd://HOST:PORT[,HOST:PORT...]/KEY";

#[derive(Debug, Default, clap::Args)]
pub(crate) struct StoreOptions {
    /// External store in which verdicts and leases are decided, so that no seeds, voters or --data
    /// are needed: kubernetes (for the Lease gossip-CLUSTER), kubernetes:[NAMESPACE/]LEASE, or
    /// etcd://HOST:PORT[,HOST:PORT...]/KEY
    #[arg(long)]
    store: Option<String>,
    /// File with the certificate authorities of etcd. It turns TLS on
    #[arg(long, value_name = "FILE")]
    etcd_ca: Option<PathBuf>,
    /// File with a client certificate for etcd
    #[arg(long, value_name = "FILE", requires_all = ["etcd_ca", "etcd_key"])]
    etcd_cert: Option<PathBuf>,
    /// File with the private key of --etcd-cert
    #[arg(long, value_name = "FILE", requires = "etcd_cert")]
    etcd_key: Option<PathBuf>,
    /// Name of a user of etcd
    #[arg(long, value_name = "NAME", requires = "etcd_password_file")]
    etcd_user: Option<String>,
    /// File with the password of --etcd-user
    #[arg(long, value_name = "FILE", requires = "etcd_user")]
    etcd_password_file: Option<PathBuf>,
}

/// What `--store` names.
#[derive(Debug, PartialEq)]
enum Location<'a> {
    Kubernetes { lease: String },
    Etcd { endpoints: &'a str, key: &'a str },
}

/// A store of either kind.
#[derive(Debug)]
pub(crate) enum AnyStore {
    Kubernetes(Box<Kubernetes>),
    Etcd(Box<Etcd>),
}

impl StoreOptions {
    pub(crate) fn is_given(&self) -> bool {
        self.store.is_some()
    }

    /// Checks the options and reads the files that they name. It does not connect. `None` without
    /// `--store`.
    pub(crate) fn open(
        &self,
        cluster: Option<&str>,
        insecure: bool,
    ) -> Result<Option<AnyStore>, Failure> {
        let store = match self.location(cluster)? {
            None => return Ok(None),
            Some(Location::Kubernetes { lease }) => Kubernetes::in_cluster(&lease)
                .map(|store| AnyStore::Kubernetes(Box::new(store.show_holder_of(SHOWN_LEASE)))),
            Some(Location::Etcd { endpoints, key }) => {
                self.etcd(endpoints, key, insecure).map(Box::new).map(AnyStore::Etcd)
            }
        };
        store.map(Some).map_err(|error| Failure::Arguments(format!("--store: {error}")))
    }

    fn location(&self, cluster: Option<&str>) -> Result<Option<Location<'_>>, Failure> {
        // No message repeats the value, in which a user may have put a password.
        let refuse = |problem: &str| Err(Failure::Arguments(problem.to_owned()));
        let location = match self.store.as_deref().map(|store| store.split_once(':').ok_or(store)) {
            None => None,
            Some(Err("kubernetes")) => match cluster {
                Some(cluster) => Some(Location::Kubernetes { lease: format!("gossip-{cluster}") }),
                None => {
                    return refuse(
                        "--store kubernetes needs --cluster, after which the Lease is named",
                    );
                }
            },
            Some(Ok(("kubernetes", lease))) => {
                Some(Location::Kubernetes { lease: lease.to_owned() })
            }
            Some(Ok(("etcd", rest))) => match rest
                .strip_prefix("//")
                .and_then(|rest| rest.split_once('/'))
            {
                Some((endpoints, _)) if endpoints.contains('@') => {
                    return refuse(
                        "--store has a user in it: use --etcd-user and --etcd-password-file",
                    );
                }
                Some((endpoints, key)) => Some(Location::Etcd { endpoints, key }),
                None => return refuse(&format!("--store lacks etcd's endpoints or key: {FORMS}")),
            },
            Some(_) => return refuse(&format!("--store names no known store: {FORMS}")),
        };
        let is_etcd = matches!(location, Some(Location::Etcd { .. }));
        if !is_etcd && (self.etcd_ca.is_some() || self.etcd_user.is_some()) {
            return refuse(
                "the options that begin with --etcd need --store etcd://...: add that, or remove \
                 them",
            );
        }
        Ok(location)
    }

    fn etcd(&self, endpoints: &str, key: &str, insecure: bool) -> Result<Etcd, SetupError> {
        let mut etcd = Etcd::new(endpoints.split(','), key)?.insecure(insecure);
        if let Some(authorities) = &self.etcd_ca {
            let mut tls = Tls::new(authorities);
            if let (Some(cert), Some(key)) = (&self.etcd_cert, &self.etcd_key) {
                tls = tls.with_client_certificate(cert, key);
            }
            etcd = etcd.with_tls(tls)?;
        }
        match (&self.etcd_user, &self.etcd_password_file) {
            (Some(user), Some(file)) => etcd.with_user(user, file),
            _ => Ok(etcd),
        }
    }
}

impl Store for AnyStore {
    async fn read(&mut self) -> Result<Option<(Version, Vec<u8>)>, StoreError> {
        match self {
            Self::Kubernetes(store) => store.read().await,
            Self::Etcd(store) => store.read().await,
        }
    }

    async fn swap(
        &mut self,
        expected: Option<&Version>,
        record: &[u8],
    ) -> Result<Option<Version>, StoreError> {
        match self {
            Self::Kubernetes(store) => store.swap(expected, record).await,
            Self::Etcd(store) => store.swap(expected, record).await,
        }
    }

    fn set_timeout(&mut self, timeout: Duration) {
        match self {
            Self::Kubernetes(store) => store.set_timeout(timeout),
            Self::Etcd(store) => store.set_timeout(timeout),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn options(store: &str) -> StoreOptions {
        StoreOptions { store: Some(store.to_owned()), ..StoreOptions::default() }
    }

    #[test]
    fn each_form_names_its_store() {
        let lease = |name: &str| Location::Kubernetes { lease: name.to_owned() };
        for (store, location) in [
            ("kubernetes", lease("gossip-orders")),
            ("kubernetes:shop/votes", lease("shop/votes")),
            (
                "etcd://a:1,[::1]:2/gossip/orders",
                Location::Etcd { endpoints: "a:1,[::1]:2", key: "gossip/orders" },
            ),
            ("etcd://a:1//orders", Location::Etcd { endpoints: "a:1", key: "/orders" }),
        ] {
            assert_eq!(options(store).location(Some("orders")).expect(store), Some(location));
        }
    }

    #[test]
    fn errors_say_what_to_write_and_repeat_no_password() {
        for (options, advice) in [
            (options("consul://a:1/key"), FORMS),
            (options("etcd://a:1"), FORMS),
            (options("etcd://a:1/"), "needs a key"),
            (options("etcd://a/key"), "write HOST:PORT"),
            (options("etcd://me:secret@a:1/key"), "--etcd-password-file"),
            (options("kubernetes"), "needs --cluster"),
            (
                StoreOptions { etcd_ca: Some("ca.crt".into()), ..options("kubernetes:votes") },
                "or remove them",
            ),
        ] {
            let error = options.open(None, false).expect_err(advice).to_string();
            assert!(error.contains(advice) && !error.contains("secret"), "{error}");
        }
    }
}
