//! A real API server with RBAC. It is slow to start, so one test shares it among its parts.

use std::fs;
use std::path::Path;
use std::time::Duration;

use gossip::store::{INITIAL_RECORD, Store as _, StoreError};
use gossip_store::Kubernetes;
use serde_json::{Value, json};
use servers::{ApiServer, EtcdCluster, installed, loopback};

use crate::contract::{self, assert_fails, eventually};

const MANIFEST: &str = include_str!("../../../gossipd/deploy/kubernetes.yaml");
const INITIAL_LEASE: &str = include_str!("../../../gossipd/deploy/kubernetes-lease.yaml");
const LEASE: &str = "gossip-orders";

/// The manifest in the namespace `shop`, and its service account.
struct Cluster<'a> {
    server: ApiServer,
    account: &'a Path,
}

impl Cluster<'_> {
    fn open(&self, lease: &str) -> Kubernetes {
        Kubernetes::new(&self.server.addr().to_string(), self.account, lease).unwrap()
    }

    fn kubectl(&self, command: &str, input: &str) -> String {
        let args: Vec<_> = ["--namespace", "shop"].into_iter().chain(command.split(' ')).collect();
        self.server.kubectl(&args, input).unwrap()
    }

    fn create(&self, objects: &[Value]) {
        self.kubectl(
            "create --validate=false -f -",
            &json!({"apiVersion": "v1", "kind": "List", "items": objects}).to_string(),
        );
    }

    fn allow(&self, verbs: &[&str], leases: &[&str]) {
        let rule = json!({
            "apiGroups": ["coordination.k8s.io"],
            "resources": ["leases"],
            "verbs": verbs,
            "resourceNames": leases
        });
        self.kubectl(&format!("patch role gossip-orders --patch {}", json!({"rules": [rule]})), "");
    }
}

/// Waits until a change of the server's rules makes a request fail with this text.
async fn refused<T: std::fmt::Debug>(
    part: &str,
    mut request: impl AsyncFnMut() -> Result<T, StoreError>,
) -> StoreError {
    eventually(async || match request().await {
        Err(error) if error.to_string().contains(part) => Ok(error),
        other => Err(other),
    })
    .await
}

#[tokio::test]
async fn a_lease_keeps_the_record_with_the_permissions_of_the_manifest() {
    if !installed("the test of the Kubernetes store", ApiServer::PROGRAMS) {
        return;
    }
    let (ip, account) = (loopback(), tempfile::tempdir().unwrap());
    let etcd = EtcdCluster::start(ip, 1, None).unwrap();
    let cluster = Cluster { server: ApiServer::start(ip, &etcd).unwrap(), account: account.path() };
    let labels = json!({"pod-security.kubernetes.io/warn": "restricted"});
    cluster.create(&[json!({
        "apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop", "labels": labels}
    })]);
    cluster.kubectl("create --validate=strict -f -", INITIAL_LEASE);
    cluster.kubectl("apply --validate=strict --warnings-as-errors -f -", MANIFEST);
    cluster.server.mount_account("shop", "orders", &[], cluster.account).unwrap();

    applying_the_manifest_again_keeps_the_record(&cluster).await;
    the_holder_is_shown_on_request(&cluster).await;
    let delete = || _ = cluster.kubectl("delete lease gossip-orders --wait=false", "");
    delete();
    contract::check(|| cluster.open(LEASE), delete).await;
    errors_name_the_missing_permission(&cluster).await;
    a_rotated_token_is_used(&cluster).await;
    throttling_passes_on_the_delay(&cluster).await;
}

async fn applying_the_manifest_again_keeps_the_record(cluster: &Cluster<'_>) {
    let mut store = cluster.open("shop/gossip-orders");
    let (version, record) = eventually(async || store.read().await).await.unwrap();
    assert_eq!(record, INITIAL_RECORD.as_bytes());
    assert_eq!(store.swap(None, b"other").await, Ok(None));
    store.swap(Some(&version), b"live").await.unwrap().unwrap();

    cluster.kubectl("label lease gossip-orders team=shop", "");
    for apply in ["apply -f -", "apply --server-side --force-conflicts -f -"] {
        cluster.kubectl(apply, MANIFEST);
        assert_eq!(store.read().await.unwrap().unwrap().1, b"live", "{apply}");
    }
    let create = ["--namespace", "shop", "create", "-f", "-"];
    assert!(
        cluster.server.kubectl(&create, INITIAL_LEASE).is_err(),
        "the quick start cannot overwrite a record"
    );
    contract::replace(&mut store, b"next").await;
    let lease: Value =
        serde_json::from_str(&cluster.kubectl("get lease gossip-orders -o json", "")).unwrap();
    assert_eq!(lease["metadata"]["labels"], json!({"team": "shop"}));
    assert_eq!(lease["metadata"]["annotations"]["gossipd/initial-record"], INITIAL_RECORD);
}

