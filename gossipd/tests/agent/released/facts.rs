//! Reduces an answer to what a program can rely on: which fields exist, their types, and values
//! that are single words.

use std::collections::BTreeSet;

use serde_json::Value;

/// Lines such as `.members[n1].addr exists`, `.members[n1].addr is string` and
/// `.members[n1].verdict = "alive"`.
pub(super) type Facts = BTreeSet<String>;

/// Fields that tell the elements of a list apart.
const KEYS: [&str; 5] = ["event", "name", "node", "lease", "target"];
/// Fields whose value changes with every release.
const VERSIONS: [&str; 2] = ["release", "version"];

/// Events that the session causes however fast the machine is. Others, such as `paused`, may not
/// occur.
const CERTAIN_EVENTS: [&str; 13] = [
    "started",
    "ready",
    "joined",
    "trusted",
    "suspected",
    "left",
    "metadata_changed",
    "standing",
    "verdict",
    "view",
    "lease",
    "lagged",
    "stopped",
];

/// The facts in JSON lines, server-sent events or Prometheus metrics. Text for people has none.
pub(super) fn of_output(output: &str, facts: &mut Facts) {
    for line in output.lines() {
        if let Ok(value) =
            serde_json::from_str::<Value>(line.strip_prefix("data: ").unwrap_or(line))
        {
            let event = value["event"].as_str().map(|event| format!("[{event}]"));
            of_value(&event.unwrap_or_default(), &value, facts);
        } else if let Some((name, kind)) =
            line.strip_prefix("# TYPE ").and_then(|rest| rest.split_once(' '))
        {
            facts.insert(format!("{name} is {kind}"));
        } else if let Some((name, rest)) =
            line.split_once('{').filter(|_| line.starts_with("gossip_"))
        {
            let labels = rest.rsplit_once('}').map_or(rest, |(labels, _)| labels);
            for (label, value) in labels.split(',').filter_map(|label| label.split_once('=')) {
                of_value(&format!("{name}.{label}"), &value.trim_matches('"').into(), facts);
            }
        }
    }
}

fn of_value(path: &str, value: &Value, facts: &mut Facts) {
    if let (Some(event), Some(fields)) = (value["event"].as_str(), value.as_object())
        && fields.contains_key("time")
        && fields.contains_key("id")
    {
        // The values in past events depend on timing.
        let names = fields.keys().filter(|_| CERTAIN_EVENTS.contains(&event));
        return facts.extend(names.map(|name| format!("{path}.{name} exists")));
    }
    facts.insert(format!("{path} exists"));
    let kind = match value {
        Value::Null => return,
        Value::Bool(_) => "boolean",
        Value::Number(_) => "number",
        Value::String(_) => "string",
        Value::Array(elements) => {
            for element in elements {
                let key = KEYS.iter().find_map(|key| element[key].as_str());
                of_value(&format!("{path}[{}]", key.unwrap_or_default()), element, facts);
            }
            "array"
        }
        Value::Object(fields) => {
            fields
                .iter()
                .for_each(|(name, field)| of_value(&format!("{path}.{name}"), field, facts));
            "object"
        }
    };
    facts.insert(format!("{path} is {kind}"));
    let is_word = value.as_str().is_some_and(|text| !text.contains(' '));
    if value.is_boolean() || is_word && !VERSIONS.iter().any(|field| path.ends_with(field)) {
        facts.insert(format!("{path} = {value}"));
    }
}

/// Leaves out the facts that follow from others.
pub(super) fn strongest(facts: &Facts) -> impl Iterator<Item = &String> {
    let any = |prefix: String| facts.iter().any(|fact| fact.starts_with(&prefix));
    facts.iter().filter(move |fact| match fact.split_once(' ') {
        Some(("", _)) => false,
        Some((path, "exists")) => !any(format!("{path} is ")),
        Some((path, "is string" | "is boolean")) => !any(format!("{path} = ")),
        Some((path, "is object")) => !any(format!("{path}.")),
        Some((path, "is array")) => !any(format!("{path}[")),
        _ => true,
    })
}
