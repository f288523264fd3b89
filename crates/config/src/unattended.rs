//! The keys of `env.cfg` for a shop that runs unattended: backups, alarms, webhooks, and the proxies in front of it.

use crate::mistakes::{Mistake, excerpt};
use crate::{BucketField, BucketSettings, Host};
use base64::prelude::{BASE64_STANDARD, Engine as _};
use ipnet::IpNet;
use std::fmt;
use std::net::IpAddr;
use std::path::PathBuf;
use std::time::Duration;
use url::Url;

pub(crate) const BACKUP_DIR: &str = "backup_dir";
const BACKUP_EVERY: &str = "backup_every";
const BACKUP_KEEP: &str = "backup_keep";
const BACKUP_RECIPIENT: &str = "backup_recipient";
const BACKUP_COMMAND: &str = "backup_command";
const ALARM_AFTER: &str = "alarm_after";
const ALARM_URL: &str = "alarm_url";
const HEARTBEAT_URL: &str = "heartbeat_url";
pub(crate) const WEBHOOK_URL: &str = "webhook_url";
pub(crate) const WEBHOOK_SECRET: &str = "webhook_secret";
const TRUSTED_PROXIES: &str = "trusted_proxies";
pub(crate) const KEYS: [&str; 16] = [
    BACKUP_DIR,
    BACKUP_EVERY,
    BACKUP_KEEP,
    BACKUP_RECIPIENT,
    BACKUP_COMMAND,
    BucketField::Endpoint.key(),
    BucketField::Name.key(),
    BucketField::Region.key(),
    BucketField::KeyId.key(),
    BucketField::Secret.key(),
    ALARM_AFTER,
    ALARM_URL,
    HEARTBEAT_URL,
    WEBHOOK_URL,
    WEBHOOK_SECRET,
    TRUSTED_PROXIES,
];

const DAY: Duration = Duration::from_hours(24);
const MAX_DURATION: Duration = Duration::from_hours(366 * 24);
const DEFAULT_KEEP: usize = 14;
const DEFAULT_ALARM_AFTER: Duration = Duration::from_mins(2);
/// The length of a classic public key of `age`, and the characters of its encoding, Bech32.
const RECIPIENT_LENGTH: usize = 62;
const BECH32: &str = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";

/// How the shop is backed up.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BackupSettings {
    /// The directory of the backups; `None` for [`crate::Paths::backups`].
    pub directory: Option<PathBuf>,
    /// The time between two scheduled backups; `None` if they are switched off.
    pub interval: Option<Duration>,
    /// How many backups stay in that directory; at least one.
    pub keep: usize,
    /// The public keys of `age` for which backups are encrypted. They replace the keys that were saved at the desk.
    pub recipients: Vec<String>,
    /// A shell command that runs after each backup, with the file as `$1`.
    pub command: Option<Confidential>,
    /// The bucket of the off-site copy. Nothing is sent there without [`Self::recipients`].
    pub bucket: Option<BucketSettings>,
}

impl Default for BackupSettings {
    fn default() -> Self {
        Self {
            directory: None,
            interval: Some(DAY),
            keep: DEFAULT_KEEP,
            recipients: Vec::new(),
            command: None,
            bucket: None,
        }
    }
}

/// When alarms begin, and who learns of them besides the shop's mailbox.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AlarmSettings {
    /// How long a fault lasts before it is an alarm. Shorter ones are restarts.
    pub after: Duration,
    /// The URL that is called when an alarm begins, lasts and ends.
    pub url: Option<Confidential>,
    /// The URL that is called while there is no alarm.
    pub heartbeat_url: Option<Confidential>,
}

impl Default for AlarmSettings {
    fn default() -> Self {
        Self { after: DEFAULT_ALARM_AFTER, url: None, heartbeat_url: None }
    }
}

/// Where changes of orders are sent.
#[derive(Clone, PartialEq, Eq)]
pub struct WebhookSettings {
    pub url: Confidential,
    /// The key that signs the messages.
    pub key: Vec<u8>,
}

/// Decodes a secret in the form of the Standard Webhooks specification.
fn webhook_key(secret: &str) -> Option<Vec<u8>> {
    let key = BASE64_STANDARD.decode(secret.strip_prefix("whsec_")?).ok()?;
    (24..=64).contains(&key.len()).then_some(key)
}

/// A value that may contain a password or a token, so it is in no log.
#[derive(Clone, PartialEq, Eq)]
pub struct Confidential(String);

