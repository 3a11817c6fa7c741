//! Tells lost requests from slow ones.
//!
//! A request that has timed out may be either. If all of them are learnt as slow, and more are lost
//! than the threshold allows, the timeout grows to the longest one, although waiting does not help.
//! Only requests that had the longest timeout show the difference, so they are counted here.

/// The link is lossy once more requests than the first number were lost recently, and until fewer
/// than the second were.
const LOSSY_FROM: f32 = 1.5;
const LOSSY_UNTIL: f32 = 0.5;

/// Losses must be at least about this share of the timeouts that the threshold allows.
const SHARE_MIN: f64 = 0.25;

#[derive(Debug, Clone)]
pub(super) struct Losses {
    /// Recent requests that had the longest timeout, and got no response.
    lost: f32,
    /// Recent requests that had the longest timeout, and needed more than the learnt one.
    late: f32,
    /// The factor by which both counts fade with each request that had the longest timeout.
    fading: f32,
    is_lossy: bool,
    /// Adds up the share of slow requests over the timeouts, until it amounts to a whole request.
    slow_credit: f32,
}

impl Losses {
    pub(super) fn new(threshold: f64) -> Self {
        let fading = (1.0 - SHARE_MIN * libm::exp10(-threshold)) as f32;
        Self { lost: 0.0, late: 0.0, fading, is_lossy: false, slow_credit: 0.0 }
    }

    pub(super) const fn is_lossy(&self) -> bool {
        self.is_lossy
    }

    /// Records a request that had the longest timeout, and got no response.
    pub(super) fn record_loss(&mut self) {
        self.lost += 1.0;
        self.is_lossy |= self.lost > LOSSY_FROM;
        self.fade();
    }

    /// Records a request that had the longest timeout, and got a response.
    pub(super) fn record_response(&mut self, was_late: bool) {
        self.late += f32::from(was_late);
        self.fade();
    }

    fn fade(&mut self) {
        // Arithmetic on numbers that have almost faded away would be slow.
        let faded = |count: f32| if count < 1e-3 { 0.0 } else { count * self.fading };
        (self.lost, self.late) = (faded(self.lost), faded(self.late));
        self.is_lossy &= self.lost >= LOSSY_UNTIL;
    }

    /// Whether to learn the next timeout as a slow response. On a lossy link, that is true for the
    /// share of the timeouts that waiting would have avoided.
    pub(super) fn draw_slow(&mut self) -> bool {
        if !self.is_lossy {
            return true;
        }
        self.slow_credit += (self.late + 1.0) / (self.late + self.lost + 1.0);
        let is_slow = self.slow_credit >= 1.0;
        self.slow_credit -= f32::from(is_slow);
        is_slow
    }
}
