//! Each public item of `fencing_gate`, used as programs may use it.

fn fencing_gate_new(cluster_id: u64, lease: &str) -> std::result::Result<fencing_gate::FencingGate, fencing_gate::NameError> { <fencing_gate::FencingGate>::new(cluster_id, lease) }
fn fencing_gate_resume(cluster_id: u64, lease: &str, highest: std::option::Option<fencing_gate::Token>) -> std::result::Result<fencing_gate::FencingGate, fencing_gate::NameError> { <fencing_gate::FencingGate>::resume(cluster_id, lease, highest) }
fn fencing_gate_admit(it: &mut fencing_gate::FencingGate, cluster_id: u64, lease: &str, token: fencing_gate::Token) -> std::result::Result<(), fencing_gate::Refused> { <fencing_gate::FencingGate>::admit(it, cluster_id, lease, token) }
fn fencing_gate_check(it: &fencing_gate::FencingGate, cluster_id: u64, lease: &str, token: fencing_gate::Token) -> std::result::Result<(), fencing_gate::Refused> { <fencing_gate::FencingGate>::check(it, cluster_id, lease, token) }
fn fencing_gate_cluster_id(it: &fencing_gate::FencingGate) -> u64 { <fencing_gate::FencingGate>::cluster_id(it) }

fn persistent_gate_create(path: impl std::convert::AsRef<std::path::Path>, cluster_id: u64, lease: &str) -> std::result::Result<fencing_gate::PersistentGate, fencing_gate::GateError> { <fencing_gate::PersistentGate>::create(path, cluster_id, lease) }
fn persistent_gate_open(path: impl std::convert::AsRef<std::path::Path>, cluster_id: u64, lease: &str) -> std::result::Result<fencing_gate::PersistentGate, fencing_gate::GateError> { <fencing_gate::PersistentGate>::open(path, cluster_id, lease) }
fn persistent_gate_admit(it: &mut fencing_gate::PersistentGate, cluster_id: u64, lease: &str, token: fencing_gate::Token) -> std::result::Result<(), fencing_gate::GateError> { <fencing_gate::PersistentGate>::admit(it, cluster_id, lease, token) }
fn persistent_gate_check(it: &fencing_gate::PersistentGate, cluster_id: u64, lease: &str, token: fencing_gate::Token) -> std::result::Result<(), fencing_gate::GateError> { <fencing_gate::PersistentGate>::check(it, cluster_id, lease, token) }
