//! Each public item of `gossip_store`, used as programs may use it.

fn etcd_new(endpoints: impl std::iter::IntoIterator<Item = impl std::convert::AsRef<str>>, key: &str) -> std::result::Result<gossip_store::Etcd, gossip_store::SetupError> { <gossip_store::Etcd>::new(endpoints, key) }
fn etcd_with_tls(it: gossip_store::Etcd, tls: gossip_store::Tls) -> std::result::Result<gossip_store::Etcd, gossip_store::SetupError> { <gossip_store::Etcd>::with_tls(it, tls) }
fn etcd_with_user(it: gossip_store::Etcd, name: &str, password_file: impl std::convert::Into<std::path::PathBuf>) -> std::result::Result<gossip_store::Etcd, gossip_store::SetupError> { <gossip_store::Etcd>::with_user(it, name, password_file) }
fn etcd_traits() where gossip_store::Etcd: gossip::store::Store + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn kubernetes_in_cluster(lease: &str) -> std::result::Result<gossip_store::Kubernetes, gossip_store::SetupError> { <gossip_store::Kubernetes>::in_cluster(lease) }
fn kubernetes_new(server: &str, account: impl std::convert::Into<std::path::PathBuf>, lease: &str) -> std::result::Result<gossip_store::Kubernetes, gossip_store::SetupError> { <gossip_store::Kubernetes>::new(server, account, lease) }
fn kubernetes_show_holder_of(it: gossip_store::Kubernetes, lease: impl std::convert::Into<std::string::String>) -> gossip_store::Kubernetes { <gossip_store::Kubernetes>::show_holder_of(it, lease) }
fn kubernetes_traits() where gossip_store::Kubernetes: gossip::store::Store + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn setup_error_traits() where gossip_store::SetupError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn tls_new(ca_file: impl std::convert::Into<std::path::PathBuf>) -> gossip_store::Tls { <gossip_store::Tls>::new(ca_file) }
fn tls_with_client_certificate(it: gossip_store::Tls, cert_file: impl std::convert::Into<std::path::PathBuf>, key_file: impl std::convert::Into<std::path::PathBuf>) -> gossip_store::Tls { <gossip_store::Tls>::with_client_certificate(it, cert_file, key_file) }
fn tls_traits() where gossip_store::Tls: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