impl Confidential {
    pub fn expose(&self) -> &str {
        &self.0
    }
}

impl fmt::Debug for Confidential {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Confidential")
    }
}

/// The proxies on other machines whose headers a frontend believes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TrustedProxies(Vec<Proxy>);

#[derive(Clone, Debug, PartialEq, Eq)]
enum Proxy {
    Network(IpNet),
    Name(Host),
}

impl TrustedProxies {
    /// Whether this is the address of one of them. A name has the addresses that [`Self::look_up_names`] found last.
    pub fn contains(&self, ip: IpAddr) -> bool {
        let ip = ip.to_canonical();
        self.0.iter().any(|proxy| match proxy {
            Proxy::Network(network) => network.contains(&ip),
            Proxy::Name(name) => name.known_addresses().is_some_and(|addresses| addresses.contains(&ip)),
        })
    }

    /// Whether there are none.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn has_names(&self) -> bool {
        self.names().next().is_some()
    }

    /// Looks up their names, and returns those without an address. Blocks.
    pub fn look_up_names(&self) -> Vec<Host> {
        self.names().filter(|name| name.look_up().is_empty()).cloned().collect()
    }

    fn names(&self) -> impl Iterator<Item = &Host> {
        self.0.iter().filter_map(|proxy| match proxy {
            Proxy::Network(_) => None,
            Proxy::Name(name) => Some(name),
        })
    }
}

impl fmt::Display for TrustedProxies {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = |proxy: &Proxy| match proxy {
            Proxy::Network(network) => network.to_string(),
            Proxy::Name(name) => name.to_string(),
        };
        f.write_str(&self.0.iter().map(text).collect::<Vec<_>>().join(","))
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct UnattendedSettings {
    pub(crate) backups: BackupSettings,
    pub(crate) alarms: AlarmSettings,
    pub(crate) trusted_proxies: TrustedProxies,
    webhook_url: Option<Confidential>,
    webhook_secret: Option<Confidential>,
}

impl UnattendedSettings {
    pub(crate) fn webhook(&self) -> Option<WebhookSettings> {
        Some(WebhookSettings {
            url: self.webhook_url.clone()?,
            key: webhook_key(self.webhook_secret.as_ref()?.expose())?,
        })
    }

    /// Takes the value of a key. Ignores other keys, and [`BACKUP_DIR`], which depends on the place of the file.
    pub(crate) fn set(&mut self, key: &'static str, value: &str) -> Result<(), Mistake> {
        let invalid = |advice| Mistake::Invalid { key, value: excerpt(value), advice };
        let duration = || {
            let duration = parse_duration(value).ok();
            let duration = duration.filter(|duration| (Duration::from_secs(1)..=MAX_DURATION).contains(duration));
            duration.ok_or_else(|| invalid("use a duration between a second and a year, such as 5m, 6h or 1d"))
        };
        let url = || is_web_url(value).then(|| Confidential(value.to_owned())).ok_or(Mistake::NotAUrl { key });
        match key {
            BACKUP_EVERY if value == "off" => self.backups.interval = None,
            BACKUP_EVERY => self.backups.interval = Some(duration()?),
            BACKUP_KEEP => {
                let keep = value.parse().ok().filter(|keep| *keep > 0);
                self.backups.keep = keep.ok_or_else(|| invalid("give the number of backups to keep, at least 1"))?;
            }
            BACKUP_RECIPIENT if items(value).all(is_recipient) && items(value).next().is_some() => {
                self.backups.recipients = items(value).map(str::to_owned).collect();
            }
            BACKUP_RECIPIENT => return Err(Mistake::NotARecipient),
            BACKUP_COMMAND => self.backups.command = Some(Confidential(value.to_owned())),
            ALARM_AFTER => self.alarms.after = duration()?,
            ALARM_URL => self.alarms.url = Some(url()?),
            HEARTBEAT_URL => self.alarms.heartbeat_url = Some(url()?),
            WEBHOOK_URL => self.webhook_url = Some(url()?),
            WEBHOOK_SECRET if webhook_key(value).is_none() => return Err(Mistake::NotAWebhookSecret),
            WEBHOOK_SECRET => self.webhook_secret = Some(Confidential(value.to_owned())),
            TRUSTED_PROXIES => {
                let proxies: Option<Vec<Proxy>> = items(value).map(proxy).collect();
                let advice =
                    "list addresses, networks or host names separated by commas, such as 192.0.2.10,10.88.0.0/16";
                self.trusted_proxies = TrustedProxies(proxies.ok_or_else(|| invalid(advice))?);
            }
            _ => {
                if let Some(field) = BucketField::from_key(key) {
                    self.backups.bucket.get_or_insert_default().set(field, value)?;
                }
            }
        }
        Ok(())
    }
}

/// The items of a list, which commas or spaces separate.
fn items(list: &str) -> impl Iterator<Item = &str> {
    list.split([',', ' ', '\t']).filter(|item| !item.is_empty())
}

fn proxy(text: &str) -> Option<Proxy> {
    if let Ok(network) = text.parse() {
        return Some(Proxy::Network(network));
    }
    Some(match text.parse().ok()? {
        Host::Ip(ip) => Proxy::Network(ip.into()),
        name @ Host::Name(_) => Proxy::Name(name),
    })
}

fn is_web_url(text: &str) -> bool {
    Url::parse(text).is_ok_and(|url| matches!(url.scheme(), "http" | "https") && url.has_host())
}

/// Whether the text has the form of a public key. A backup checks its checksum.
fn is_recipient(text: &str) -> bool {
    let is_bech32 = |rest: &str| rest.chars().all(|character| BECH32.contains(character));
    let classic = text.strip_prefix("age1").filter(|_| text.len() == RECIPIENT_LENGTH);
    let post_quantum = text.strip_prefix("age1pq1").filter(|_| text.len() > RECIPIENT_LENGTH);
    post_quantum.or(classic).is_some_and(is_bech32)
}

/// Reads a duration such as `6h` or `2 days`. Months and years are counted from a fixed day, because their lengths vary.
fn parse_duration(text: &str) -> Result<Duration, jiff::Error> {
    text.parse::<jiff::Span>()?.to_duration(jiff::civil::date(1970, 1, 1))?.try_into()
}

#[cfg(test)]
mod tests {
    use crate::Roster;
    use std::path::Path;
    use std::time::Duration;

