//! The members of the cluster in `env.cfg`.

use crate::host::is_address_here;
use crate::{AcmeSettings, Host, ShopUrl};
use std::collections::BTreeSet;
use std::fs;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};
use std::path::Path;

use crate::membership::MembershipSetting;
use crate::mistakes::EnvCfgErrors;
use crate::name::{ReplicaName, Tier};
use crate::parse;
use crate::settings::{CertificateFiles, Settings, Ssh, StoreAddress};
use crate::unattended::{AlarmSettings, BackupSettings, TrustedProxies};

/// A replica and its address.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Member {
    /// The name, such as `catalogA` or `frontend`.
    pub name: ReplicaName,
    pub tier: Tier,
    /// Its letter, `A` to `Z`; `A` for `frontend`.
    pub letter: char,
    /// The address or name at which other replicas reach it.
    pub host: Host,
    /// Its TCP port, never 0.
    pub port: u16,
}

impl Member {
    /// Returns its URL for other replicas, such as `http://127.0.0.1:8011`, without a trailing slash.
    ///
    /// For a member that listens on all addresses (`0.0.0.0`, `::`), this is the loopback address.
    pub fn url(&self) -> String {
        let host = match &self.host {
            Host::Ip(IpAddr::V4(Ipv4Addr::UNSPECIFIED)) => &Ipv4Addr::LOCALHOST.into(),
            Host::Ip(IpAddr::V6(Ipv6Addr::UNSPECIFIED)) => &Host::Ip(Ipv6Addr::LOCALHOST.into()),
            host => host,
        };
        format!("http://{}", host.with_port(self.port))
    }

    /// Returns its host and port, such as `127.0.0.1:8011`.
    pub fn address(&self) -> String {
        self.host.with_port(self.port)
    }

    /// Returns the address that it listens on: its own, if an interface has that. Otherwise a shop that `spans_machines` listens
    /// on all addresses, because the public addresses of many cloud machines are translated.
    pub fn listen_address(&self, spans_machines: bool) -> SocketAddr {
        let addresses = self.host.addresses();
        // Debian gives a machine's own name the address 127.0.1.1, which other machines can't reach.
        let is_out_of_reach = |ip: &IpAddr| spans_machines && self.host.is_name() && ip.is_loopback();
        let own = addresses.iter().find(|ip| is_address_here(**ip) && !is_out_of_reach(ip));
        let ip = match (own, addresses.first()) {
            (Some(own), _) => *own,
            (None, Some(first)) if !spans_machines => *first,
            (None, Some(IpAddr::V6(_))) => Ipv6Addr::UNSPECIFIED.into(),
            (None, Some(IpAddr::V4(_)) | None) => Ipv4Addr::UNSPECIFIED.into(),
        };
        SocketAddr::new(ip, self.port)
    }

    /// Whether its address belongs to this machine.
    pub fn is_here(&self) -> bool {
        self.host.is_here()
    }
}

/// All members of the cluster: at least one of each required tier, with different names and addresses.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Roster {
    pub(crate) members: Vec<Member>,
    pub(crate) membership: MembershipSetting,
    pub(crate) settings: Settings,
}

impl Roster {
    /// Parses the text of an `env.cfg`. `path` is only used in messages.
    ///
    /// # Errors
    /// [`EnvCfgErrors`] with all mistakes in the text and their lines.
    pub fn parse(text: &str, path: &Path) -> Result<Self, EnvCfgErrors> {
        parse::roster(text.as_bytes(), path)
    }

    /// Reads the `env.cfg` at `path`.
    ///
    /// # Errors
    /// [`EnvCfgErrors`] if the file can't be read, or with all mistakes in it.
    pub fn load(path: impl AsRef<Path>) -> Result<Self, EnvCfgErrors> {
        let path = path.as_ref();
        let bytes = fs::read(path).map_err(|reason| EnvCfgErrors::unreadable(path, reason))?;
        parse::roster(&bytes, path)
    }

    /// Creates the roster of a replica outside `env.cfg`, which discovers the other replicas through `membership`.
    pub fn alone(member: Member, membership: MembershipSetting) -> Self {
        Self { members: vec![member], membership, settings: Settings::default() }
    }

    /// Sets the shared database of the shop; `None` selects a file for each replica.
    #[must_use]
    pub fn stored_in(mut self, store: Option<StoreAddress>) -> Self {
        self.settings.store = store;
        self
    }

    /// Adds a replica that `env.cfg` does not name.
    #[must_use]
    pub fn with(mut self, member: Member) -> Self {
        let later = |one: &Member| one.tier == member.tier && one.letter > member.letter;
        let after = |one: &Member| one.tier == member.tier;
        let last = self.members.iter().rposition(after).map_or(self.members.len(), |last| last + 1);
        let at = self.members.iter().position(later).unwrap_or(last);
        self.members.insert(at, member);
        self
    }

    /// Returns the names of a tier that no member has, by letter.
    pub fn free_names(&self, tier: Tier) -> impl Iterator<Item = ReplicaName> {
        ReplicaName::all_in_tier(tier).filter(|name| self.member(name.as_str()).is_none())
    }

    /// Returns all members in start order: catalogs, orders, carts, frontends, each by letter.
    pub fn members(&self) -> &[Member] {
        &self.members
    }

