//! The parameters of an address. The driver ignores those that it does not know, also if they ask for a protection.

use crate::BadAddress;
use std::collections::BTreeMap;

/// Parameters that are read here, with the environment variables that give their defaults.
const VARIABLES: [(&str, &str); 12] = [
    ("hostaddr", "PGHOSTADDR"),
    ("sslmode", "PGSSLMODE"),
    ("sslrootcert", "PGSSLROOTCERT"),
    ("sslcert", "PGSSLCERT"),
    ("sslkey", "PGSSLKEY"),
    ("sslcrl", "PGSSLCRL"),
    ("sslcrldir", "PGSSLCRLDIR"),
    ("channel_binding", "PGCHANNELBINDING"),
    ("gssencmode", "PGGSSENCMODE"),
    ("require_auth", "PGREQUIREAUTH"),
    ("requirepeer", "PGREQUIREPEER"),
    ("ssl_min_protocol_version", "PGSSLMINPROTOCOLVERSION"),
];

/// Reads the query of an address. `variable` returns an environment variable.
///
/// # Errors
/// If a parameter is unknown, or can't be honoured.
pub(crate) fn read(
    query: &str,
    variable: impl Fn(&str) -> Option<String>,
) -> Result<BTreeMap<String, String>, BadAddress> {
    let defaults = VARIABLES.into_iter().filter_map(|(name, from)| Some((name.to_owned(), variable(from)?)));
    let given = url::form_urlencoded::parse(query.as_bytes());
    let given = given.map(|(name, value)| (libpq_name(&name).to_owned(), value.into_owned()));
    let mut parameters: BTreeMap<String, String> = defaults.chain(given).collect();
    parameters.retain(|_, value| !value.is_empty());
    match parameters.iter().find(|(name, value)| !is_supported(name, value)) {
        // Without the value, which may be a password.
        Some((name, _)) => Err(BadAddress::Parameter(name.clone())),
        None => Ok(parameters),
    }
}

/// The driver has further names for some parameters.
fn libpq_name(name: &str) -> &str {
    match name {
        "ssl-mode" => "sslmode",
        "ssl-root-cert" | "ssl-ca" => "sslrootcert",
        "ssl-cert" => "sslcert",
        "ssl-key" => "sslkey",
        name => name,
    }
}

fn is_supported(name: &str, value: &str) -> bool {
    const HONOURED: &str = "host hostaddr port dbname user password options statement-cache-capacity \
        sslmode sslrootcert sslcert sslkey";
    // The shop has its own values, and no protection depends on these.
    const IGNORED: &str = "application_name fallback_application_name client_encoding connect_timeout keepalives \
        keepalives_idle keepalives_interval keepalives_count tcp_user_timeout load_balance_hosts sslcompression sslsni";
    match name {
        "channel_binding" | "gssencmode" => matches!(value, "disable" | "prefer"),
        "ssl_min_protocol_version" => matches!(value, "TLSv1" | "TLSv1.1" | "TLSv1.2"),
        "target_session_attrs" => matches!(value, "any" | "read-write" | "primary"),
        _ => {
            name.starts_with("options[")
                || HONOURED.split(' ').chain(IGNORED.split(' ')).any(|candidate| candidate == name)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::read;
    use crate::BadAddress;

    #[test]
    fn a_protection_that_is_not_supported_is_refused() {
        for (query, name) in [
            ("sslmod=require", "sslmod"),
            ("sslcrl=revoked.pem", "sslcrl"),
            ("channel_binding=require", "channel_binding"),
            ("ssl_min_protocol_version=TLSv1.3", "ssl_min_protocol_version"),
        ] {
            assert_eq!(read(query, |_| None), Err(BadAddress::Parameter(name.into())));
        }
        assert!(read("connect_timeout=5&target_session_attrs=read-write&channel_binding=prefer", |_| None).is_ok());
    }

    #[test]
    fn the_address_overrides_the_environment() {
        let mode = |query| read(query, |name| (name == "PGSSLMODE").then(|| "require".into())).expect("valid");
        assert_eq!(mode("")["sslmode"], "require");
        assert_eq!(mode("ssl-mode=disable")["sslmode"], "disable");
    }
}
