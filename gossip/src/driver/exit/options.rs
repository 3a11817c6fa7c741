//! Which directories get an exit file.

use std::env;
use std::path::PathBuf;

/// The environment variable that names the [exit directory](crate::Builder::exit_dir) of a node
/// whose program names none.
pub const DIR_VARIABLE: &str = "GOSSIP_EXIT_DIR";

/// The options about exit notices.
#[derive(Debug, Clone, Default)]
pub(crate) struct ExitOptions {
    pub(crate) dir: Option<PathBuf>,
    pub(crate) release: bool,
}

impl ExitOptions {
    /// The directories that get an exit file.
    pub(crate) fn dirs(&self, data_dir: Option<&PathBuf>) -> Vec<PathBuf> {
        let from_env =
            || env::var_os(DIR_VARIABLE).filter(|dir| !dir.is_empty()).map(PathBuf::from);
        let mut dirs = Vec::from_iter(self.dir.clone().or_else(from_env));
        if self.release {
            dirs.extend(data_dir.cloned());
        }
        dirs.dedup();
        // Only on Linux can a file prove that its process has ended.
        if !cfg!(target_os = "linux") {
            dirs.clear();
        }
        dirs
    }
}
