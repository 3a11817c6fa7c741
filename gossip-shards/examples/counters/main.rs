//! Counters in shards, on real processes. Clients send increments to any server, which forwards
//! them to the shard's owner. Meanwhile one server is killed, one is paused and one drains. At the
//! end, no increment may be lost or doubled.
//!
//!     cargo run -p gossip-shards --example counters
//!
//! `server.rs` has all that uses the crate, and `storage.rs` the fencing tokens. This file starts
//! the processes, and is the clients. The pause needs Unix.

mod server;
mod storage;

use std::io::{BufRead as _, BufReader, Write as _};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::process::Command;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};
use std::{env, thread};

use anyhow::{Result, ensure};
use fleet::Fleet;

use self::storage::Storage;

const SHARDS: usize = 64;
const SERVERS: usize = 5;
/// Each client increments a counter of its own, so it knows what that must be.
const CLIENTS: usize = 24;
/// For how long a client waits for an answer, and a server for another.
const TIMEOUT: Duration = Duration::from_millis(500);
/// For how long the example waits for the shards to be where they should.
const PATIENCE: Duration = Duration::from_mins(1);

fn main() -> Result<()> {
    let arguments: Vec<String> = env::args().skip(1).collect();
    if let [name, rest @ ..] = &arguments[..] {
        return server::run(name, rest);
    }
    fleet::interrupt::listen()?;
    let (storage, disks) = (Storage::start()?, tempfile::tempdir()?);
    let gossip = fleet::free_addrs(SERVERS)?;
    let service: Vec<SocketAddr> = (0..SERVERS)
        .map(|_| TcpListener::bind("127.0.0.1:0")?.local_addr())
        .collect::<Result<_, _>>()?;
    let mut servers = Fleet::new(SERVERS);
    for place in 0..SERVERS {
        let (mut command, name) = (Command::new(env::current_exe()?), format!("n{}", place + 1));
        let addrs = [gossip[place], gossip[0], service[place], storage.addr()];
        command.arg(&name).arg(disks.path().join(&name)).args(addrs.map(|addr| addr.to_string()));
        servers.start(place, command)?;
    }

    let is_over = AtomicBool::new(false);
    let sent = thread::scope(|scope| {
        let (service, is_over) = (&service, &is_over);
        let clients: Vec<_> = (0..CLIENTS)
            .map(|client| scope.spawn(move || increment(client, service, is_over)))
            .collect();
        let played = play(&mut servers, &storage);
        is_over.store(true, Ordering::Relaxed);
        played?;
        clients
            .into_iter()
            .map(|it| it.join().unwrap_or_else(|_| Err(anyhow::anyhow!("a client has panicked"))))
            .collect::<Result<Vec<u64>>>()
    })?;

    for (client, &sent) in sent.iter().enumerate() {
        let stored = storage.value(&key(client));
        ensure!(stored == sent, "{} is {stored} after {sent} increments", key(client));
    }
    println!("{} increments, none lost and none doubled", sent.iter().sum::<u64>());
    Ok(())
}

fn play(servers: &mut Fleet, storage: &Storage) -> Result<()> {
    settle(storage, "five servers start", &["n1", "n2", "n3", "n4", "n5"])?;
    servers.kill(4)?;
    settle(storage, "n5 is killed", &["n1", "n2", "n3", "n4"])?;
    servers.pause(3)?;
    settle(storage, "n4 is paused", &["n1", "n2", "n3"])?;
    servers.resume(3)?;
    settle(storage, "n4 resumes", &["n1", "n2", "n3", "n4"])?;
    servers.tell(2, "drain");
    settle(storage, "n3 drains", &["n1", "n2", "n4"])
}

/// Waits until these servers own all shards, and lets the clients work for a moment.
fn settle(storage: &Storage, event: &str, names: &[&str]) -> Result<()> {
    let began = Instant::now();
    loop {
        let shares = storage.shares();
        if shares.keys().eq(names) && shares.values().sum::<usize>() == SHARDS {
            break;
        }
        ensure!(began.elapsed() < PATIENCE, "{event}, but the shards stay at {shares:?}");
        fleet::interrupt::check()?;
        thread::sleep(Duration::from_millis(5));
    }
    let took = began.elapsed().as_secs_f64();
    thread::sleep(TIMEOUT);
    println!("{event:<19} {took:.2} s  {:?}", storage.shares());
    Ok(())
}

/// Sends numbered increments, each until some server confirms it. Returns how many.
fn increment(client: usize, servers: &[SocketAddr], is_over: &AtomicBool) -> Result<u64> {
    let (mut number, mut servers) = (0, servers.iter().cycle().skip(client));
    while !is_over.load(Ordering::Relaxed) {
        number += 1;
        let (began, request) = (Instant::now(), format!("add {} {number}\n", key(client)));
        while !servers
            .next()
            .is_some_and(|&server| call(server, &request).is_ok_and(|it| it == "ok\n"))
        {
            ensure!(began.elapsed() < PATIENCE, "no server takes {request}");
            fleet::interrupt::check()?;
            thread::sleep(Duration::from_millis(20));
        }
        thread::sleep(Duration::from_millis(20));
    }
    Ok(number)
}

fn call(server: SocketAddr, request: &str) -> std::io::Result<String> {
    let (mut stream, mut answer) = (TcpStream::connect_timeout(&server, TIMEOUT)?, String::new());
    stream.set_read_timeout(Some(TIMEOUT))?;
    stream.write_all(request.as_bytes())?;
    BufReader::new(stream).read_line(&mut answer)?;
    Ok(answer)
}

fn key(client: usize) -> String {
    format!("counter/{client}")
}
