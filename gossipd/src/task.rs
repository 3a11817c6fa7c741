//! Starts the agent's tasks.

use std::pin::Pin;

/// Runs a future in the background. tokio compiles its task code again for each type of future, so
/// all are boxed into one type.
pub(crate) fn spawn(future: impl Future<Output = ()> + Send + 'static) {
    let future: Pin<Box<dyn Future<Output = ()> + Send>> = Box::pin(future);
    tokio::spawn(future);
}
