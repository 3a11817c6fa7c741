//! Each public item of `phi_detector`, used as programs may use it.

struct OwnAccrualDetector<This>(This);
impl<This> phi_detector::AccrualDetector for OwnAccrualDetector<This> {
    fn heartbeat(self: &mut Self, seq: u64, now: std::time::Duration) -> phi_detector::Arrival { loop {} }
    fn phi(self: &Self, now: std::time::Duration) -> f64 { loop {} }
    fn deadline(self: &Self, threshold: f64) -> std::time::Duration { loop {} }
}

fn probing_detector_new(config: phi_detector::Config, first_answer: std::time::Duration) -> std::result::Result<phi_detector::ProbingDetector, phi_detector::ConfigError> { <phi_detector::ProbingDetector>::new(config, first_answer) }
fn probing_detector_with_prior(config: phi_detector::Config, first_answer: std::time::Duration, heartbeats: &phi_detector::Learnt, answers: &phi_detector::LearntAnswers) -> std::result::Result<phi_detector::ProbingDetector, phi_detector::ConfigError> { <phi_detector::ProbingDetector>::with_prior(config, first_answer, heartbeats, answers) }
fn probing_detector_restore(config: phi_detector::Config, first_answer: std::time::Duration, heartbeats: &phi_detector::Learnt, answers: &phi_detector::LearntAnswers) -> std::result::Result<phi_detector::ProbingDetector, phi_detector::ConfigError> { <phi_detector::ProbingDetector>::restore(config, first_answer, heartbeats, answers) }
fn probing_detector_heartbeat(it: &mut phi_detector::ProbingDetector, seq: u64, now: std::time::Duration) -> phi_detector::Arrival { <phi_detector::ProbingDetector>::heartbeat(it, seq, now) }
fn probing_detector_heartbeat_sent(it: &mut phi_detector::ProbingDetector, seq: u64, sent: std::time::Duration, now: std::time::Duration) -> phi_detector::Arrival { <phi_detector::ProbingDetector>::heartbeat_sent(it, seq, sent, now) }
fn probing_detector_asked(it: &mut phi_detector::ProbingDetector, now: std::time::Duration) { <phi_detector::ProbingDetector>::asked(it, now) }
fn probing_detector_asked_on_suspicion(it: &mut phi_detector::ProbingDetector, now: std::time::Duration, level: f64) { <phi_detector::ProbingDetector>::asked_on_suspicion(it, now, level) }
fn probing_detector_answered(it: &mut phi_detector::ProbingDetector, now: std::time::Duration) { <phi_detector::ProbingDetector>::answered(it, now) }
fn probing_detector_phi(it: &phi_detector::ProbingDetector, now: std::time::Duration) -> f64 { <phi_detector::ProbingDetector>::phi(it, now) }
fn probing_detector_deadline(it: &phi_detector::ProbingDetector, threshold: f64) -> std::time::Duration { <phi_detector::ProbingDetector>::deadline(it, threshold) }
fn probing_detector_stalled(it: &mut phi_detector::ProbingDetector, length: std::time::Duration) { <phi_detector::ProbingDetector>::stalled(it, length) }
const fn probing_detector_calibration(it: &phi_detector::ProbingDetector) -> phi_detector::Calibration { <phi_detector::ProbingDetector>::calibration(it) }
const fn probing_detector_heartbeats<'it>(it: &'it phi_detector::ProbingDetector) -> &'it phi_detector::PhiDetector { <phi_detector::ProbingDetector>::heartbeats(it) }
fn probing_detector_learnt_answers(it: &phi_detector::ProbingDetector) -> phi_detector::LearntAnswers { <phi_detector::ProbingDetector>::learnt_answers(it) }
fn probing_detector_traits() where phi_detector::ProbingDetector: phi_detector::AccrualDetector + std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