async fn the_holder_is_shown_on_request(cluster: &Cluster<'_>) {
    // In this record, n1 holds the lease `job`.
    let records = include_str!("../../../testing/released/0.3.0/records.txt");
    let hex = records.lines().find_map(|line| line.strip_prefix("leased ")).expect("it is listed");
    let byte = |at| u8::from_str_radix(&hex[at..at + 2], 16).expect("hexadecimal digits");
    let record = Vec::from_iter((0..hex.len()).step_by(2).map(byte));
    let spec = || cluster.kubectl("get lease gossip-orders -o jsonpath={.spec}", "");
    contract::replace(&mut cluster.open(LEASE), &record).await;
    assert_eq!(spec(), "{}");
    for (lease, expected) in [("job", r#"{"holderIdentity":"n1"}"#), ("free", "{}")] {
        contract::replace(&mut cluster.open(LEASE).show_holder_of(lease), &record).await;
        assert_eq!(spec(), expected);
    }
}

async fn errors_name_the_missing_permission(cluster: &Cluster<'_>) {
    let (mut absent, mut foreign) = (cluster.open("absent"), cluster.open("foreign"));
    assert_fails(absent.read().await, "a Role with the verb get");
    assert_fails(absent.swap(None, b"record").await, "cannot update");

    let spec = json!({"holderIdentity": "another-program"});
    cluster.create(&[json!({
        "apiVersion": "coordination.k8s.io/v1",
        "kind": "Lease",
        "metadata": {"name": "foreign"},
        "spec": spec
    })]);
    cluster.allow(&["get", "update"], &[LEASE, "absent", "foreign"]);
    refused("cannot create", async || absent.swap(None, b"record").await).await;
    assert_fails(foreign.read().await, "if another program uses it");
    assert_eq!(foreign.swap(None, b"record").await, Ok(None));
}

/// A token that is bound to a deleted object is invalid, like an expired one.
async fn a_rotated_token_is_used(cluster: &Cluster<'_>) {
    let mut store = cluster.open(LEASE);
    let record = store.read().await.unwrap();
    cluster.create(&[json!({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "bound"}})]);
    let bound = ["--bound-object-kind=Secret", "--bound-object-name=bound"];
    cluster.server.mount_account("shop", "orders", &bound, cluster.account).unwrap();
    cluster.kubectl("delete secret bound", "");
    let error = refused("has expired", async || store.read().await).await;
    let token = fs::read_to_string(cluster.account.join("token")).unwrap();
    assert!(!format!("{error:?} {store:?}").contains(token.trim()));
    cluster.server.mount_account("shop", "orders", &[], cluster.account).unwrap();
    assert_eq!(store.read().await, Ok(record));
}

/// The service account gets a priority level with the least concurrency and no queue.
async fn throttling_passes_on_the_delay(cluster: &Cluster<'_>) {
    let object = |kind: &str, spec: Value| {
        json!({
            "apiVersion": "flowcontrol.apiserver.k8s.io/v1",
            "kind": kind,
            "metadata": {"name": "throttled"},
            "spec": spec
        })
    };
    let limited = json!({
        "nominalConcurrencyShares": 0,
        "borrowingLimitPercent": 0,
        "limitResponse": {"type": "Reject"}
    });
    let rule = json!({
        "subjects": [
            {"kind": "ServiceAccount", "serviceAccount": {"namespace": "shop", "name": "orders"}}
        ],
        "resourceRules": [
            {"verbs": ["*"], "apiGroups": ["*"], "resources": ["*"], "namespaces": ["*"]}
        ],
    });
    let schema = json!({
        "priorityLevelConfiguration": {"name": "throttled"},
        "matchingPrecedence": 2,
        "rules": [rule]
    });
    cluster.create(&[
        object("PriorityLevelConfiguration", json!({"type": "Limited", "limited": limited})),
        object("FlowSchema", schema),
    ]);
    let [mut one, mut two, mut three] = [(); 3].map(|()| cluster.open(LEASE));
    let error =
        refused("429", async || tokio::try_join!(one.read(), two.read(), three.read())).await;
    assert!(error.to_string().contains("FlowSchema"), "{error}");
    assert!(error.retry_after() >= Some(Duration::from_secs(1)), "{error:?}");
    cluster.kubectl("delete flowschema throttled", "");
    assert!(eventually(async || one.read().await).await.is_some());
}
