//! The last lines of `bookend up`: the addresses of the shop, and how its owner gets to the desk.

use crate::https::warn_of_unserved_address;
use crate::out::say;
use crate::shop::Shop;
use config::{Host, Member, Roster, Tier};
use std::net::{IpAddr, Ipv4Addr, SocketAddr, UdpSocket};
use std::time::{Duration, Instant};
use wire::call::Call;
use wire::calls::ReadInvitation;

/// Maximum wait for an answer. A frontend that has just started may not have reached the cart replicas yet.
const FRONTEND_TIMEOUT: Duration = Duration::from_secs(3);
/// Delay before the frontend is asked again.
const RETRY_DELAY: Duration = Duration::from_millis(100);

impl Shop {
    /// Prints the addresses of the shop, and the link that creates its first administrator if it has none.
    pub(crate) async fn show_addresses(&self, roster: &Roster) {
        let frontend = roster.in_tier(Tier::Frontend).find(|frontend| self.is_on_this_machine(frontend));
        let Some(frontend) = frontend.or_else(|| roster.in_tier(Tier::Frontend).next()) else { return };
        let scheme = if roster.certificate().is_some() { "https" } else { "http" };
        let public_url = self.public_url(roster);
        let url = public_url.as_ref().map_or_else(|| frontend.url().replacen("http", scheme, 1), ToString::to_string);
        let invitation = self.ask_frontend(roster, frontend, &ReadInvitation).await.flatten();
        say(format_args!("\nThe shop:     {url}/"));
        match phone_address(frontend) {
            _ if public_url.is_some() => (),
            _ if self.paths.rehearsal().exists() => {
                say(format_args!("Over SSH:     first run `ssh -L {0}:127.0.0.1:{0} SERVER`", frontend.port));
            }
            Some(address) => say(format_args!("On a phone:   {scheme}://{address}/ (on the same network)")),
            None => say(format_args!(
                "On a phone:   set frontend_ip=0.0.0.0 in {}, then `bookend down` and `bookend up`\n\
                 On a server:  run `bookend up --url https://shop.example` instead, with your own address",
                self.env_cfg.display()
            )),
        }
        say(format_args!("The desk:     {url}/desk/today"));
        say(format_args!("The logs:     {}", self.paths.logs().display()));
        if let Some(link) = invitation {
            say("\nTo make this shop yours, open this link and choose your name and password:");
            say(format_args!("\n    {url}{link}\n"));
            say("It works once, within 24 hours. If you lose it, `bookend up` prints a new one.");
            say("To watch round robin, the cache and propagation in a temporary shop, run `bookend demo`.");
        } else {
            let token = self.paths.secrets().join("operator.token");
            say(format_args!("\nSign in at the desk with your password, or with the token in {}.", token.display()));
        }
        self.describe_offsite_copy(roster).await;
        warn_of_unserved_address(roster);
    }

    /// Asks a frontend something that depends on the shop's settings; `None` if it can't tell.
    pub(crate) async fn ask_frontend<C: Call>(
        &self,
        roster: &Roster,
        frontend: &Member,
        query: &C,
    ) -> Option<C::Response> {
        let caller = self.caller(roster, frontend)?;
        let began = Instant::now();
        while began.elapsed() < FRONTEND_TIMEOUT {
            if let Ok(answer) = caller.call(frontend, query).await {
                return Some(answer);
            }
            tokio::time::sleep(RETRY_DELAY).await;
        }
        None
    }
}

/// The address at which other machines reach a frontend; `None` where it listens for this machine alone.
fn phone_address(frontend: &Member) -> Option<String> {
    match frontend.host {
        Host::Ip(ip) if ip.is_loopback() => None,
        Host::Ip(ip) if ip.is_unspecified() => Some(SocketAddr::new(network_address()?, frontend.port).to_string()),
        Host::Ip(_) | Host::Name(_) => Some(frontend.address()),
    }
}

/// The address of this machine in its network. The socket selects a route to an address for documentation and sends nothing.
fn network_address() -> Option<IpAddr> {
    let socket = UdpSocket::bind((Ipv4Addr::UNSPECIFIED, 0)).ok()?;
    socket.connect((Ipv4Addr::new(192, 0, 2, 1), 9)).ok()?;
    let ip = socket.local_addr().ok()?.ip();
    (!ip.is_loopback()).then_some(ip)
}
