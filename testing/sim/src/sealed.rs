//! Encrypted links between the hosts.

use gossip::crypto::Keys;

use super::fault::Scenario;
pub use super::recorder::Recorder;
use super::run::config;
use super::world::World;

const KEY: &[u8] = b"key AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=";

impl World {
    /// Gives all nodes a key. To be called before any of them starts.
    pub fn seal(&mut self, scenario: &Scenario, recorder: Option<Recorder>) {
        self.config = config(scenario).sealed(true).build().expect("a valid configuration");
        self.keys = Some(Keys::parse(KEY, self.config.cluster()).expect("a key"));
        self.recorder = recorder;
    }
}
