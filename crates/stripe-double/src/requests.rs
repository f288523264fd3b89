//! Routes requests and validates their parameters. Stripe stores no error of this stage for an idempotency key.

use crate::error::Error;
use crate::parameters::{Parameters, TEXT_LIMIT, invalid_number, missing};
use crate::{Item, Operation, Request};
use std::collections::BTreeMap;
use std::ops::RangeInclusive;

/// The shortest and the longest life of a session, in seconds.
const LIFE: RangeInclusive<u64> = 30 * 60..=24 * 60 * 60;
const MAX_ITEMS: usize = 100;

const LOCALES: &[&str] = &[
    "auto", "ar", "bg", "cs", "da", "de", "el", "en", "en-GB", "es", "es-419", "et", "fi", "fil", "fr", "fr-CA", "he",
    "hi-IN", "hr", "hu", "id", "it", "ja", "ko", "lt", "lv", "ms", "mt", "nb", "nl", "pl", "pt", "pt-BR", "ro", "ru",
    "sk", "sl", "sv", "th", "tr", "vi", "zh", "zh-HK", "zh-TW",
];

/// Methods whose result is known when the customer leaves the page. The double simulates no others.
const PAYMENT_METHODS: &[&str] = &[
    "affirm",
    "afterpay_clearpay",
    "alipay",
    "amazon_pay",
    "bancontact",
    "blik",
    "card",
    "cashapp",
    "eps",
    "ideal",
    "kakao_pay",
    "klarna",
    "kr_card",
    "link",
    "mobilepay",
    "naver_pay",
    "p24",
    "paypal",
    "revolut_pay",
    "swish",
    "twint",
    "wechat_pay",
];

/// A valid request.
#[derive(Debug)]
pub(crate) enum Command {
    CreateSession(Box<NewSession>),
    RetrieveSession { id: String },
    ListSessions { query: ListQuery, status: Option<String> },
    ExpireSession { id: String },
    CreateRefund(NewRefund),
    ListRefunds(ListQuery),
    ListDisputes(ListQuery),
}

#[derive(Debug)]
pub(crate) struct NewSession {
    pub(crate) reference: Option<String>,
    pub(crate) description: Option<String>,
    pub(crate) items: Vec<Item>,
    pub(crate) currency: String,
    pub(crate) expires_ms: u64,
    pub(crate) email: Option<String>,
    pub(crate) locale: Option<String>,
    pub(crate) success_url: String,
    pub(crate) cancel_url: Option<String>,
    pub(crate) metadata: BTreeMap<String, String>,
}

#[derive(Debug)]
pub(crate) struct NewRefund {
    pub(crate) payment: String,
    /// `None` means all that is left.
    pub(crate) amount: Option<u64>,
    pub(crate) reason: Option<String>,
    pub(crate) metadata: BTreeMap<String, String>,
}

#[derive(Debug)]
pub(crate) struct ListQuery {
    /// In Unix seconds.
    pub(crate) created: RangeInclusive<u64>,
    pub(crate) payment: Option<String>,
    pub(crate) limit: usize,
    pub(crate) cursor: Option<Cursor>,
}

#[derive(Debug)]
pub(crate) enum Cursor {
    StartingAfter(String),
    EndingBefore(String),
}

pub(crate) fn route(method: &str, path: &str) -> Option<Operation> {
    let segments: Vec<&str> = path.strip_prefix("/v1/")?.split('/').collect();
    match (method, segments.as_slice()) {
        ("POST", ["checkout", "sessions"]) => Some(Operation::CreateSession),
        ("GET", ["checkout", "sessions"]) => Some(Operation::ListSessions),
        ("GET", ["checkout", "sessions", _]) => Some(Operation::RetrieveSession),
        ("POST", ["checkout", "sessions", _, "expire"]) => Some(Operation::ExpireSession),
        ("POST", ["refunds"]) => Some(Operation::CreateRefund),
        ("GET", ["refunds"]) => Some(Operation::ListRefunds),
        ("GET", ["disputes"]) => Some(Operation::ListDisputes),
        _ => None,
    }
}

