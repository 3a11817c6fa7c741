//! Options as variables: `--lease-length` is `GOSSIP_LEASE_LENGTH`. And which value came from
//! where.

use std::env;
use std::path::{Path, absolute};
use std::time::Duration;

use clap::builder::BoolishValueParser;
use clap::parser::ValueSource;
use clap::{Arg, ArgAction, ArgMatches, Args as _, Command};
use gossip::Config;
use gossip::crypto::Keys;
use serde::{Deserialize, Serialize};

use crate::args::Run;
use crate::args::value::duration;
use crate::failure::Failure;

const PREFIX: &str = "GOSSIP_";

/// Set for the commands that hold leases, which may run `gossipd` themselves; and one that the
/// library reads.
const HELD: [&str; 4] =
    ["GOSSIP_LEASE", "GOSSIP_TOKEN", "GOSSIP_GENESIS", gossip::exit::DIR_VARIABLE];

/// All settings of a command, and where each comes from.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct Settings {
    pub(crate) settings: Vec<Setting>,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Setting {
    /// The option, without its dashes.
    pub(crate) name: String,
    /// As it was written. Null if there is none.
    pub(crate) value: Option<String>,
    /// `option`, `default`, the name of a variable, or `request` if it was changed while the agent
    /// runs. `cluster` for a lease length in force that is not the configured one.
    pub(crate) from: String,
    /// The value that was given, if the cluster's replaces it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) ignored: Option<String>,
}

/// The options of `run`, and `--socket`.
fn options() -> Vec<Arg> {
    let run = Run::augment_args(Command::new("run"));
    run.get_arguments().cloned().chain([Arg::new("socket").long("socket")]).collect()
}

fn variable(option: &str) -> String {
    format!("{PREFIX}{}", option.replace('-', "_").to_uppercase())
}

pub(crate) fn with_variable(arg: Arg) -> Arg {
    let Some(variable) = arg.get_long().map(variable) else { return arg };
    // An empty variable counts as unset: compose files pass on unset variables that way.
    if env::var_os(&variable).is_some_and(|value| value.is_empty()) {
        return arg;
    }
    match arg.get_action() {
        ArgAction::SetTrue => arg.value_parser(BoolishValueParser::new()).env(variable),
        // The help would show a key or a password that was put there by mistake.
        _ if ["keys", "store", "etcd_user"].contains(&arg.get_id().as_str()) => {
            arg.env(variable).hide_env_values(true)
        }
        _ => arg.env(variable),
    }
}

impl Settings {
    /// What the arguments and variables of a command say.
    pub(crate) fn read(matches: &ArgMatches) -> Self {
        let of = |arg: &Arg| {
            let (id, name) = (arg.get_id().as_str(), arg.get_long()?.to_owned());
            let source = matches.try_contains_id(id).ok().and_then(|_| matches.value_source(id));
            let from = match source {
                Some(ValueSource::CommandLine) => "option".to_owned(),
                Some(ValueSource::EnvVariable) => variable(&name),
                _ => "default".to_owned(),
            };
            let raw = matches.try_get_raw(id).ok().flatten();
            let value = raw.map(|raw| {
                let parts: Vec<_> = raw.map(|part| part.to_string_lossy()).collect();
                parts.join(",")
            });
            Some(Setting { name, value, from, ignored: None })
        };
        Self { settings: options().iter().filter_map(of).collect() }
    }

    /// The value of an option.
    pub(crate) fn value(&self, name: &str) -> Option<&str> {
        self.get(name)?.value.as_deref()
    }

    pub(crate) fn get(&self, name: &str) -> Option<&Setting> {
        self.settings.iter().find(|setting| setting.name == name)
    }

    /// Shows the lease length that is in force, if it is not the configured one.
    pub(crate) fn replace_lease_length(&mut self, in_force: Duration) {
        let Some(setting) = self.settings.iter_mut().find(|it| it.name == "lease-length") else {
            return;
        };
        if setting.value.as_deref().and_then(|text| duration(text).ok()) != Some(in_force) {
            let configured =
                setting.value.replace(humantime::format_duration(in_force).to_string());
            setting.ignored = configured.filter(|_| setting.from != "default");
            setting.from = "cluster".to_owned();
        }
    }

    /// The seeds, which may be separated by commas or blanks.
    pub(crate) fn seeds(&self) -> impl Iterator<Item = &str> {
        self.value("seeds").unwrap_or_default().split(',').flat_map(str::split_whitespace)
    }

    /// Records the seeds that a request has set.
    pub(crate) fn replace_seeds(&mut self, seeds: &[String]) {
        if let Some(setting) = self.settings.iter_mut().find(|setting| setting.name == "seeds") {
            setting.value = (!seeds.is_empty()).then(|| seeds.join(","));
            setting.from = "request".to_owned();
        }
    }

    /// Records a value that the system has chosen, such as a port.
    pub(crate) fn set(&mut self, name: &str, value: &impl ToString) {
        self.settings.iter_mut().filter(|setting| setting.name == name).for_each(|setting| {
            setting.value = Some(value.to_string());
        });
    }

