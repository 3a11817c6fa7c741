//! Lets a child process exit together with its parent.

/// The variable in which a child gets the id of the process that has started it.
pub(crate) const PARENT_VARIABLE: &str = "FLEET_PARENT";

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
        // The parent may have died before the call, and process 1 has then adopted this one. But a
        // container's command is process 1 too.
        let is_adopted =
            parent == Some(Pid::INIT) && std::env::var(PARENT_VARIABLE).is_ok_and(|id| id != "1");
        anyhow::ensure!(
            getppid() == parent && !is_adopted,
            "the parent process has already exited"
        );
    }
    Ok(())
}