pub(crate) fn validate(operation: Operation, request: &Request, now_ms: u64) -> Result<Command, Error> {
    let mut parameters = Parameters::new(request.parameters.clone());
    let id = request.path.split('/').nth(4).unwrap_or_default().to_owned();
    let command = match operation {
        Operation::CreateSession => Command::CreateSession(Box::new(read_session(&mut parameters, now_ms)?)),
        Operation::RetrieveSession => Command::RetrieveSession { id },
        Operation::ListSessions => Command::ListSessions {
            query: read_list_query(&mut parameters)?,
            status: parameters.choice("status", &["complete", "expired", "open"])?,
        },
        Operation::ExpireSession => Command::ExpireSession { id },
        Operation::CreateRefund => Command::CreateRefund(read_refund(&mut parameters)?),
        Operation::ListRefunds => Command::ListRefunds(read_list_query(&mut parameters)?),
        Operation::ListDisputes => Command::ListDisputes(read_list_query(&mut parameters)?),
    };
    parameters.finish()?;
    Ok(command)
}

fn read_session(parameters: &mut Parameters, now_ms: u64) -> Result<NewSession, Error> {
    parameters.choice("mode", &["payment"])?.ok_or_else(|| missing("mode"))?;
    check_session_options(parameters)?;
    let (items, currency) = read_items(parameters)?;
    Ok(NewSession {
        reference: parameters.text("client_reference_id", 200)?,
        description: parameters.text("payment_intent_data[description]", 1_000)?,
        items,
        currency,
        expires_ms: read_expiry(parameters, now_ms / 1_000)? * 1_000,
        email: read_email(parameters)?,
        locale: parameters.choice("locale", LOCALES)?,
        success_url: parameters.url("success_url")?.ok_or_else(|| missing("success_url"))?,
        cancel_url: parameters.url("cancel_url")?,
        metadata: parameters.metadata("metadata")?,
    })
}

/// Checks the parameters that change nothing in the simulation.
fn check_session_options(parameters: &mut Parameters) -> Result<(), Error> {
    parameters.choice("ui_mode", &["hosted_page"])?;
    parameters.choice("submit_type", &["auto", "book", "donate", "pay"])?;
    parameters.choice("adaptive_pricing[enabled]", &["true", "false"])?;
    parameters.choice("managed_payments[enabled]", &["false"])?;
    parameters.choice("payment_intent_data[capture_method]", &["automatic", "automatic_async"])?;
    parameters.metadata("payment_intent_data[metadata]")?;
    let mut index = 0;
    while parameters.choice(&format!("allowed_payment_method_types[{index}]"), PAYMENT_METHODS)?.is_some() {
        index += 1;
    }
    Ok(())
}

/// Returns the items, and their one currency.
fn read_items(parameters: &mut Parameters) -> Result<(Vec<Item>, String), Error> {
    let mut items = Vec::new();
    let mut currencies = Vec::new();
    while parameters.has_prefix(&format!("line_items[{}]", items.len())) {
        if items.len() == MAX_ITEMS {
            let error = Error::invalid(format!("A session can have at most {MAX_ITEMS} line items."));
            return Err(error.with_parameter("line_items"));
        }
        let prefix = format!("line_items[{}]", items.len());
        currencies.push(read_currency(parameters, &format!("{prefix}[price_data][currency]"))?);
        items.push(read_item(parameters, &prefix)?);
    }
    currencies.dedup();
    match currencies.as_slice() {
        [] => Err(missing("line_items")),
        [currency] => Ok((items, currency.clone())),
        _ => Err(Error::invalid("All line items must have the same currency.").with_parameter("line_items")),
    }
}

fn read_item(parameters: &mut Parameters, prefix: &str) -> Result<Item, Error> {
    let name = format!("{prefix}[price_data][product_data][name]");
    let unit_amount = format!("{prefix}[price_data][unit_amount]");
    let quantity = format!("{prefix}[quantity]");
    parameters.text(&format!("{prefix}[price_data][product_data][description]"), TEXT_LIMIT)?;
    Ok(Item {
        name: parameters.text(&name, TEXT_LIMIT)?.ok_or_else(|| missing(&name))?,
        unit_amount: parameters.number(&unit_amount)?.ok_or_else(|| missing(&unit_amount))?,
        quantity: read_positive(parameters, &quantity)?.ok_or_else(|| missing(&quantity))?,
    })
}

