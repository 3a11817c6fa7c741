//! What tests and programs return.

/// The result of a test or a program, in which `?` takes any error.
pub type Outcome = Result<(), Box<dyn std::error::Error + Send + Sync>>;
