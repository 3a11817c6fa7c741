//! Real etcd clusters.

use std::fs;
use std::net::Ipv4Addr;

use gossip::store::Store as _;
use gossip_store::{Etcd, Tls};
use servers::{Authority, Certificate, EtcdCluster, EtcdTls, installed, loopback};

use crate::contract::{self, assert_fails, eventually, replace};

const KEY: &str = "gossip/orders";

#[tokio::test]
async fn three_members_keep_the_record_and_the_client_fails_over() {
    if !installed("the test of etcd's failover", EtcdCluster::PROGRAMS) {
        return;
    }
    let mut etcd = EtcdCluster::start(loopback(), 3, None).unwrap();
    let endpoints = etcd.endpoints();
    let open = || Etcd::new(&endpoints, KEY).unwrap();
    contract::check(open, || _ = etcd.etcdctl(&["del", KEY]).unwrap()).await;

    // The member in use hangs with the connection open, and then the next one crashes.
    let mut store = open();
    replace(&mut store, b"before").await;
    etcd.member(0).unwrap().pause().unwrap();
    replace(&mut store, b"while one hangs").await;
    etcd.member(0).unwrap().resume().unwrap();
    etcd.kill(1);
    let last = replace(&mut store, b"while one is down").await;

    // A member without a majority must not answer from its own copy.
    etcd.kill(2);
    let error = store.read().await.unwrap_err().to_string();
    assert!(error.contains(&endpoints[0]), "{error}");
    etcd.start_member(1).unwrap();
    assert_eq!(
        eventually(async || store.read().await).await,
        Some((last, b"while one is down".to_vec()))
    );
}

#[tokio::test]
async fn certificates_and_passwords_are_checked_and_can_rotate() {
    if !installed("the test of etcd with TLS", EtcdCluster::PROGRAMS) {
        return;
    }
    let (ip, authority, stranger) =
        (loopback(), Authority::new().unwrap(), Authority::new().unwrap());
    let etcd = EtcdCluster::start(ip, 1, Some(&authority)).unwrap();
    let plain = || Etcd::new(etcd.endpoints(), KEY).unwrap();
    let tls = |tls| plain().with_tls(tls).unwrap();
    let with = |own: &Certificate| {
        tls(Tls::new(authority.cert()).with_client_certificate(&own.cert, &own.key))
    };

    assert_fails(plain().read().await, "expects TLS");
    assert_fails(tls(Tls::new(stranger.cert())).read().await, "put the authority that signed");
    assert_fails(tls(Tls::new(authority.cert())).read().await, "demands a client certificate");
    let own = stranger.issue("client", "/O=orders", ip).unwrap();
    let mut store = with(&own);
    assert_fails(store.read().await, "refuses the client certificate");
    let renewed = authority.issue("client", "/O=orders", ip).unwrap();
    fs::copy(&renewed.cert, &own.cert).unwrap();
    fs::copy(&renewed.key, &own.key).unwrap();
    let version = store.swap(None, b"record").await.unwrap().unwrap();

    // A client with a password works both before and after authentication is turned on.
    let dir = tempfile::tempdir().unwrap();
    let password = dir.path().join("password");
    fs::write(&password, "first\n").unwrap();
    let mut user = with(&own).with_user("orders", &password).unwrap();
    let record = Ok(Some((version.clone(), b"record".to_vec())));
    assert_eq!(user.read().await, record);
    let run = |command: &str| _ = etcd.etcdctl(&command.split(' ').collect::<Vec<_>>()).unwrap();
    for command in [
        "user add root:root",
        "user add orders:first",
        "role add orders",
        "role grant-permission orders read gossip/orders",
        "user grant-role orders orders",
        "auth enable",
    ] {
        run(command);
    }
    assert_eq!(user.read().await, record);
    assert_fails(store.read().await, "give a user and a password");
    assert_fails(user.swap(Some(&version), b"next").await, "readwrite permission");
    let named = authority.issue("named", "/CN=orders", ip).unwrap();
    assert_fails(with(&named).read().await, "without a common name");

    // A new password ends the user's tokens.
    run("--user root:root role grant-permission orders readwrite gossip/orders");
    run("--user root:root user delete orders");
    run("--user root:root user add orders:second");
    run("--user root:root user grant-role orders orders");
    assert_fails(user.read().await, "check the user and the password");
    fs::write(&password, "second").unwrap();
    assert!(user.swap(Some(&version), b"next").await.unwrap().is_some());
    assert!(!format!("{user:?}").contains("second"));
}

#[tokio::test]
async fn a_server_with_the_wrong_certificate_or_none_is_refused() {
    if !installed("the test of etcd's certificate", EtcdCluster::PROGRAMS) {
        return;
    }
    let (ip, authority) = (loopback(), Authority::new().unwrap());
    let tls = |endpoint: &str| {
        Etcd::new([endpoint], KEY).unwrap().with_tls(Tls::new(authority.cert())).unwrap()
    };
    let plain = EtcdCluster::start(loopback(), 1, None).unwrap();
    assert_fails(tls(&plain.endpoints()[0]).read().await, "check that the server uses TLS");

    // This leads to a server whose certificate names another address.
    let etcd = EtcdCluster::start(ip, 1, Some(&authority)).unwrap();
    let relay = tokio::net::TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await.unwrap();
    let mut store = tls(&relay.local_addr().unwrap().to_string());
    let mut server = tokio::net::TcpStream::connect(&etcd.endpoints()[0]).await.unwrap();
    tokio::spawn(async move {
        tokio::io::copy_bidirectional(&mut relay.accept().await?.0, &mut server).await
    });
    assert_fails(store.read().await, "that the server's certificate lists");
}

/// Each server has answered `etcdctl` with the same files by the time it has started.
#[tokio::test]
async fn certificates_that_etcdctl_takes_work_or_the_error_names_the_cure() {
    if !installed("the test of unusual certificates", EtcdCluster::PROGRAMS) {
        return;
    }
    let authority = Authority::new().unwrap();
    let new = |name: &str, curve: &str| {
        format!(
            "req -config /dev/null -nodes -subj /O={name} -keyout {name}.key -newkey ec -pkeyopt \
             ec_paramgen_curve:{curve}"
        )
    };
    let sign = "x509 -req -in client.csr -CA ca.crt -CAkey ca.key -out client.crt".to_owned();
    let version_1 =
        authority.openssl("client", &[new("client", "P-256") + " -out client.csr", sign]).unwrap();
    for (curve, extension, cure) in [
        ("P-256", "basicConstraints=CA:FALSE", None),
        ("P-256", "extendedKeyUsage=serverAuth", Some("clientAuth")),
        ("P-256", "basicConstraints=CA:TRUE", Some("CA:FALSE")),
        ("P-521", "basicConstraints=CA:FALSE", Some("P-521")),
    ] {
        let ip = loopback();
        let options = format!(
            " -x509 -CA ca.crt -CAkey ca.key -out server.crt -addext subjectAltName=IP:{ip} \
             -addext {extension}"
        );
        let server = authority.openssl("server", &[new("server", curve) + &options]).unwrap();
        let files = EtcdTls { authority: authority.cert(), server, client: version_1.clone() };
        let etcd = EtcdCluster::start_with(ip, 1, Some(files)).unwrap();
        let tls =
            Tls::new(authority.cert()).with_client_certificate(&version_1.cert, &version_1.key);
        let outcome = Etcd::new(etcd.endpoints(), KEY).unwrap().with_tls(tls).unwrap().read().await;
        match cure {
            None => assert_eq!(outcome, Ok(None)),
            Some(cure) => assert_fails(outcome, cure),
        }
    }
}
