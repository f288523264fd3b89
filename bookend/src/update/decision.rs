//! Decides what has to happen before the running program may open a shop. Pure: `update.rs` reads the state and acts.

use clap::Args;

#[derive(Args, Clone, Copy, Default)]
pub(crate) struct UpdateArgs {
    /// Update without a backup, which means you can't roll back
    #[arg(long)]
    no_backup: bool,
    /// Update to this version even though it was rolled back
    #[arg(long)]
    update: bool,
}

/// The program whose version the data has.
#[derive(Clone, Copy, Debug)]
pub(super) enum DataOwner {
    /// The shop keeps no program: it is new, or from a release that kept none.
    Unknown,
    /// The running program.
    This { has_rollback_plan: bool },
    /// A kept program that has yet to restore its backup.
    RollingBack,
    /// A kept program of another version.
    Other {
        /// Whether the running program is older than it, or was rolled back.
        is_preferred: bool,
        backup: BackupNeed,
    },
}

/// What a rollback of this update would return to.
#[derive(Clone, Copy, Debug)]
pub(super) enum BackupNeed {
    /// Nothing: the shop has no data, or is a rehearsal.
    NoData,
    /// The backup of the last update, because the version after it has never opened the shop.
    EarlierBackup,
    /// A new backup.
    NewBackup,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum UpdateAction {
    /// Stop the replicas if they run another program.
    StopUnknownVersion,
    /// The data is ready.
    Open,
    /// Restore the backup that a later version has asked for.
    FinishRollback,
    /// Let the kept program run the command.
    PassOn,
    /// Take the data over without a way back.
    TakeOver,
    /// Take the data over, and keep the other program for a rollback.
    Update { makes_backup: bool },
}

pub(super) const fn next_action(owner: DataOwner, arguments: UpdateArgs) -> UpdateAction {
    match owner {
        DataOwner::Unknown => UpdateAction::StopUnknownVersion,
        DataOwner::This { has_rollback_plan: false } => UpdateAction::Open,
        DataOwner::This { has_rollback_plan: true } => UpdateAction::FinishRollback,
        DataOwner::RollingBack => UpdateAction::PassOn,
        DataOwner::Other { is_preferred: true, .. } if !arguments.update => UpdateAction::PassOn,
        DataOwner::Other { .. } if arguments.no_backup => UpdateAction::TakeOver,
        DataOwner::Other { backup: BackupNeed::NoData, .. } => UpdateAction::TakeOver,
        DataOwner::Other { backup: BackupNeed::EarlierBackup, .. } => UpdateAction::Update { makes_backup: false },
        DataOwner::Other { backup: BackupNeed::NewBackup, .. } => UpdateAction::Update { makes_backup: true },
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_operator_gives_up_a_backup_or_overrules_a_rollback() {
        let other = |is_preferred| DataOwner::Other { is_preferred, backup: BackupNeed::NewBackup };
        let with_backup = UpdateAction::Update { makes_backup: true };
        for (owner, no_backup, update, action) in [
            (other(false), false, false, with_backup),
            (other(false), true, false, UpdateAction::TakeOver),
            (other(true), true, false, UpdateAction::PassOn),
            (other(true), false, true, with_backup),
            (DataOwner::RollingBack, true, true, UpdateAction::PassOn),
            (DataOwner::This { has_rollback_plan: true }, true, true, UpdateAction::FinishRollback),
        ] {
            assert_eq!(next_action(owner, UpdateArgs { no_backup, update }), action, "{owner:?}");
        }
    }
}