    const REPLICAS: &str = "frontend_ip=127.0.0.1\nfrontend_port=1\ncatalogA_ip=127.0.0.1\ncatalogA_port=2\n\
        orderA_ip=127.0.0.1\norderA_port=3\n";

    fn parse(lines: &str) -> Result<Roster, String> {
        Roster::parse(&format!("{lines}\n{REPLICAS}"), Path::new("/shop/env.cfg")).map_err(|error| error.to_string())
    }

    #[test]
    fn backups_are_daily_unless_the_file_says_otherwise() {
        for (lines, hours) in [
            ("", Some(24)),
            ("backup_dir=copies", Some(24)),
            ("backup_every=6h", Some(6)),
            ("backup_every='2 days'", Some(48)),
            ("backup_dir=copies\nbackup_every=off", None),
        ] {
            assert_eq!(parse(lines).expect("valid").backups().interval, hours.map(Duration::from_hours), "{lines}");
        }
        let roster = parse("backup_dir=copies").expect("valid");
        assert_eq!(roster.backups().directory.as_deref(), Some(Path::new("/shop/copies")));
    }

    #[test]
    fn proxies_are_addresses_or_networks() {
        let roster = parse("trusted_proxies=192.0.2.10, 10.88.0.0/16,fd00::/8").expect("valid");
        let is_trusted = |ip: &str| roster.trusted_proxies().contains(ip.parse().expect("an address"));
        let addresses = ["192.0.2.10", "::ffff:10.88.3.4", "fd00::1", "192.0.2.11"];
        assert_eq!(addresses.map(is_trusted), [true, true, true, false]);
        assert_ne!(roster.digest(), parse("").expect("valid").digest());
    }

    #[test]
    fn invalid_values_are_refused_and_secrets_are_not_repeated() {
        for line in [
            "backup_every=7",
            "backup_every=0s",
            "backup_keep=0",
            "backup_recipient=AGE-SECRET-KEY-1HIDDEN",
            "backup_recipient=,",
            "backup_s3_endpoint=https://id:HIDDEN@s3.example",
            "alarm_after=soon",
            "alarm_url=hc-ping.example/HIDDEN",
            "heartbeat_url=file:///HIDDEN",
            "trusted_proxies=proxy.example:80",
        ] {
            let error = parse(line).expect_err(line);
            let key = line.split('=').next().expect("a key");
            assert!(error.contains(&format!("line 1: `{key}` is")) && !error.contains("HIDDEN"), "{error}");
        }
    }
}
