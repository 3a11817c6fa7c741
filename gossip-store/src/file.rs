//! Reads certificates, tokens and passwords. Callers read them again for each use, so that they can
//! be rotated.

use std::fs::File;
use std::io::Read as _;
use std::path::Path;

use crate::error::SetupError;

const LEN_MAX: u64 = 1 << 20;

/// The text of a file, without its final line break. `what` names its content in errors.
pub(crate) fn read(what: &str, path: &Path) -> Result<String, SetupError> {
    let fail = |problem: &dyn std::fmt::Display| {
        SetupError(format!("cannot read {what} from {}: {problem}", path.display()))
    };
    let mut text = String::new();
    let read = File::open(path).and_then(|file| file.take(LEN_MAX + 1).read_to_string(&mut text));
    if read.map_err(|error| fail(&error))? as u64 > LEN_MAX {
        return Err(fail(&"the file is larger than 1 MiB"));
    }
    text.truncate(text.trim_end_matches(['\r', '\n']).len());
    if text.is_empty() { Err(fail(&"the file is empty")) } else { Ok(text) }
}
