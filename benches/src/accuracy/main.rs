//! Compares the accuracy of failure detectors; see `benches::accuracy`.

fn main() -> std::process::ExitCode {
    benches::accuracy::main_with(&[])
}
