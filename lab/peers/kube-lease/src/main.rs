//! `kube-lease-agent LEASE DURATION GRACE COMMAND...` runs the command once this pod holds the
//! Lease.
//!
//! The Lease lasts DURATION seconds, and its holder renews it GRACE seconds before it ends.

use std::error::Error;
use std::process::Command;

use kube::Client;
use kube_lease_manager::LeaseManagerBuilder;

#[tokio::main(flavor = "current_thread")]
async fn main() -> Result<(), Box<dyn Error>> {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let [lease, duration, grace, program, rest @ ..] = &args[..] else {
        return Err("usage: kube-lease-agent LEASE DURATION GRACE COMMAND...".into());
    };
    let client = Client::try_default().await?;
    let namespace = client.default_namespace().to_owned();
    let manager = LeaseManagerBuilder::new(client, lease)
        .with_namespace(namespace)
        .with_duration(duration.parse()?)
        .with_grace(grace.parse()?)
        .build()
        .await?;
    let (mut leads, _task) = manager.watch().await;
    leads.wait_for(|leads| *leads).await?;
    let mut command = Command::new(program).args(rest).spawn()?;
    let lost = leads.wait_for(|leads| !leads).await.map(drop);
    command.kill()?;
    command.wait()?;
    Ok(lost?)
}
