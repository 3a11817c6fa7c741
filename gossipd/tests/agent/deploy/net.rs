//! Where the pods are: on loopback, which needs no privileges, or in network namespaces of their
//! own, where names are resolved as in a real cluster.

use std::collections::BTreeMap;
use std::fs;
use std::net::{IpAddr, Ipv4Addr};
use std::path::PathBuf;
use std::process::Command;

use fleet::netns::{Bridge, ip, set_address};

#[derive(Debug)]
pub(crate) struct Net {
    /// What the names of the namespaces begin with, if there are any.
    prefix: Option<String>,
    /// How many addresses have been given out.
    last: u8,
    /// The addresses behind each name.
    names: BTreeMap<String, Vec<IpAddr>>,
}

fn add_namespace(name: &str) {
    ip(None, &format!("netns add {name}\n")).unwrap();
}

impl Net {
    /// Addresses of loopback that no other test has.
    pub(crate) fn loopback() -> Self {
        Self { prefix: None, last: 0, names: BTreeMap::new() }
    }

    /// Network namespaces around a bridge. Needs root.
    pub(crate) fn namespaces() -> Self {
        let prefix = format!("gossipd{}", std::process::id());
        let switch = format!("{prefix}-sw");
        add_namespace(&switch);
        Bridge { namespace: Some(&switch) }.create().unwrap();
        Self { prefix: Some(prefix), last: 0, names: BTreeMap::new() }
    }

    /// Gives a pod an unused address, and makes these names resolve to it. Its old one is gone.
    pub(crate) fn place(&mut self, pod: &str, old: Option<IpAddr>, names: &[String]) -> IpAddr {
        self.last += 1;
        let addr = IpAddr::from(match self.prefix {
            Some(_) => Ipv4Addr::new(10, 77, 1, self.last),
            None => servers::loopback(),
        });
        for name in names {
            let addrs = self.names.entry(name.clone()).or_default();
            addrs.retain(|addr| Some(*addr) != old);
            addrs.push(addr);
        }
        if let Some(prefix) = &self.prefix {
            let (space, switch, port) =
                (format!("{prefix}-{pod}"), format!("{prefix}-sw"), format!("h{}", self.last));
            if old.is_none() {
                add_namespace(&space);
                Bridge { namespace: Some(&switch) }.connect(&space, &port).unwrap();
            }
            set_address(&space, addr).unwrap();
            self.publish_names();
        }
        addr
    }

    /// `ip netns exec` puts these files in the place of /etc/hosts. They are written in place, so
    /// that running programs see them.
    fn publish_names(&self) {
        let line = |(name, addrs): (&String, &Vec<IpAddr>)| -> String {
            addrs.iter().map(|addr| format!("{addr} {name}\n")).collect()
        };
        let hosts: String = self.names.iter().map(line).collect();
        for space in self.spaces() {
            let dir = PathBuf::from("/etc/netns").join(space);
            fs::create_dir_all(&dir).unwrap();
            fs::write(dir.join("hosts"), &hosts).unwrap();
        }
    }

    fn spaces(&self) -> Vec<String> {
        let Some(prefix) = &self.prefix else { return Vec::new() };
        let listed = Command::new("ip").args(["netns", "list"]).output().unwrap().stdout;
        let names = String::from_utf8(listed).unwrap();
        names
            .lines()
            .filter_map(|line| line.split(' ').next())
            .filter(|name| name.starts_with(prefix))
            .map(str::to_owned)
            .collect()
    }

    /// A program that runs where the pod is.
    pub(crate) fn command(&self, pod: &str, program: &str) -> Command {
        let Some(prefix) = &self.prefix else { return Command::new(program) };
        let mut command = Command::new("ip");
        command.args(["netns", "exec", &format!("{prefix}-{pod}"), program]);
        command
    }

    /// A list of seeds as a program there can resolve it: without namespaces, there are no names.
    pub(crate) fn resolvable(&self, seeds: &str) -> String {
        if self.prefix.is_some() {
            return seeds.to_owned();
        }
        let resolve = |seed: &str| -> Vec<String> {
            let (name, port) = seed.rsplit_once(':').unwrap();
            let addrs = self.names.get(name).unwrap_or_else(|| panic!("no pod is called {name}"));
            addrs.iter().map(|addr| format!("{addr}:{port}")).collect()
        };
        seeds.split(',').flat_map(resolve).collect::<Vec<_>>().join(",")
    }
}

impl Drop for Net {
    fn drop(&mut self) {
        for space in self.spaces() {
            _ = fs::remove_dir_all(PathBuf::from("/etc/netns").join(&space));
            _ = Command::new("ip").args(["netns", "del", &space]).status();
        }
    }
}
