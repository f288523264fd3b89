//! Why a copy was not sent or read, and how that follows from the answer of a storage service. Pure.

use roxmltree::Document;
use serde::{Deserialize, Serialize};

/// S3 refuses a signature whose time is 15 minutes off. A smaller difference is reported too, because the request has failed.
const MAX_CLOCK_OFFSET_MS: u64 = 10 * domain::MINUTE_MS;
/// Maximum characters that are quoted from an answer.
const MAX_QUOTE: usize = 200;
/// Errors after which the same request may succeed, whatever their status.
const TRANSIENT_CODES: [&str; 6] =
    ["InternalError", "SlowDown", "RequestTimeout", "OperationAborted", "IncompleteBody", "BadDigest"];

/// The kind of a failure, from which the advice to the owner follows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Cause {
    /// The service does not answer, or has an error of its own.
    Unreachable,
    WrongKey,
    /// The key is valid, but may not do this.
    Forbidden,
    NoBucket,
    NoFile,
    WrongRegion,
    /// This machine's clock is off.
    Clock,
    /// The bucket or the account is full.
    NoRoom,
    /// The account has used up its downloads or requests.
    UsageLimit,
    /// The answer is none that S3 would give to this request.
    Unexpected,
    /// The bucket has files of a later restore of this shop.
    Outdated,
    /// The shop runs on older data than the bucket has.
    LostChanges,
    /// The shop's own data can't be read, or its disk can't be written.
    Shop,
}

impl Cause {
    /// Whether the shop runs on older data than its bucket has. That does not pass by itself, and every sale makes it worse.
    pub const fn is_old_data(self) -> bool {
        matches!(self, Self::LostChanges | Self::Outdated)
    }

    /// Says what is wrong, in English.
    pub const fn summary(self) -> &'static str {
        match self {
            Self::Unreachable => "the storage service is not responding",
            Self::WrongKey => "the storage service does not accept the key ID or the secret key",
            Self::Forbidden => "the key needs permission to list, read, write and delete files in this bucket",
            Self::NoBucket => "the bucket does not exist",
            Self::NoFile => "a file is missing from the bucket",
            Self::WrongRegion => "the bucket is in another region",
            Self::Clock => "this machine's clock is wrong",
            Self::NoRoom => "the bucket is full",
            Self::UsageLimit => "the storage account has reached its limit for downloads or requests",
            Self::Unexpected => "the endpoint does not respond like an S3 service",
            Self::Outdated => "the shop was restored on another server, which now uses the bucket",
            Self::LostChanges => "the bucket has changes that this shop has lost",
            Self::Shop => "the copy can't be made on this machine",
        }
    }
}

/// A cause with its details.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, thiserror::Error)]
#[error("{} ({detail})", cause.summary())]
pub struct Failure {
    pub cause: Cause,
    /// What the service or the system said. It has no secret, but may name files.
    pub detail: String,
}

impl Failure {
    pub fn new(cause: Cause, detail: impl Into<String>) -> Self {
        Self { cause, detail: detail.into() }
    }

    /// The failure of the shop's own data or disk.
    #[expect(clippy::needless_pass_by_value, reason = "for `map_err(Failure::local)`")]
    pub fn local(error: impl ToString) -> Self {
        Self::new(Cause::Shop, error.to_string())
    }

