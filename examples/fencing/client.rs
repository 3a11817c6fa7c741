//! A client that uses its lease correctly: it acquires the lease, reads the balance, adds its
//! deposit and writes the sum.

use std::net::SocketAddr;

use anyhow::{Context, bail};
use examples::stage::Member;
use gossip::Node;
use gossip::lease::Lease;
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader, Lines, Stdin};
use tokio::net::TcpStream;

use crate::storage::LEASE;

pub(crate) async fn run(member: &Member, deposit: i64) -> anyhow::Result<()> {
    let node = member.start("fencing-example").await?;
    let mut input = BufReader::new(tokio::io::stdin()).lines();
    // The first line of input is the address of the storage.
    let addr: SocketAddr =
        input.next_line().await?.context("standard input was closed")?.parse()?;
    let mut connection =
        BufReader::new(TcpStream::connect(addr).await.context("cannot connect to the storage")?);
    loop {
        wait_for(&mut input, "deposit").await?;
        transact(&node, &mut connection, &mut input, deposit).await?;
    }
}

async fn transact(
    node: &Node,
    storage: &mut BufReader<TcpStream>,
    input: &mut Lines<BufReader<Stdin>>,
    deposit: i64,
) -> anyhow::Result<()> {
    let lease = node.acquire(LEASE).await?;
    println!("holds the lease, token {}", lease.token());
    let (genesis, token) = (lease.cluster_id().0, lease.token());
    let balance = ask(storage, &format!("read {genesis} {token}")).await?;
    let Ok(balance) = balance.parse::<i64>() else { bail!("the storage says: {balance}") };
    println!("read {balance}");

    // The client checks its lease at the last moment before it writes ...
    match lease.check() {
        Ok(permit) => println!("is about to write {}: {permit}", balance + deposit),
        Err(error) => bail!("{error}"),
    }
    // ... but some time always passes between the check and the write. The demo pauses the client
    // here.
    wait_for(input, "go on").await?;
    let answer = ask(storage, &format!("write {genesis} {token} {}", balance + deposit)).await?;
    println!("writes {}, and the storage answers: {answer}", balance + deposit);
    conclude(lease).await;
    Ok(())
}

async fn conclude(lease: Lease) {
    match lease.check() {
        Ok(_) => println!("still holds the lease, and releases it"),
        Err(error) => println!("checks its lease again: {error}"),
    }
    lease.release().await;
}

async fn wait_for(input: &mut Lines<BufReader<Stdin>>, word: &str) -> anyhow::Result<()> {
    while input.next_line().await?.context("standard input was closed")? != word {}
    Ok(())
}

/// Sends a request and returns the storage's reply: the balance, or the reason for a rejection.
async fn ask(storage: &mut BufReader<TcpStream>, request: &str) -> anyhow::Result<String> {
    storage.write_all(format!("{request}\n").as_bytes()).await?;
    let mut answer = String::new();
    storage.read_line(&mut answer).await?;
    Ok(answer.trim().strip_prefix("ok ").unwrap_or(answer.trim()).to_owned())
}