    /// Returns the members of a tier, by letter.
    pub fn in_tier(&self, tier: Tier) -> impl Iterator<Item = &Member> + Clone {
        self.members.iter().filter(move |member| member.tier == tier)
    }

    pub fn member(&self, name: &str) -> Option<&Member> {
        self.members.iter().find(|member| member.name.as_str() == name)
    }

    /// Looks up all names of replicas at the same time, and returns the replicas whose name has no address. Blocks.
    pub fn look_up_names(&self) -> Vec<&Member> {
        let names: BTreeSet<&Host> =
            self.members.iter().map(|member| &member.host).filter(|host| host.is_name()).collect();
        std::thread::scope(|scope| {
            for name in names {
                scope.spawn(move || name.look_up());
            }
        });
        self.members.iter().filter(|member| member.host.addresses().is_empty()).collect()
    }

    /// Whether the replicas are on several machines. A name without an address counts as another machine.
    pub fn spans_machines(&self) -> bool {
        self.members.iter().any(|member| !member.is_here())
    }

    /// Returns the source of the list of running members.
    pub fn membership(&self) -> &MembershipSetting {
        &self.membership
    }

    /// Returns how commands log in to the other machines.
    pub fn ssh(&self) -> &Ssh {
        &self.settings.ssh
    }

    /// Returns the files of the certificate of the frontends, if they serve HTTPS.
    pub fn certificate(&self) -> Option<&CertificateFiles> {
        self.settings.certificate.as_ref()
    }

    /// Returns the address of a public shop.
    pub fn url(&self) -> Option<&ShopUrl> {
        self.settings.public.url.as_ref()
    }

    /// Returns how the frontends get their certificate, if they do so by themselves.
    pub fn acme(&self) -> Option<AcmeSettings> {
        self.settings.public.acme()
    }

    /// Returns whether the frontends show their own certificate at the port of [`Self::url`]; `None` if `env.cfg` doesn't say.
    pub fn listens_at_url(&self) -> Option<bool> {
        self.settings.public.listens_at_url
    }

    /// Returns the ports at which the frontends listen together, besides their own.
    pub fn public_ports(&self) -> Vec<u16> {
        self.acme().into_iter().flat_map(|acme| acme.ports()).chain(self.own_https_port()).collect()
    }

    /// Port 80 stays free, because programs such as certbot need it to renew the certificate.
    fn own_https_port(&self) -> Option<u16> {
        let is_wanted = self.listens_at_url() == Some(true) && self.certificate().is_some();
        let port = self.url().filter(|url| is_wanted && url.is_https())?.port();
        self.members.iter().all(|member| member.port != port).then_some(port)
    }

    /// Returns the database in which the replicas of a tier share their data, if it is not in files of their own.
    pub fn store(&self) -> Option<&StoreAddress> {
        self.settings.store.as_ref()
    }

    /// Returns how the shop is backed up.
    pub fn backups(&self) -> &BackupSettings {
        &self.settings.unattended.backups
    }

    /// Returns when alarms begin, and which URLs are called.
    pub fn alarms(&self) -> &AlarmSettings {
        &self.settings.unattended.alarms
    }

    /// Returns where changes of orders are sent, if anywhere.
    pub fn webhook(&self) -> Option<crate::WebhookSettings> {
        self.settings.unattended.webhook()
    }

    /// Returns the proxies on other machines whose headers frontends believe.
    pub fn trusted_proxies(&self) -> &TrustedProxies {
        &self.settings.unattended.trusted_proxies
    }

    /// Returns a hash of all that replicas read only at their start, as 16 hexadecimal digits: the members, the membership source,
    /// the address, the use of HTTPS, the store and the trusted proxies.
    pub fn digest(&self) -> String {
        let lines = self.members.iter().map(|Member { name, host, port, .. }| format!("{name} {host} {port}\n"));
        // The default adds nothing, so that the digest is the same as in versions without this setting.
        let membership = match &self.membership {
            MembershipSetting::Static => String::new(),
            zookeeper @ MembershipSetting::ZooKeeper(_) => format!("membership {zookeeper}\n"),
        };
        // The paths may differ between machines.
        let https = if self.certificate().is_some() { "https\n" } else { "" };
        let store = self.store().map_or_else(String::new, |store| format!("store {}\n", store.public()));
        let proxies = self.trusted_proxies();
        let proxies = if proxies.is_empty() { String::new() } else { format!("proxies {proxies}\n") };
        let url = self.url().map_or_else(String::new, |url| format!("url {url}\n"));
        let acme = self.acme().map_or_else(String::new, |acme| format!("acme {} {}\n", acme.directory, acme.http_port));
        let listens = if self.own_https_port().is_some() { "listens at url\n" } else { "" };
        let text = lines.collect::<String>() + &membership + https + &store + &proxies + &url + &acme + listens;
        blake3::hash(text.as_bytes()).to_hex()[..16].to_owned()
    }

    /// Returns the other members of the same tier that have data of their own, by letter.
    pub fn peers_of(&self, name: &ReplicaName) -> Vec<&Member> {
        if self.store().is_some() {
            return Vec::new();
        }
        self.in_tier(name.tier()).filter(|member| member.name != *name).collect()
    }
}
