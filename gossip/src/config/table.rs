//! The macro that turns the table in `settings.rs` into the configuration, its builder and its file
//! form.

/// Generates, for each row, a field of `Config`, a method of `ConfigBuilder` with the row's
/// documentation, and a key of the file.
///
/// ```text
/// name: Type [as FileType] = default [, check function(arguments)] [, key "earlier name"];
/// ```
///
/// `build` evaluates the rows in order, so a default or an argument can name an earlier setting. It
/// calls a check as `function("name", value, arguments)`. `voters` and `abandon_history` are not
/// rows, because their types differ between the builder and the configuration.
///
/// A setting that had another name in a release keeps that as its `key`: a `Config` is written with
/// it, and files may use it.
macro_rules! settings {
    (@file $type:ty) => { $type };
    (@file $type:ty, $file:ty) => { $file };
    ($(
        $(#[$doc:meta])*
        $name:ident: $type:ty $(as $file:ty)? = $default:expr
        $(, check $check:ident($($argument:expr),*))? $(, key $key:literal)?;
    )*) => {
        /// The settings of a node, fixed before it starts. Make one with [`Config::builder`].
        ///
        /// Settings marked *(same on all)* must be equal on all nodes of a cluster. If
        /// [`full_mesh_max`] or [`rings`] differ, the nodes disagree about which node observes
        /// which: the cluster still works, but at a higher cost.
        ///
        /// [`full_mesh_max`]: ConfigBuilder::full_mesh_max
        /// [`rings`]: ConfigBuilder::rings
        #[derive(Debug, Clone, PartialEq)]
        pub struct Config {
            pub(crate) cluster: Cluster,
            $(pub(crate) $name: $type,)*
            pub(crate) voters: Vec<NodeId>,
            /// The id of a cluster whose state this node discards.
            pub(crate) abandoned: Option<ClusterId>,
        }

        /// Collects the settings for a [`Config`].
        #[derive(Debug, Clone)]
        #[must_use]
        pub struct ConfigBuilder {
            cluster: String,
            $(pub(super) $name: Option<$type>,)*
            pub(super) default_lease: Option<Duration>,
            pub(super) voters: Vec<String>,
            pub(super) abandon_history: Option<ClusterId>,
        }

        impl ConfigBuilder {
            pub(super) fn new(cluster: String) -> Self {
                Self {
                    cluster,
                    $($name: None,)*
                    default_lease: None,
                    voters: Vec::new(),
                    abandon_history: None,
                }
            }

            $(
                $(#[$doc])*
                pub fn $name(mut self, $name: $type) -> Self {
                    self.$name = Some($name);
                    self
                }
            )*

            /// Adds the settings of `earlier` that this one does not have.
            pub(crate) fn on_top_of(self, earlier: Self) -> Self {
                Self {
                    cluster: self.cluster,
                    $($name: self.$name.or(earlier.$name),)*
                    default_lease: self.default_lease.or(earlier.default_lease),
                    voters: if self.voters.is_empty() { earlier.voters } else { self.voters },
                    abandon_history: self.abandon_history.or(earlier.abandon_history),
                }
            }

            pub(crate) fn cluster(&self) -> &str {
                &self.cluster
            }

            /// Fills in the defaults, and checks each setting.
            pub(super) fn resolve(self) -> Result<Config, ConfigError> {
                $(
                    let $name: $type = self.$name.unwrap_or($default);
                    $(let $name = $check(stringify!($name), $name, $($argument),*)?;)?
                )*
                let voters = initial_voters(&self.voters)?;
                let cluster = Cluster::new(&self.cluster)?;
                Ok(Config { cluster, $($name,)* voters, abandoned: self.abandon_history })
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
                #[serde(
                    default,
                    deserialize_with = "present" $(, alias = $key, rename(serialize = $key))?
                )]
                $name: Option<settings!(@file $type $(, $file)?)>,
            )*
            #[serde(default, alias = "founders", rename(serialize = "founders"))]
            voters: Vec<String>,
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
                    voters: config.voters.iter().map(ToString::to_string).collect(),
                    abandon_history: config.abandoned.map(ClusterIdText),
                }
            }

            /// Applies `profile` first, so that the other keys override it.
            pub(super) fn builder(
                self, profile: fn(ConfigBuilder) -> ConfigBuilder
            ) -> ConfigBuilder {
                let base = profile(ConfigBuilder::new(self.cluster));
                ConfigBuilder {
                    cluster: base.cluster,
                    $($name: self.$name.map(Into::into).or(base.$name),)*
                    default_lease: base.default_lease,
                    voters: self.voters,
                    abandon_history: self.abandon_history.map(|id| id.0),
                }
            }
        }
    };
}

pub(super) use settings;
