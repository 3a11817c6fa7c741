use fencing_gate::{PersistentGate, Token};

async fn lead(node: &gossip::Node) -> Result<(), Box<dyn std::error::Error>> {
    let lease = node.acquire("leader").await?; // granted by a majority of the voters
    while let Ok(permit) = lease.check() {
        // `check` reads the clock at the moment of use. Send token and genesis (the tokens' history) with every read and write
        // that relies on the lease.
        println!("leading with token {}, genesis {}", permit.token(), permit.genesis().0);
        tokio::time::sleep(std::time::Duration::from_secs(1)).await;
    }
    Ok(()) // lost: step down
}

/// In the resource, before each read and write: a process can be paused between `check` and its write, and only this notices.
/// Keep the gate locked until the write is done.
fn serve(gate: &mut PersistentGate, genesis: u64, token: u64) -> Result<(), fencing_gate::GateError> {
    gate.admit(genesis, "leader", Token::new(token))
}
