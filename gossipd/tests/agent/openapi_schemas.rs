//! The schemas of the OpenAPI document are complete enough for generated clients: those drop fields
//! that are not declared, and make a number without a format 32 bits wide.

use std::collections::BTreeSet;
use std::fs;
use std::io::{BufRead as _, BufReader, Write as _};
use std::os::unix::fs::PermissionsExt as _;
use std::sync::LazyLock;

use serde_json::{Value, json};

use crate::agents::{Agent, body, eventually, gossipd};

static DOCUMENT: LazyLock<Value> = LazyLock::new(|| {
    serde_json::from_str(include_str!("../../src/http/openapi.json")).expect("JSON")
});

fn has_type(schema: &Value, name: &str) -> bool {
    let types = &schema["type"];
    types == name || types.as_array().is_some_and(|types| types.contains(&name.into()))
}

/// Follows references, and takes the first alternative: the second is always null.
fn resolve(schema: &Value) -> &Value {
    if let Some(target) = schema["$ref"].as_str() {
        return resolve(DOCUMENT.pointer(&target[1..]).expect(target));
    }
    schema["anyOf"].get(0).map_or(schema, resolve)
}

/// Adds the places in `value` that `schema` does not declare, or declares with another type.
fn find_undeclared(schema: &Value, value: &Value, place: &str, found: &mut BTreeSet<String>) {
    let schema = resolve(schema);
    let fits = match value {
        // A schema without a type allows any value.
        _ if schema.is_object() && schema["type"].is_null() => true,
        Value::Null => schema.is_object(),
        Value::Bool(_) => has_type(schema, "boolean"),
        Value::String(_) => has_type(schema, "string"),
        Value::Number(_) => {
            has_type(schema, "number") || (has_type(schema, "integer") && value.is_i64())
        }
        Value::Array(items) => {
            for item in items {
                find_undeclared(&schema["items"], item, place, found);
            }
            has_type(schema, "array")
        }
        Value::Object(fields) => {
            for (name, field) in fields {
                let schema =
                    schema["properties"].get(name).unwrap_or(&schema["additionalProperties"]);
                find_undeclared(schema, field, &format!("{place} {name}"), found);
            }
            has_type(schema, "object")
        }
    };
    if !fits {
        found.insert(place.to_owned());
    }
}

/// The fields of a successful answer that the document does not declare for this operation.
pub(crate) fn undeclared(method: &str, path: &str, answer: &Value) -> BTreeSet<String> {
    let responses = &DOCUMENT["paths"][path][method]["responses"];
    let content = &resolve(responses.get("200").unwrap_or(&responses["202"]))["content"];
    let content = content.get("application/json").unwrap_or(&content["application/x-ndjson"]);
    let mut found = BTreeSet::new();
    find_undeclared(&content["schema"], answer, &format!("{method} {path}:"), &mut found);
    found
}

#[test]
fn every_number_has_a_format_of_64_bits() {
    let (mut unvisited, mut numbers) = (vec![&*DOCUMENT], 0);
    while let Some(value) = unvisited.pop() {
        for (name, format) in [("integer", "int64"), ("number", "double")] {
            if has_type(value, name) {
                assert_eq!(value["format"], format, "{value}");
                numbers += 1;
            }
        }
        unvisited.extend(value.as_array().into_iter().flatten());
        unvisited.extend(value.as_object().into_iter().flat_map(|fields| fields.values()));
    }
    assert!(numbers > 50, "{numbers}");
}

/// An agent omits some counters while they are 0, so their names come from the type.
#[test]
fn every_counter_is_declared() {
    let counters = format!("{:#?}", gossip::report::Counters::default());
    let names = counters.lines().filter_map(|line| line.trim().split_once(':'));
    let answer: Value = names.map(|(name, _)| (name, 1)).collect();
    assert_eq!(answer["sent"], 1);
    assert_eq!(undeclared("get", "/v1/counters", &answer), BTreeSet::new());
}

/// Most events are rare, so their fields come from the manual, which is tested against the types.
#[test]
fn every_field_of_every_event_is_declared() {
    let events = include_str!("../../../docs/reference/events.md");
    let (events, _) = events.split_once("## Answers to queries").expect("a heading");
    let blocks = events.split("\n\n");
    let rows = blocks.filter(|block| block.starts_with("| event |")).flat_map(str::lines);
    let cells = rows.filter_map(|row| row.split('|').nth(3));
    let mut fields: BTreeSet<_> =
        cells.flat_map(|cell| cell.split('`').skip(1).step_by(2)).collect();
    assert!(fields.contains("phi") && fields.contains("token"), "{fields:?}");
    let declared = &DOCUMENT["components"]["schemas"]["Event"]["properties"];
    fields.retain(|field| declared[field].is_null());
    assert_eq!(fields, BTreeSet::new());
}

