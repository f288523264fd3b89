//! The steps of `bookend up` for a shop with `acme=on`: it checks the ports, and waits for the certificate.

use crate::out::{say, warn};
use crate::shop::{Shop, failed};
use acme::Renewer;
use cluster::{AcmeSettings, Roster, Tier};
use serve::clock;
use serve::command_line::Fatal;
use serve::server::check_public_port;
use std::time::{Duration, Instant};

/// Maximum time in which frontends read a new certificate.
const RELOAD_TIMEOUT: Duration = Duration::from_secs(15);
const POLL: Duration = Duration::from_millis(100);

impl Shop {
    /// Checks the public ports of `roster`, except those that running frontends have by the `present` one.
    pub(crate) fn check_public_ports(&self, roster: &Roster, present: &Roster) -> Result<(), Fatal> {
        let is_running = present.in_tier(Tier::Frontend).any(|frontend| self.run_dir.replica(&frontend.name).is_some());
        let own: Vec<u16> = present.acme().iter().filter(|_| is_running).flat_map(AcmeSettings::ports).collect();
        let mut ports = roster.acme().into_iter().flat_map(|acme| acme.ports()).filter(|port| !own.contains(port));
        ports.try_for_each(check_public_port).map_err(|error| Fatal::Usage(error.to_string()))
    }

    /// Waits until all frontends show a valid certificate. An attempt that is older than `since_ms` is repeated.
    pub(crate) async fn wait_for_certificate(&self, roster: &Roster, since_ms: u64) -> Result<(), Fatal> {
        let Some(renewer) = self.renewer(roster) else { return Ok(()) };
        let host = renewer.settings().url.host();
        if !renewer.has_certificate() {
            say(format_args!("Getting a certificate for {host}. This can take a minute."));
        }
        renewer.renew_now(since_ms).await.map_err(failed)?;
        if !renewer.has_certificate() {
            let reason = renewer.failure().unwrap_or_else(|| {
                "The certificate it received is not valid yet. Correct this machine's clock.".into()
            });
            return Err(failed(format!(
                "the shop is running but has no certificate for {host}, so browsers will refuse to connect.\n{reason}"
            )));
        }
        self.warn_of_failed_renewal(roster);
        let began = Instant::now();
        for frontend in roster.in_tier(Tier::Frontend) {
            while !self
                .state(frontend)
                .await
                .is_ok_and(|state| state.certificate.is_some_and(|status| status.is_valid(clock::now_ms())))
            {
                if began.elapsed() > RELOAD_TIMEOUT {
                    return Err(failed(format!(
                        "{} is not using the certificate: run `bookend down` and `bookend up`",
                        frontend.name
                    )));
                }
                tokio::time::sleep(POLL).await;
            }
        }
        Ok(())
    }

    pub(crate) fn warn_of_failed_renewal(&self, roster: &Roster) {
        if let Some(reason) = self.renewer(roster).and_then(|renewer| renewer.failure()) {
            warn(format_args!("The shop needs a new certificate. {reason}"));
        }
    }

    fn renewer(&self, roster: &Roster) -> Option<Renewer> {
        roster.acme().map(|settings| Renewer::new(settings, &self.paths))
    }
}
