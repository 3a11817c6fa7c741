//! Lets a child process exit together with its parent.

/// Makes the system kill this process when its parent dies, even while this process is paused. Only
/// Linux can do this; elsewhere it does nothing.
///
/// # Errors
///
/// The parent has died already.
pub fn die_with_parent() -> anyhow::Result<()> {
    #[cfg(target_os = "linux")]
    {
        use anyhow::Context as _;
        use rustix::process::{Pid, Signal, getppid, set_parent_process_death_signal};
        let parent = getppid();
        set_parent_process_death_signal(Some(Signal::KILL))
            .context("cannot set the parent-death signal")?;
        // The parent may have died before the call.
        anyhow::ensure!(
            getppid() == parent && parent != Some(Pid::INIT),
            "the parent process has already exited"
        );
    }
    Ok(())
}
