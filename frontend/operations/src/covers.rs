//! Starts `bookend catalog fetch-covers` as a child process, because no replica fetches addresses from other people's files
//! (decision 13). The catalog that has run the import keeps the progress.

use crate::Config;
use domain::{Problem, ProblemKind};
use std::process::Stdio;
use std::sync::Arc;
use tier_clients::catalogs::Catalogs;
use uuid::Uuid;
use wire::calls::{BeginCovers, CancelImport};

pub struct CoverFetcher {
    pub(crate) config: Config,
    pub(crate) catalogs: Arc<Catalogs>,
}

impl CoverFetcher {
    /// Begins to fetch the missing covers of an import in the background, unless that is going on already.
    ///
    /// # Errors
    /// If the catalog does not know the import or does not answer, or if the command can't be started.
    pub async fn start(&self, catalog: &str, import: Uuid) -> Result<(), Problem> {
        if !self.catalogs.call_at(catalog, &BeginCovers { id: import }).await? {
            return Ok(());
        }
        let child = self.config.own_command().and_then(|mut command| {
            command.args(["catalog", "fetch-covers", catalog, &import.to_string()]);
            tokio::process::Command::from(command).stdin(Stdio::null()).stdout(Stdio::null()).spawn()
        });
        let mut child = match child {
            Ok(child) => child,
            Err(error) => {
                self.catalogs.call_at(catalog, &CancelImport { id: import }).await?;
                let detail = format!("The program that fetches covers can't be started: {error}.");
                return Err(Problem::definite(ProblemKind::Internal, detail));
            }
        };
        let (catalogs, catalog) = (Arc::clone(&self.catalogs), catalog.to_owned());
        serve::task::spawn(async move {
            let status = child.wait().await;
            if !status.as_ref().is_ok_and(std::process::ExitStatus::success) {
                tracing::warn!(?status, %import, "the command that fetches covers ended early");
                // Staff can then start it again at once.
                drop(catalogs.call_at(&catalog, &CancelImport { id: import }).await);
            }
        });
        Ok(())
    }
}
