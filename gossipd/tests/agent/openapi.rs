//! The OpenAPI document has exactly the routes of the agent.

use std::collections::{BTreeMap, BTreeSet};

use gossip_page::{FILES, STREAM};

use crate::agents::{Agent, body};

#[test]
fn the_document_has_each_path_and_method_that_the_agent_serves() {
    let agent = Agent::start("n1", None, &[]);
    // No route takes this method, so the answer lists those that it does take.
    let ask = |path: &str| {
        agent.send(format!("PATCH {path} HTTP/1.0\r\nHost: localhost\r\n\r\n").as_bytes())
    };
    let unknown = body(&ask("/nothing"));
    let (_, paths) = unknown["message"].as_str().and_then(|text| text.split_once("see ")).unwrap();
    let is_dashboard = |path: &str| path == STREAM || FILES.iter().any(|file| file.path == path);
    let mut served = BTreeMap::new();
    for path in paths.split(", ").filter(|path| !is_dashboard(&path[1..])) {
        let answer = ask(&path.replace(['{', '}'], "")).to_lowercase();
        let allowed = answer.lines().find_map(|line| line.strip_prefix("allow: ")).expect(path);
        let methods = allowed.split(',').filter(|method| *method != "head").map(str::to_owned);
        served.insert(path.to_owned(), methods.collect::<BTreeSet<_>>());
    }

    let mut documented = BTreeMap::new();
    for (path, item) in agent.get("/v1/openapi.json")["paths"].as_object().expect("an object") {
        let methods =
            item.as_object().expect("an object").keys().filter(|key| *key != "parameters");
        documented.insert(path.clone(), methods.cloned().collect::<BTreeSet<_>>());
    }
    assert_eq!(documented, served);
}
