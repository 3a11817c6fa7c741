//! The macro that turns the table in `settings.rs` into the configuration, its builder and its file form.

/// Generates, for each row, a field of `Config`, a method of `ConfigBuilder` with the row's documentation, and a key of the file.
///
/// ```text
/// name: Type [as FileType] = default [, check function(arguments)] [, alias "other key"];
/// ```
///
/// `build` evaluates the rows in order, so a default or an argument can name an earlier setting. It calls a check as
/// `function("name", value, arguments)`. `founders` and `abandon_history` are not rows, because their types differ between the
/// builder and the configuration.
macro_rules! settings {
    (@file $type:ty) => { $type };
    (@file $type:ty, $file:ty) => { $file };
    ($(
        $(#[$doc:meta])*
        $name:ident: $type:ty $(as $file:ty)? = $default:expr
        $(, check $check:ident($($argument:expr),*))? $(, alias $alias:literal)?;
    )*) => {
        /// The settings of a node, fixed before it starts. Make one with [`Config::builder`].
        ///
        /// Settings marked *(same on all)* must be equal on all nodes of a cluster. If [`full_mesh_max`] or [`rings`] differ, the
        /// nodes disagree about which node observes which: the cluster still works, but at a higher cost.
        ///
        /// [`full_mesh_max`]: ConfigBuilder::full_mesh_max
        /// [`rings`]: ConfigBuilder::rings
        #[derive(Debug, Clone, PartialEq)]
        pub struct Config {
            pub(crate) cluster: Cluster,
            $(pub(crate) $name: $type,)*
            pub(crate) founders: Vec<NodeId>,
            /// The id of a cluster whose state this node discards.
            pub(crate) abandoned: Option<GenesisId>,
        }

        /// Collects the settings for a [`Config`].
        #[derive(Debug, Clone)]
        #[must_use]
        pub struct ConfigBuilder {
            cluster: String,
            $(pub(super) $name: Option<$type>,)*
            pub(super) founders: Vec<String>,
            pub(super) abandon_history: Option<GenesisId>,
        }

        impl ConfigBuilder {
            pub(super) fn new(cluster: String) -> Self {
                Self { cluster, $($name: None,)* founders: Vec::new(), abandon_history: None }
            }

            $(
                $(#[$doc])*
                pub fn $name(mut self, $name: $type) -> Self {
                    self.$name = Some($name);
                    self
                }
            )*

            /// Fills in the defaults, and checks each setting.
            pub(super) fn resolve(self) -> Result<Config, ConfigError> {
                $(
                    let $name: $type = self.$name.unwrap_or($default);
                    $(let $name = $check(stringify!($name), $name, $($argument),*)?;)?
                )*
                let (founders, cluster) = (initial_voters(&self.founders)?, Cluster::new(&self.cluster)?);
                Ok(Config { cluster, $($name,)* founders, abandoned: self.abandon_history })
            }
        }

        /// The keys of a configuration file. A missing key has its default.
        #[derive(Deserialize, Serialize)]
        #[serde(deny_unknown_fields)]
        pub(super) struct Settings {
            cluster: String,
            #[serde(default, skip_serializing)]
            pub(super) economy: bool,
            #[serde(default, skip_serializing)]
            pub(super) fast: bool,
            $(
                #[serde(default, deserialize_with = "present" $(, alias = $alias)?)]
                $name: Option<settings!(@file $type $(, $file)?)>,
            )*
            #[serde(default, alias = "voters")]
            founders: Vec<String>,
            #[serde(default, deserialize_with = "present", skip_serializing_if = "Option::is_none")]
            abandon_history: Option<ClusterIdText>,
        }

        impl Settings {
            pub(super) fn of(config: &Config) -> Self {
                Self {
                    cluster: config.cluster.name.as_str().to_owned(),
                    economy: false,
                    fast: false,
                    $($name: Some(config.$name.into()),)*
                    founders: config.founders.iter().map(ToString::to_string).collect(),
                    abandon_history: config.abandoned.map(ClusterIdText),
                }
            }

            /// Applies `profile` first, so that the other keys override it.
            pub(super) fn builder(self, profile: fn(ConfigBuilder) -> ConfigBuilder) -> ConfigBuilder {
                let base = profile(ConfigBuilder::new(self.cluster));
                ConfigBuilder {
                    cluster: base.cluster,
                    $($name: self.$name.map(Into::into).or(base.$name),)*
                    founders: self.founders,
                    abandon_history: self.abandon_history.map(|id| id.0),
                }
            }
        }
    };
}

pub(super) use settings;
