//! Which notices on Today an administrator has dismissed.
//!
//! A dismissal is in the table of the settings, for all frontends. A shop without cart replicas keeps it in a file.

use domain::{Problem, ProblemKind};
use records::Kind;
use settings::SettingsStore;
use std::path::{Path, PathBuf};
use std::sync::Arc;

const DISMISSAL: Kind<()> = Kind::flag("");

#[derive(Clone)]
pub(crate) struct Dismissals {
    settings: Arc<SettingsStore>,
    folder: Option<PathBuf>,
}

impl Dismissals {
    /// `folder` takes the dismissals in a shop without cart replicas.
    pub(crate) fn new(settings: Arc<SettingsStore>, folder: Option<&Path>) -> Self {
        Self { settings, folder: folder.map(Path::to_owned) }
    }

    /// `None` until the settings are read.
    pub(super) fn contains(&self, name: &str) -> Option<bool> {
        let has_file = self.folder.as_ref().map(|folder| folder.join(name).exists());
        has_file.or_else(|| Some(self.settings.contents()?.has(&DISMISSAL, name)))
    }

    pub(super) async fn add(&self, name: &str) -> Result<(), Problem> {
        let Some(folder) = &self.folder else {
            self.settings.change(|edit| edit.put(&DISMISSAL, name, &())).await?;
            return Ok(());
        };
        let file = &folder.join(name);
        let problem = Problem::definite(ProblemKind::Internal, "The notice can't be dismissed.");
        tokio::fs::write(file, "").await.map_err(|error| problem.because(config::path_error(file, &error).to_string()))
    }
}