    /// Explains an error response. `clock_offset_ms` is the difference between its date and this machine's clock.
    pub(crate) fn from_response(status: u16, body: &str, clock_offset_ms: u64) -> Self {
        // A service may send spaces first, to keep the connection open.
        let document = Document::parse(body.trim_start()).ok();
        let element = |name: &str| document.as_ref()?.descendants().find(|node| node.has_tag_name(name))?.text();
        let [code, message] = ["Code", "Message"].map(|name| element(name).unwrap_or_default().trim());
        let is_about =
            |words: &[&str]| words.iter().any(|word| format!("{code} {message}").to_lowercase().contains(word));
        let is_limit = is_about(&["quota", "cap exceeded", "cap_exceeded", "capexceeded"]);
        let cause = match (status, code) {
            (_, "RequestTimeTooSkewed") => Cause::Clock,
            (400..=403, _) if clock_offset_ms > MAX_CLOCK_OFFSET_MS => Cause::Clock,
            (_, "InvalidAccessKeyId" | "SignatureDoesNotMatch" | "InvalidToken") | (401, _) => Cause::WrongKey,
            (_, "NoSuchBucket" | "InvalidBucketName") => Cause::NoBucket,
            (_, "NoSuchKey" | "NoSuchUpload") => Cause::NoFile,
            (_, "PermanentRedirect") => Cause::WrongRegion,
            (400, _) if is_about(&["region"]) => Cause::WrongRegion,
            (400, _) if is_about(&["credential", "access key"]) => Cause::WrongKey,
            (507, _) => Cause::NoRoom,
            _ if status == 429 || TRANSIENT_CODES.contains(&code) => Cause::Unreachable,
            _ if is_limit && is_about(&["download", "bandwidth", "egress", "transaction"]) => Cause::UsageLimit,
            _ if is_limit || is_about(&["storagefull"]) => Cause::NoRoom,
            (501, _) | (_, "InvalidPart" | "EntityTooSmall") => Cause::Unexpected,
            (_, "AccessDenied") => Cause::Forbidden,
            (200 | 408 | 500.., _) => Cause::Unreachable,
            (403, _) if !code.is_empty() => Cause::Forbidden,
            _ => Cause::Unexpected,
        };
        let quote: String =
            format!("{code} {message}").chars().filter(|letter| !letter.is_control()).take(MAX_QUOTE).collect();
        Self::new(cause, format!("HTTP {status} {}", quote.trim()).trim())
    }
}

/// Whether a body is an error of S3, which can also come with status 200. An error that is cut off must not pass for a success, so
/// the body is not parsed.
pub(crate) fn is_error(body: &str) -> bool {
    (body.contains("<Error>") || body.contains("<Error ")) && body.contains("<Code>")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn body(code: &str, message: &str) -> String {
        format!("<?xml version=\"1.0\"?>\n<Error><Code>{code}</Code><Message>{message}</Message></Error>")
    }

    #[test]
    fn each_error_has_its_cause() {
        for (status, code, message, cause) in [
            (403, "SignatureDoesNotMatch", "", Cause::WrongKey),
            (403, "InvalidAccessKeyId", "", Cause::WrongKey),
            (403, "AccessDenied", "Access Denied", Cause::Forbidden),
            (403, "AccessDenied", "Storage cap exceeded", Cause::NoRoom),
            (403, "AccessDenied", "download bandwidth or transaction (Class B) cap exceeded", Cause::UsageLimit),
            (403, "AccessDenied", "Transaction cap exceeded", Cause::UsageLimit),
            (429, "TooManyRequests", "Request quota exceeded", Cause::Unreachable),
            (200, "ServiceUnavailable", "", Cause::Unreachable),
            (501, "NotImplemented", "", Cause::Unexpected),
            (404, "NoSuchBucket", "", Cause::NoBucket),
            (400, "AuthorizationQueryParametersError", "X-Amz-Credential: the region is wrong", Cause::WrongRegion),
            (400, "XMinioAdminBucketQuotaExceeded", "", Cause::NoRoom),
            (507, "", "", Cause::NoRoom),
            (503, "SlowDown", "", Cause::Unreachable),
            (200, "InternalError", "", Cause::Unreachable),
            (404, "", "", Cause::Unexpected),
        ] {
            assert_eq!(Failure::from_response(status, &body(code, message), 0).cause, cause, "{code} {message}");
        }
    }

    #[test]
    fn a_refusal_with_another_time_blames_the_clock() {
        let failure = Failure::from_response(403, &body("AccessDenied", "Request has expired"), 3_600_000);
        assert_eq!(failure.to_string(), "this machine's clock is wrong (HTTP 403 AccessDenied Request has expired)");
    }

    #[test]
    fn a_result_is_no_error() {
        assert!(is_error(&body("InternalError", "")) && !is_error("<CompleteMultipartUploadResult/>"));
    }
}
