//! The steps of `bookend up` for a shop that serves HTTPS itself: it checks the ports, and waits for the certificate.

use crate::out::{say, warn};
use crate::shop::{Shop, failed};
use acme::Renewer;
use config::{Host, Member, Roster, Tier};
use serve::command_line::Fatal;
use serve::server::check_public_port;
use serve::{Certificate, clock};
use std::net::TcpStream;
use std::time::{Duration, Instant};

/// Maximum time in which frontends read a new certificate.
const RELOAD_TIMEOUT: Duration = Duration::from_secs(15);
const POLL: Duration = Duration::from_millis(100);

impl Shop {
    /// Checks the public ports of `roster`, except those that running frontends have by the `present` one.
    pub(crate) fn check_public_ports(&self, roster: &Roster, present: &Roster) -> Result<(), Fatal> {
        let is_running = present.in_tier(Tier::Frontend).any(|frontend| self.run_dir.replica(&frontend.name).is_some());
        let own: Vec<u16> = if is_running { present.public_ports() } else { Vec::new() };
        let mut ports = roster.public_ports().into_iter().filter(|port| !own.contains(port));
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

/// Warns if customers can't open the address of a shop with its own certificate, and returns whether that is so. A proxy on
/// another machine is not checked.
pub(crate) fn warn_of_unserved_address(roster: &Roster) -> bool {
    let has_other_server = roster.listens_at_url() == Some(false) || !roster.trusted_proxies().is_empty();
    let url = roster.url().filter(|url| url.is_https() && roster.certificate().is_some() && !has_other_server);
    if let Some((url, files)) = url.zip(roster.certificate())
        && Certificate::is_for_other_names(files, url.host())
    {
        let (file, host) = (files.certificate.display(), url.host());
        warn(format_args!("ALARM: Browsers will refuse {url}, because {file} is not a certificate for {host}."));
        return true;
    }
    let Some(url) = url.filter(|_| roster.public_ports().is_empty() && !roster.spans_machines()) else { return false };
    let port = url.port();
    let is_loopback = |host: &Host| matches!(host, Host::Ip(ip) if ip.is_loopback());
    let advice = match roster.in_tier(Tier::Frontend).find(|frontend| frontend.port == port) {
        Some(Member { name, host, .. }) if is_loopback(host) => {
            if url.host() == "localhost" || url.ip().is_some_and(|ip| ip.is_loopback()) {
                return false;
            }
            format!("Set {name}_ip=0.0.0.0 in env.cfg, and run `bookend down` and `bookend up`.")
        }
        Some(_) => return false,
        None if TcpStream::connect(("localhost", port)).is_ok() => return false,
        None => format!("Run `bookend up --url {url}`. If a proxy passes requests on, add --behind-proxy."),
    };
    warn(format_args!("ALARM: Customers can't reach {url}, because nothing listens for them on port {port}. {advice}"));
    true
}
