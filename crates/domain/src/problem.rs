//! Errors in the form of RFC 9457, with an additional field: whether it is certain that nothing happened.

mod kind;

pub use kind::ProblemKind;

use crate::Shortfall;
use crate::message::Message;
use serde::{Deserialize, Serialize};
use std::num::NonZeroU16;

/// An error response, between tiers and to callers of `/api/v1`.
///
/// Source: RFC 9457, "Problem Details for HTTP APIs"; `definite`, `field`, `lines`, `after_s` and `request_id` are
/// extension members.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[error("{status} {kind}: {detail}")]
pub struct Problem {
    /// A short stable name in kebab case, such as `sold-out`. Programs compare this, never `detail`.
    #[serde(rename = "type")]
    #[cfg_attr(feature = "openapi", schema(value_type = String, pattern = "^[a-z-]+$"))]
    pub kind: ProblemKind,
    /// The HTTP status.
    #[cfg_attr(feature = "openapi", schema(minimum = 400, maximum = 599))]
    pub status: u16,
    /// A human-readable explanation.
    pub detail: String,
    /// The detail as a value, which the desk words in its reader's language. Only tiers send it to each other.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(ignore))]
    pub value: Option<Box<Message>>,
    /// True: nothing has happened. False: the operation may have happened; repeat the request with the same key.
    pub definite: bool,
    /// The invalid part of the request, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(value_type = Option<String>))]
    pub field: Option<Box<str>>,
    /// The lines of a basket with too few units, if that is the problem.
    #[serde(default, skip_serializing_if = "<[_]>::is_empty")]
    #[cfg_attr(feature = "openapi", schema(value_type = Vec<Shortfall>, required = false))]
    pub lines: Box<[Shortfall]>,
    /// The seconds to wait before the next attempt, if known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(value_type = Option<u16>, minimum = 1))]
    pub after_s: Option<NonZeroU16>,
    /// The id of the request, to find it in the logs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(value_type = Option<String>))]
    pub request_id: Option<Box<str>>,
    /// The cause, for the log of the replica that answers the request. It is never sent.
    #[serde(skip)]
    pub reason: Option<Box<Reason>>,
}

/// The cause of a problem, as text for a log: which replica failed, and how.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reason(pub String);

impl Problem {
    /// An error after which nothing has happened.
    pub fn definite(kind: ProblemKind, detail: impl Into<String>) -> Self {
        Self {
            status: kind.status(),
            kind,
            detail: detail.into(),
            value: None,
            definite: true,
            field: None,
            lines: Box::default(),
            after_s: None,
            request_id: None,
            reason: None,
        }
    }

    /// Like [`Self::definite`], for an error that staff may read.
    pub fn from_message(kind: ProblemKind, message: impl Into<Message>) -> Self {
        let message = message.into();
        let problem = Self::definite(kind, message.to_string());
        Self { value: Some(Box::new(message)), ..problem }
    }

    /// Like [`Self::invalid`], for an error that staff may read.
    pub fn invalid_value(field: &str, message: impl Into<Message>) -> Self {
        Self::from_message(ProblemKind::Invalid, message).at(field)
    }

    pub fn message(&self) -> Message {
        self.value.as_deref().cloned().unwrap_or_else(|| Message::text(&self.detail))
    }

    /// An error after which the operation may have happened: the caller asks again with the same key.
    pub fn uncertain(kind: ProblemKind, detail: impl Into<String>) -> Self {
        Self { definite: false, ..Self::definite(kind, detail) }
    }

    /// Replaces the usual status of the problem's kind.
    #[must_use]
    pub fn with_status(self, status: u16) -> Self {
        Self { status, ..self }
    }

    /// Adds the invalid part of the request.
    #[must_use]
    pub fn at(mut self, field: &str) -> Self {
        self.field = Some(field.into());
        self
    }

    /// Adds the cause, for the log.
    #[must_use]
    pub fn because(mut self, reason: impl Into<String>) -> Self {
        self.reason = Some(Box::new(Reason(reason.into())));
        self
    }

    /// 429: too many requests. Nothing has happened; the caller can repeat the request after this many seconds.
    pub fn too_often(after_s: NonZeroU16, detail: impl Into<String>) -> Self {
        Self { after_s: Some(after_s), ..Self::definite(ProblemKind::RateLimited, detail) }
    }

    /// 400: a parameter is missing, or the body can't be read.
    pub fn missing(field: &str, detail: impl Into<String>) -> Self {
        Self::definite(ProblemKind::Missing, detail).at(field)
    }

    /// 422, for a sentence that starts with the name of the field and a colon.
    pub fn named(reason: impl Into<String>) -> Self {
        let reason = reason.into();
        let field = reason.split(':').next().unwrap_or_default().to_owned();
        Self::invalid(&field, reason)
    }

    /// 422: a parameter has the wrong type or is out of range.
    pub fn invalid(field: &str, detail: impl Into<String>) -> Self {
        Self::definite(ProblemKind::Invalid, detail).at(field)
    }
}
