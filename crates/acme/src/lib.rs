//! Gets the shop's certificate from an authority, and renews it (ACME, RFC 8555).
//!
//! This crate only writes files. [`serve::Certificate`] reads them and raises the alarm, as with any other certificate. `schedule`
//! decides when to ask, `authority` asks, and a file lock lets one process do so at a time.

mod authority;
mod certificate_id;
mod files;
mod schedule;

use actix_web::HttpResponse;
use actix_web::web::{self, ServiceConfig};
use authority::Authority;
use config::{AcmeSettings, Paths};
use domain::calendar::utc_text;
use files::Files;
use schedule::{Advice, History};
use serve::certificate::CHALLENGE_PREFIX;
use serve::{Certificate, clock};
use std::io;
use std::time::Duration;

/// Maximum time between two looks at the files. Another process may have changed them, or the clock may have been set.
const CHECK_INTERVAL_MS: u64 = domain::MINUTE_MS;

/// The certificate of one name from one authority.
#[derive(Clone, Debug)]
pub struct Renewer {
    settings: AcmeSettings,
    files: Files,
}

impl Renewer {
    pub fn new(settings: AcmeSettings, paths: &Paths) -> Self {
        Self { files: Files::new(&settings, paths), settings }
    }

    pub fn settings(&self) -> &AcmeSettings {
        &self.settings
    }

    /// Returns the certificate for the server. Until the first one arrives, that is an expired placeholder.
    pub async fn open_certificate(&self) -> io::Result<Certificate> {
        if self.files.certificate().is_err() {
            let _lock = self.files.lock().await?;
            self.files.write_placeholder()?;
        }
        self.files.certificate().map(Certificate::automatic)
    }

    /// Registers the answer to the authority's challenge.
    pub fn configure(&self, config: &mut ServiceConfig) {
        let files = self.files.clone();
        let answer = move |token: web::Path<String>| {
            std::future::ready(match files.challenge(&token) {
                Some(answer) => HttpResponse::Ok().content_type("application/octet-stream").body(answer),
                None => HttpResponse::NotFound().finish(),
            })
        };
        config.route(&format!("{CHALLENGE_PREFIX}{{token}}"), web::get().to(answer));
    }

    /// Renews the certificate as long as the process runs.
    pub async fn keep_renewing(self) {
        loop {
            let due_ms = self.step(None).await.unwrap_or_else(|error| {
                tracing::warn!(%error, "the certificate can't be renewed");
                u64::MAX
            });
            tokio::time::sleep(Duration::from_millis(
                due_ms.saturating_sub(clock::now_ms()).clamp(100, CHECK_INTERVAL_MS),
            ))
            .await;
        }
    }

    /// Orders a certificate that is due without the pause after a failure, unless an attempt has begun since `since_ms`.
    pub async fn renew_now(&self, since_ms: u64) -> io::Result<()> {
        self.step(Some(since_ms)).await.map(drop)
    }

    /// Whether a certificate is stored that browsers accept now.
    pub fn has_certificate(&self) -> bool {
        self.files.validity().is_some_and(|validity| validity.contains(&clock::now_ms()))
    }

    /// Returns why the last attempt has failed and what happens next; `None` if no certificate is due.
    pub fn failure(&self) -> Option<String> {
        let now_ms = clock::now_ms();
        let history = self.files.history(now_ms);
        if history.renewal_ms(self.files.validity()) > now_ms {
            return None;
        }
        let time = |at_ms: u64| utc_text(at_ms.max(now_ms));
        let (reason, by_hand) = if history.allowed_ms() > now_ms {
            (
                history.failure.as_deref().unwrap_or("The shop has made too many certificate requests."),
                format!(
                    "Because of the authority's limits, `bookend up` can't try again until {}.",
                    time(history.allowed_ms())
                ),
            )
        } else {
            (history.failure.as_deref()?, "To try again now, run `bookend up`.".to_owned())
        };
        Some(format!("{reason}\nIf the shop is open, it will try again on {}. {by_hand}", time(history.retry_ms())))
    }

    /// Does what is due, and returns the time of the next step in Unix milliseconds.
    async fn step(&self, urged_since_ms: Option<u64>) -> io::Result<u64> {
        let _lock = self.files.lock().await?;
        let now_ms = clock::now_ms();
        let mut history = self.files.history(now_ms);
        let validity = self.files.validity();
        if urged_since_ms.is_none() && self.has_certificate() && history.wants_advice(now_ms) {
            let window = async { Authority::connect(&self.settings, &self.files).await?.renewal_window().await };
            let window = window
                .await
                .inspect_err(|error| tracing::debug!(%error, "the authority did not suggest a renewal time"));
            history.advice = Advice::new(history.advice.take(), window.ok(), now_ms, rand::random()).into();
            self.files.write_history(&history)?;
        }
        let due_ms = history.next_order_ms(validity, urged_since_ms);
        if due_ms > now_ms {
            return Ok(due_ms);
        }
        self.order(history).await?;
        Ok(now_ms)
    }

    async fn order(&self, mut history: History) -> io::Result<()> {
        // First, so that a process that crashes or has a full disk does not ask again and again.
        history.begin_attempt(clock::now_ms());
        self.files.write_history(&history)?;
        match async { Authority::connect(&self.settings, &self.files).await?.order().await }.await {
            Ok(pem) => {
                self.files.write_certificate(&pem)?;
                history.record_certificate(self.files.validity(), clock::now_ms());
            }
            Err(error) => history.failure = Some(authority::explain(&error, &self.settings).await),
        }
        if let Some(error) = &history.failure {
            tracing::warn!(error, "the shop could not get a new certificate");
        } else {
            tracing::info!("the shop has a new certificate");
        }
        self.files.write_history(&history)
    }
}