fn read_currency(parameters: &mut Parameters, name: &str) -> Result<String, Error> {
    let currency = parameters.text(name, TEXT_LIMIT)?.ok_or_else(|| missing(name))?;
    if currency.len() != 3 || !currency.bytes().all(|letter| letter.is_ascii_lowercase()) {
        return Err(Error::invalid(format!("Invalid currency: {currency}.")).with_parameter(name));
    }
    Ok(currency)
}

fn read_positive(parameters: &mut Parameters, name: &str) -> Result<Option<u64>, Error> {
    match parameters.number(name)? {
        Some(0) => Err(invalid_number(name, "This value must be greater than or equal to 1.")),
        number => Ok(number),
    }
}

/// Returns `expires_at`. Both times are in Unix seconds.
fn read_expiry(parameters: &mut Parameters, now: u64) -> Result<u64, Error> {
    let expiry = parameters.number("expires_at")?.unwrap_or(now + LIFE.end());
    if !LIFE.contains(&expiry.saturating_sub(now)) {
        let message = "The `expires_at` timestamp must be 30 minutes to 24 hours after the creation of the session.";
        return Err(Error::invalid(message).with_parameter("expires_at"));
    }
    Ok(expiry)
}

fn read_email(parameters: &mut Parameters) -> Result<Option<String>, Error> {
    let is_valid = |email: &str| {
        let has_parts = email.split_once('@').is_some_and(|(name, host)| !name.is_empty() && host.contains('.'));
        has_parts && !email.contains(char::is_whitespace)
    };
    match parameters.text("customer_email", 800)? {
        Some(email) if !is_valid(&email) => {
            let error = Error::invalid(format!("Invalid email address: {email}"));
            Err(error.with_code("email_invalid").with_parameter("customer_email"))
        }
        email => Ok(email),
    }
}

fn read_refund(parameters: &mut Parameters) -> Result<NewRefund, Error> {
    Ok(NewRefund {
        payment: parameters.text("payment_intent", TEXT_LIMIT)?.ok_or_else(|| missing("payment_intent"))?,
        amount: read_positive(parameters, "amount")?,
        reason: parameters.choice("reason", &["duplicate", "fraudulent", "requested_by_customer"])?,
        metadata: parameters.metadata("metadata")?,
    })
}

fn read_list_query(parameters: &mut Parameters) -> Result<ListQuery, Error> {
    let limit = usize::try_from(read_positive(parameters, "limit")?.unwrap_or(10)).ok().filter(|limit| *limit <= 100);
    let limit = limit.ok_or_else(|| invalid_number("limit", "This value must be less than or equal to 100."))?;
    let cursor = match (parameters.text("starting_after", TEXT_LIMIT)?, parameters.text("ending_before", TEXT_LIMIT)?) {
        (None, None) => None,
        (Some(id), None) => Some(Cursor::StartingAfter(id)),
        (None, Some(id)) => Some(Cursor::EndingBefore(id)),
        (Some(_), Some(_)) => {
            let error = Error::invalid("You may only specify one of these parameters: ending_before, starting_after.");
            return Err(error.with_code("parameters_exclusive"));
        }
    };
    let payment = parameters.text("payment_intent", TEXT_LIMIT)?;
    Ok(ListQuery { created: read_period(parameters)?, payment, limit, cursor })
}

fn read_period(parameters: &mut Parameters) -> Result<RangeInclusive<u64>, Error> {
    let exact = parameters.number("created")?;
    let after = parameters.number("created[gt]")?.map(|time| time.saturating_add(1));
    let before = parameters.number("created[lt]")?.map(|time| time.saturating_sub(1));
    let first = [exact, after, parameters.number("created[gte]")?].into_iter().flatten().max();
    let last = [exact, before, parameters.number("created[lte]")?].into_iter().flatten().min();
    Ok(first.unwrap_or(0)..=last.unwrap_or(u64::MAX))
}
