//! The calls to the authority, and the explanation of their errors.

use crate::certificate_id::certificate_id;
use crate::files::{Files, new_key};
use bytes::Bytes;
use config::AcmeSettings;
use futures::future::BoxFuture;
use http_body_util::BodyExt;
use instant_acme::{
    Account, AuthorizationStatus, BodyWrapper, BytesResponse, CertificateIdentifier, ChallengeType, Error, HttpClient,
    Identifier, Key, NewOrder, Order, OrderStatus, RetryPolicy,
};
use rcgen::{CertificateParams, DistinguishedName};
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivatePkcs8KeyDer};
use std::error::Error as StdError;
use std::ops::Range;
use std::time::Duration;

const REQUEST_TIMEOUT: Duration = Duration::from_secs(20);
/// How the shop waits for a validation, and for the certificate.
const POLLING: RetryPolicy = RetryPolicy::new().backoff(1.5).timeout(Duration::from_secs(90));

pub(crate) struct Authority<'a> {
    account: Account,
    settings: &'a AcmeSettings,
    files: &'a Files,
}

impl<'a> Authority<'a> {
    /// Finds the account of the shop's key, or creates it, which accepts the authority's terms.
    pub(crate) async fn connect(settings: &'a AcmeSettings, files: &'a Files) -> Result<Self, Error> {
        let http = tokio::task::spawn_blocking(web_client::with_system_roots).await.map_err(other)?.map_err(other)?;
        let http = Http(http.timeout(REQUEST_TIMEOUT).build().map_err(other)?);
        let der = PrivatePkcs8KeyDer::from(files.account_key().map_err(other)?.serialize_der());
        let key = (Key::from_pkcs8_der(der.clone_key())?, der.into());
        let (account, _) =
            Account::builder_with_http(Box::new(http)).create_from_key(key, settings.directory.to_string()).await?;
        Ok(Self { account, settings, files })
    }

    /// Returns when the present certificate should be renewed, in Unix milliseconds.
    pub(crate) async fn renewal_window(&self) -> Result<Range<u64>, Error> {
        let window = self.account.renewal_info(&self.present_certificate()?).await?.0.suggested_window;
        let [start, end] =
            [window.start, window.end].map(|time| u64::try_from(time.unix_timestamp()).unwrap_or(0) * 1000);
        Ok(start..end)
    }

    /// Returns a new chain and its key, in PEM.
    pub(crate) async fn order(&self) -> Result<String, Error> {
        let names = [Identifier::Dns(self.settings.url.host().into())];
        let renewal =
            async { self.account.new_order(&NewOrder::new(&names).replaces(self.present_certificate()?)).await };
        // An authority may not know `replaces`, or may count the certificate as replaced by an interrupted attempt.
        let mut order = match renewal.await {
            Ok(order) => order,
            Err(_) => self.account.new_order(&NewOrder::new(&names)).await?,
        };
        self.validate(&mut order).await?;
        let key = new_key().map_err(other)?;
        let mut request = CertificateParams::new([self.settings.url.host().to_owned()]).map_err(other)?;
        request.distinguished_name = DistinguishedName::new();
        order.finalize_csr(request.serialize_request(&key).map_err(other)?.der()).await?;
        Ok(format!("{}\n{}", order.poll_certificate(&POLLING).await?, key.serialize_pem()))
    }

    async fn validate(&self, order: &mut Order) -> Result<(), Error> {
        let mut authorizations = order.authorizations();
        if let Some(mut authorization) = authorizations.next().await.transpose()?
            && authorization.status == AuthorizationStatus::Pending
        {
            let mut challenge =
                authorization.challenge(ChallengeType::Http01).ok_or(Error::Unsupported("HTTP challenges"))?;
            self.files.write_challenge(challenge.key_authorization().as_str()).map_err(other)?;
            challenge.set_ready().await?;
        }
        if order.poll_ready(&POLLING).await? == OrderStatus::Ready {
            return Ok(());
        }
        // Let's Encrypt gives the reason in the challenge, not in the order.
        let mut authorizations = order.authorizations();
        let authorization = authorizations.next().await.transpose()?;
        let problem =
            authorization.and_then(|state| state.challenges.iter().find_map(|challenge| challenge.error.clone()));
        Err(problem.map_or_else(|| other("the authority gave no reason"), Error::Api))
    }

    fn present_certificate(&self) -> Result<CertificateIdentifier<'static>, Error> {
        certificate_id(&CertificateDer::from_pem_file(self.files.certificate_path()).map_err(other)?).map_err(other)
    }
}

/// Returns the cause of a failed attempt and its remedy, for an operator.
pub(crate) async fn explain(error: &Error, settings: &AcmeSettings) -> String {
    let authority = settings.directory.authority();
    match error {
        Error::Api(problem) => {
            let detail = problem.detail.as_deref().unwrap_or("no reason given").replace(char::is_control, " ");
            let remedy = match problem.r#type.as_deref().and_then(|kind| kind.rsplit(':').next()) {
                Some("connection" | "dns" | "unauthorized" | "incorrectResponse" | "tls") => {
                    describe_name(settings).await
                }
                Some("rejectedIdentifier" | "malformed") => "Check the spelling of the domain name.".into(),
                Some("caa") => "Allow this authority in the CAA record of your domain.".into(),
                _ => "This may be temporary.".into(),
            };
            format!("The authority {authority} says: {detail}\n{remedy}")
        }
        Error::Other(cause) if cause.is::<reqwest::Error>() => {
            let causes = std::iter::successors(Some(&**cause as &dyn StdError), |cause| (*cause).source());
            let cause = causes.last().map_or_default(ToString::to_string);
            format!(
                "The authority {authority} can't be reached: {cause}.\nIt may be down, or this machine may have no \
                 internet access."
            )
        }
        Error::Json(_) => format!(
            "{authority} did not respond like a certificate authority. It may be down, or acme_directory may be wrong."
        ),
        error => format!("The certificate request to {authority} failed: {error}."),
    }
}

async fn describe_name(settings: &AcmeSettings) -> String {
    let host = settings.url.host();
    let addresses = tokio::net::lookup_host((host, 0)).await.into_iter().flatten();
    let addresses: Vec<_> = addresses.map(|address| address.ip().to_string()).collect();
    if addresses.is_empty() {
        return format!(
            "{host} has no address. Check its spelling, and point it to this server in your domain's DNS settings."
        );
    }
    format!(
        "{host} points to {}. Its A and AAAA records must point only to this server, and the firewall must let port \
         {} through.",
        addresses.join(" and "),
        settings.http_port
    )
}

fn other(error: impl Into<Box<dyn StdError + Send + Sync>>) -> Error {
    Error::Other(error.into())
}

struct Http(reqwest::Client);

impl HttpClient for Http {
    fn request(&self, request: http::Request<BodyWrapper<Bytes>>) -> BoxFuture<'static, Result<BytesResponse, Error>> {
        let client = self.0.clone();
        Box::pin(async move {
            let (parts, body) = request.into_parts();
            let Ok(body) = body.collect().await;
            let request = http::Request::from_parts(parts, body.to_bytes()).try_into().map_err(other)?;
            Ok(http::Response::from(client.execute(request).await.map_err(other)?).into())
        })
    }
}