    /// Fills in the settings that follow from others.
    pub(crate) fn complete(&mut self, config: &Config, socket: &Path) {
        let config = serde_json::to_value(config).unwrap_or_default();
        for setting in &mut self.settings {
            let is_key = |value: &str| Keys::may_occur_in(value) && !Path::new(value).exists();
            if setting.name == "keys" && setting.value.as_deref().is_some_and(is_key) {
                setting.value =
                    Some("(not shown: it looks like a key, not like a file)".to_owned());
                continue;
            }
            let has = |sign| setting.value.as_deref().is_some_and(|value| value.contains(sign));
            if (setting.name == "etcd-user" && has(':')) || (setting.name == "store" && has('@')) {
                setting.value = Some("(not shown: it may contain a password)".to_owned());
                continue;
            }
            // The client may have another working directory.
            if let (Some(path), "data" | "keys" | "socket") = (&setting.value, &*setting.name) {
                setting.value = absolute(path).ok().map(|path| path.display().to_string());
            }
        }
        for setting in self.settings.iter_mut().filter(|setting| setting.value.is_none()) {
            setting.value = match &*setting.name {
                "interval" => config["interval"].as_str().map(str::to_owned),
                "watch-interval" => config["watch_interval"].as_str().map(str::to_owned),
                "silence-max" => config["silence_max"].as_str().map(str::to_owned),
                "forget-after" => config["forget_after"].as_str().map(str::to_owned),
                "state-kept" => config["state_kept"].as_str().map(str::to_owned),
                "state-member-max" | "state-total-max" | "state-rate" => {
                    config[setting.name.replace('-', "_")].as_u64().map(|bytes| bytes.to_string())
                }
                "store-grace" => config["store_grace"].as_str().map(str::to_owned),
                "store-timeout" => config["store_timeout"].as_str().map(str::to_owned),
                "replace-voter-after" => config["replace_voter_after"].as_str().map(str::to_owned),
                "lease-length" => config["lease"].as_str().map(str::to_owned),
                "socket" => absolute(socket).ok().map(|path| path.display().to_string()),
                _ => None,
            };
        }
    }
}

/// Refuses variables that look like settings and are none, since a misspelt one would count for
/// nothing.
pub(crate) fn refuse_unknown() -> Result<(), Failure> {
    let known: Vec<String> = options().iter().filter_map(Arg::get_long).map(variable).collect();
    for (name, _) in env::vars_os() {
        let Some(name) = name.to_str().filter(|name| name.starts_with(PREFIX)) else { continue };
        if !known.iter().any(|known| known == name)
            && !HELD.contains(&name)
            && !is_of_kubernetes(name)
        {
            return Err(Failure::Arguments(unknown(name, &known)));
        }
    }
    Ok(())
}

fn unknown(name: &str, known: &[String]) -> String {
    let near = known.iter().map(|known| (strsim::damerau_levenshtein(known, name), known)).min();
    match near {
        Some((distance, near)) if distance <= name.len() / 3 => {
            format!("there is no variable {name}: did you mean {near}?")
        }
        _ => format!(
            "there is no variable {name}: `gossipd run --help` lists them, so correct or remove it"
        ),
    }
}

/// Kubernetes tells each pod the address of a service called `gossip…` in variables such as
/// `GOSSIP_PORT=tcp://10.0.0.7:7001`.
fn is_of_kubernetes(name: &str) -> bool {
    name.ends_with("_PORT") || name.contains("_PORT_") || name.contains("_SERVICE_")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_option_has_the_name_of_a_variable_that_kubernetes_sets() {
        let options: Vec<_> = options().iter().filter_map(Arg::get_long).map(variable).collect();
        assert!(options.contains(&"GOSSIP_LEASE_LENGTH".to_owned()));
        assert!(
            options.iter().all(|name| !is_of_kubernetes(name) && !HELD.contains(&&**name)),
            "{options:?}"
        );
        for set in [
            "GOSSIP_PORT",
            "GOSSIP_SERVICE_HOST",
            "GOSSIP_PORT_7001_UDP_ADDR",
            "GOSSIP_DB_SERVICE_PORT_UDP",
        ] {
            assert!(is_of_kubernetes(set), "{set}");
        }
    }

    #[test]
    fn a_misspelt_variable_is_answered_with_the_nearest() {
        let known = ["GOSSIP_CLUSTER", "GOSSIP_LEASE_LENGTH", "GOSSIP_SEEDS"].map(str::to_owned);
        assert!(
            unknown("GOSSIP_LEASE_LENGHT", &known).ends_with("did you mean GOSSIP_LEASE_LENGTH?")
        );
        assert!(unknown("GOSSIP_SEED", &known).ends_with("did you mean GOSSIP_SEEDS?"));
        assert!(unknown("GOSSIP_WEATHER_REPORT", &known).contains("--help"));
    }
}