#[test]
fn every_field_that_an_agent_returns_is_declared() {
    let dir = tempfile::tempdir().expect("a directory");
    let keys = dir.path().join("keys");
    fs::write(&keys, gossipd().args(["keys", "new"]).output().expect("it runs").stdout).unwrap();
    fs::set_permissions(&keys, fs::Permissions::from_mode(0o600)).unwrap();
    let options = ["--voters", "n1", "--lease-length", "30s", "--keys", keys.to_str().unwrap()];
    let agent = Agent::start("n1", None, &[&options[..], &["--meta", "role=db"]].concat());
    let [_stays, leaves] = ["n2", "n3"].map(|name| Agent::start(name, Some(&agent), &options));
    for agent in [&agent, &leaves] {
        agent.ask(&["wait", "quorum", "--timeout", "60s"]);
    }
    leaves.ask(&["leave"]);
    eventually("n3 has left", || agent.get("/v1/view")["left"] != json!([]));
    eventually("n2 has a clock", || !agent.get("/v1/members/n2")["clock"].is_null());

    let call = |method: &str, target: &str| {
        let request = format!("{} {target} HTTP/1.0\r\n", method.to_uppercase());
        let answer = agent.send(format!("{request}Host: localhost\r\n\r\n").as_bytes());
        assert!(answer.starts_with("HTTP/1.0 20"), "{request}{answer}");
        answer
    };
    let mut found = BTreeSet::new();
    for (path, target) in [("/v1/state/{key}", "/v1/state/load"), ("/v1/ready", "/v1/ready")] {
        found.extend(undeclared("put", path, &body(&call("put", target))));
    }
    let mut holder = agent.connect();
    holder.write_all(b"POST /v1/leases/n1 HTTP/1.0\r\nHost: localhost\r\n\r\n").unwrap();
    let grant = BufReader::new(&holder).lines().map(Result::unwrap).find(|it| it.starts_with('{'));
    let grant = serde_json::from_str(&grant.expect("a grant")).expect("JSON");
    found.extend(undeclared("post", "/v1/leases/{name}", &grant));

    // The tests with etcd check the store. The other two answers have no schema.
    let skipped = ["/v1/store", "/v1/openapi.json", "/v1/members/{name}/state/{key}"];
    for (path, item) in DOCUMENT["paths"].as_object().expect("an object") {
        if item["get"].is_null() || !path.starts_with("/v1/") || skipped.contains(&&**path) {
            continue;
        }
        let targets = match &**path {
            "/v1/events" => vec![format!("{path}?past&opinions")],
            "/v1/placement" => vec![format!("{path}?key=a")],
            "/v1/members/{name}" => ["n1", "n2", "n3"].map(|it| path.replace("{name}", it)).into(),
            _ => vec![path.replace("{name}", "n1")],
        };
        for target in targets {
            let answer = call("get", &target);
            let (_, lines) = answer.split_once("\r\n\r\n").expect("a body");
            for line in serde_json::Deserializer::from_str(lines).into_iter() {
                found.extend(undeclared("get", path, &line.expect("JSON")));
            }
        }
    }
    assert_eq!(found, BTreeSet::new());
}

#[test]
fn the_metadata_filter_works_as_generated_clients_send_it() {
    let meta = &DOCUMENT["components"]["parameters"]["meta"];
    assert!(has_type(&meta["schema"], "array") && meta["explode"] == true, "{meta}");
    let agent = Agent::start("n1", None, &["--meta", "role=db", "--meta", "query=a=b"]);
    for route in ["/v1/members?", "/v1/pool?", "/v1/placement?key=a&"] {
        let count =
            |filter| agent.get(&format!("{route}{filter}"))["members"].as_array().map(Vec::len);
        assert_eq!(count("meta=role%3Ddb&meta=query%3Da%3Db"), Some(1), "{route}");
        assert_eq!(count("meta=role%3Ddb&meta.query=other"), Some(0), "{route}");
        assert_eq!(count("meta=role%3Dweb"), Some(0), "{route}");
        assert_eq!(agent.status("GET", &format!("{route}meta=role")), (400, "invalid".to_owned()));
    }
}
