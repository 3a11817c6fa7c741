//! The OpenAPI document has exactly the routes of the agent, and the manual has those of the
//! document.

use std::collections::{BTreeMap, BTreeSet};

use gossip_page::{FILES, STREAM};
use serde_json::Value;

use crate::agents::{Agent, body};

const ROUTES: &str = include_str!("../../../docs/reference/http.md");
const LEASES: &str = include_str!("../../../docs/reference/lease-commands.md");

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

/// The code spans of a text.
fn code(text: &str) -> impl Iterator<Item = &str> {
    text.split('`').skip(1).step_by(2)
}

/// The cells of each row of the table that begins with `header`.
fn rows<'a>(page: &'a str, header: &str) -> impl Iterator<Item = Vec<&'a str>> {
    let table = page.split("\n\n").find(|block| block.starts_with(header)).expect(header);
    table.lines().skip(2).map(|row| row.split(" | ").collect())
}

/// The name in `ttl=15m` or `meta.role=db`.
fn parameter_name(parameter: &str) -> &str {
    parameter.split(['=', '.']).next().unwrap()
}

/// Each route of the manual's tables, such as `GET /v1/state/{key}`, with its query parameters.
fn routes_of_the_manual() -> BTreeMap<String, BTreeSet<&'static str>> {
    let mut routes = BTreeMap::<_, BTreeSet<_>>::new();
    for row in rows(ROUTES, "| route |").chain(rows(LEASES, "| request |")) {
        // In "`PUT`, `DELETE /a`, `/b`", both paths take both methods.
        let (mut methods, mut follows_path) = (Vec::new(), false);
        for word in
            code(row[0]).filter(|span| !span.starts_with('{')).flat_map(str::split_whitespace)
        {
            if word.starts_with('/') {
                let (path, query) = word.split_once('?').unwrap_or((word, ""));
                let path = path.replace("NAME", "{name}").replace("KEY", "{key}");
                for method in &methods {
                    let parameters = query.split_terminator('&').map(parameter_name);
                    routes.entry(format!("{method} {path}")).or_default().extend(parameters);
                }
            } else if follows_path {
                methods = vec![word];
            } else {
                methods.push(word);
            }
            follows_path = word.starts_with('/');
        }
    }
    for row in rows(LEASES, "| parameter |") {
        for method in code(row[1]) {
            let route = routes.get_mut(&format!("{method} /v1/leases/{{name}}")).expect(method);
            route.extend(code(row[0]).map(parameter_name));
        }
    }
    routes
}

#[test]
fn the_manual_has_exactly_the_routes_and_parameters_of_the_document() {
    let document: Value =
        serde_json::from_str(include_str!("../../src/http/openapi.json")).unwrap();
    let mut defined = BTreeMap::new();
    for (path, item) in document["paths"].as_object().unwrap() {
        for (method, operation) in
            item.as_object().unwrap().iter().filter(|(key, _)| *key != "parameters")
        {
            let parameters = operation["parameters"].as_array().into_iter().flatten();
            let parameters = parameters.map(|parameter| {
                let target = parameter["$ref"].as_str();
                target.map_or(parameter, |target| document.pointer(&target[1..]).unwrap())
            });
            let names: BTreeSet<_> = parameters
                .filter(|parameter| parameter["in"] != "path")
                .map(|parameter| parameter["name"].as_str().unwrap())
                .collect();
            defined.insert(format!("{} {path}", method.to_uppercase()), names);
        }
    }
    let documented = routes_of_the_manual();
    assert_eq!(Vec::from_iter(documented.keys()), Vec::from_iter(defined.keys()));

    // Headers, and parameters that several routes share, are explained below the tables.
    let spans = [ROUTES, LEASES].into_iter().flat_map(code);
    let mentioned: BTreeSet<_> =
        spans.flat_map(|span| span.split(['?', '&', '=', ':', '.'])).collect();
    for (route, parameters) in &defined {
        assert!(documented[route].is_subset(parameters), "{route} takes only {parameters:?}");
        assert!(
            parameters.is_subset(&mentioned),
            "the manual lacks some of {route} {parameters:?}"
        );
    }
}
