//! Invalid settings are refused before any connection is made.

use std::fs;

use gossip_store::{Etcd, Kubernetes, Tls};
use servers::{Authority, installed, loopback};

use crate::contract::assert_fails;

#[test]
fn endpoints_and_keys_are_checked() {
    for good in ["db1:2379", "10.0.0.1:2379", "[fd00::1]:2379"] {
        Etcd::new([good], "key").unwrap();
    }
    for bad in [
        "",
        "db1",
        "db1:",
        "db1:0",
        "db1:65536",
        ":2379",
        "http://db1:2379",
        "fd00::1:2379",
        "a b:1",
    ] {
        assert_fails(Etcd::new([bad], "key"), "write HOST:PORT");
    }
    assert_fails(Etcd::new(["user:secret@db1:2379"], "key"), "\"…@db1:2379\"");
    assert_fails(Etcd::new([""; 0], "key"), "at least one endpoint");
    assert_fails(Etcd::new(["db1:2379"], ""), "needs a key");
}

#[test]
fn files_and_names_are_checked() {
    if !installed("the test of certificate files", &["openssl"]) {
        return;
    }
    let (dir, authority) = (tempfile::tempdir().unwrap(), Authority::new().unwrap());
    let file = |name: &str, text: &str| {
        fs::write(dir.path().join(name), text).unwrap();
        dir.path().join(name)
    };
    let etcd = || Etcd::new(["db1:2379"], "key").unwrap().insecure(true);
    let password = file("password", "secret");
    assert_fails(etcd().insecure(false).with_user("orders", &password), "in the clear");
    assert!(
        Etcd::new(["[::1]:2379", "localhost:2379"], "key")
            .unwrap()
            .with_user("orders", &password)
            .is_ok()
    );
    assert_fails(
        etcd().with_user("orders", dir.path().join("absent")),
        "cannot read the password from",
    );
    assert_fails(etcd().with_user("orders", file("empty", "\n")), "the file is empty");
    assert_fails(
        etcd().with_user("orders", file("large", &"x".repeat(2 << 20))),
        "larger than 1 MiB",
    );
    assert_fails(etcd().with_tls(Tls::new(file("text", "text"))), "has no certificate");
    let [one, other] =
        ["one", "other"].map(|name| authority.issue(name, "/O=test", loopback()).unwrap());
    let with_key =
        |key| etcd().with_tls(Tls::new(authority.cert()).with_client_certificate(&one.cert, key));
    assert_fails(with_key(&one.cert), "no unencrypted private key");
    assert_fails(with_key(&other.key), "cannot be used as the key of");

    let open = |lease| Kubernetes::new("api:443", dir.path(), lease);
    assert_fails(
        Kubernetes::new("api:443", dir.path().join("absent"), "a"),
        "automountServiceAccountToken",
    );
    assert_fails(open("orders"), "cannot read the namespace");
    assert_fails(open("shop/orders"), "cannot read the CA certificate");
    fs::copy(authority.cert(), dir.path().join("ca.crt")).unwrap();
    file("token", "two\nlines");
    assert_fails(open("shop/orders"), "on one line");
    file("token", "token\n");
    open("shop/orders.v2").unwrap();
    for bad in ["shop/", "/orders", "shop/Orders", "shop/a/b", "shop/..", "shop/a?watch", "shop/-a"]
    {
        assert_fails(open(bad), "cannot be the name of");
    }
}
