//! Reads the parameters of a request one by one, so that the double can refuse the unread ones.

use crate::error::Error;
use std::collections::BTreeMap;

/// The limit of a text for which Stripe documents no other.
pub(crate) const TEXT_LIMIT: usize = 5_000;

#[derive(Debug)]
pub(crate) struct Parameters(BTreeMap<String, String>);

impl Parameters {
    pub(crate) const fn new(values: BTreeMap<String, String>) -> Self {
        Self(values)
    }

    /// Whether a parameter is left whose name begins like this.
    pub(crate) fn has_prefix(&self, prefix: &str) -> bool {
        self.0.keys().any(|name| name.starts_with(prefix))
    }

    /// Takes a text of 1 to `limit` characters.
    pub(crate) fn text(&mut self, name: &str, limit: usize) -> Result<Option<String>, Error> {
        let Some(value) = self.0.remove(name) else { return Ok(None) };
        if value.is_empty() {
            let error = Error::invalid(format!("You passed an empty string for '{name}', which cannot be unset."));
            return Err(error.with_code("parameter_invalid_empty").with_parameter(name));
        }
        if value.chars().count() > limit {
            return Err(
                Error::invalid(format!("Invalid string: must be at most {limit} characters.")).with_parameter(name)
            );
        }
        Ok(Some(value))
    }

    /// Takes a number that is not negative.
    pub(crate) fn number(&mut self, name: &str) -> Result<Option<u64>, Error> {
        let Some(value) = self.text(name, TEXT_LIMIT)? else { return Ok(None) };
        value.parse().map(Some).map_err(|_| invalid_number(name, &format!("Invalid non-negative integer: {value}")))
    }

    /// Takes one of these words.
    pub(crate) fn choice(&mut self, name: &str, choices: &[&str]) -> Result<Option<String>, Error> {
        match self.text(name, TEXT_LIMIT)? {
            Some(value) if !choices.contains(&value.as_str()) => {
                Err(Error::invalid(format!("Invalid {name}: must be one of {}.", choices.join(", ")))
                    .with_parameter(name))
            }
            value => Ok(value),
        }
    }

    /// Takes an address of the web. Other schemes are refused, because the payment page links to it.
    pub(crate) fn url(&mut self, name: &str) -> Result<Option<String>, Error> {
        let is_valid = |value: &str| {
            value.is_ascii() && url::Url::parse(value).is_ok_and(|url| matches!(url.scheme(), "http" | "https"))
        };
        match self.text(name, TEXT_LIMIT)? {
            Some(value) if !is_valid(&value) => {
                Err(Error::invalid("Not a valid URL").with_code("url_invalid").with_parameter(name))
            }
            value => Ok(value),
        }
    }

    /// Takes all `name[key]`: at most 50 keys of 40 characters, with values of 500.
    pub(crate) fn metadata(&mut self, name: &str) -> Result<BTreeMap<String, String>, Error> {
        let prefix = format!("{name}[");
        let keys = self.0.keys().filter_map(|name| name.strip_prefix(&prefix)?.strip_suffix(']'));
        let keys: Vec<String> = keys.map(str::to_owned).collect();
        let is_valid = |key: &String| (1..=40).contains(&key.chars().count()) && !key.contains(['[', ']']);
        if keys.len() > 50 || !keys.iter().all(is_valid) {
            return Err(Error::invalid("Metadata can have 50 keys of up to 40 characters.").with_parameter(name));
        }
        let mut metadata = BTreeMap::new();
        for key in keys {
            let value = self.text(&format!("{prefix}{key}]"), 500)?;
            metadata.extend(value.map(|value| (key, value)));
        }
        Ok(metadata)
    }

    /// Refuses the first parameter that is left.
    pub(crate) fn finish(self) -> Result<(), Error> {
        self.0.into_keys().next().map_or(Ok(()), |name| {
            let error = Error::invalid(format!("Received unknown parameter: {name}"));
            Err(error.with_code("parameter_unknown").with_parameter(&name))
        })
    }
}

pub(crate) fn missing(name: &str) -> Error {
    Error::invalid(format!("Missing required param: {name}.")).with_code("parameter_missing").with_parameter(name)
}

pub(crate) fn invalid_number(name: &str, message: &str) -> Error {
    Error::invalid(message).with_code("parameter_invalid_integer").with_parameter(name)
}
