//! Error pages: each says what happened and what the visitor can do now.

use crate::page::{Frame, page, status_of};
use crate::paths::{INTERNAL, PATHS, is_under};
use crate::visitor;
use actix_web::body::{BoxBody, MessageBody};
use actix_web::dev::{ServiceRequest, ServiceResponse};
use actix_web::http::StatusCode;
use actix_web::http::header::{ACCEPT, CONTENT_LANGUAGE, CONTENT_TYPE, HeaderValue, RETRY_AFTER, VARY};
use actix_web::middleware::Next;
use actix_web::web::Data;
use actix_web::{Error, HttpRequest, HttpResponse, ResponseError};
use askama::Template;
use domain::{Problem, ProblemKind};
use serve::{reply, request_id};
use shop::Shop;
use shop::checkout::PurchaseError;
use std::num::NonZeroU16;
use text::say::{Failure, Say};

/// An error that is shown as a page.
#[derive(Debug, thiserror::Error)]
#[error("{problem}")]
pub struct PageRefusal {
    problem: Box<Problem>,
    retry: Option<Box<Retry>>,
    reload: Option<&'static str>,
    way_back: Option<WayBack>,
}

/// A link to the page from which the visitor came.
#[derive(Debug)]
struct WayBack {
    href: String,
    to: Back,
}

/// The kind of that page.
#[derive(Clone, Copy, Debug)]
enum Back {
    Page,
    List,
    Lists,
}

/// A request that the visitor may send again: a purchase with the same key, or a change that was not made.
#[derive(Clone, Debug)]
pub struct Retry {
    /// The address of the form.
    pub action: String,
    /// The hidden fields of the form.
    pub fields: Vec<(&'static str, String)>,
    /// Why a retry is safe.
    pub hint: RetrySafety,
}

/// Why a retry is safe.
#[derive(Clone, Copy, Debug)]
pub enum RetrySafety {
    /// The same key never creates a second order.
    BuysOnce,
    /// The failed request has certainly changed nothing.
    NothingChanged,
}

impl From<Problem> for PageRefusal {
    fn from(problem: Problem) -> Self {
        Self { problem: Box::new(problem), retry: None, reload: None, way_back: None }
    }
}

impl PageRefusal {
    /// Adds a form that tries again.
    #[must_use]
    pub fn with_retry(mut self, retry: Retry) -> Self {
        self.retry = Some(Box::new(retry));
        self
    }

    /// Adds a link that reloads the page at `href`, if the error is temporary (503).
    #[must_use]
    pub fn of_page(mut self, href: &'static str) -> Self {
        self.reload = Some(href).filter(|_| self.problem.status == 503);
        self
    }

    /// Adds a link to the page from which the visitor came.
    #[must_use]
    pub fn with_way_back(mut self, href: String) -> Self {
        self.way_back = Some(WayBack { href, to: Back::Page });
        self
    }

    /// Adds a link to this list, or to all lists if `list` is empty.
    #[must_use]
    pub fn with_way_back_to_list(mut self, list: &str) -> Self {
        self.way_back = Some(match list {
            "" => WayBack { href: "/lists".to_owned(), to: Back::Lists },
            list => WayBack { href: format!("/lists/{list}"), to: Back::List },
        });
        self
    }
}

/// Returns the status only. [`as_pages`] renders the page, because it knows the request.
impl ResponseError for PageRefusal {
    fn status_code(&self) -> StatusCode {
        status_of(&self.problem)
    }

    fn error_response(&self) -> HttpResponse<BoxBody> {
        HttpResponse::new(self.status_code())
    }
}

impl PageRefusal {
    /// Renders the page for this request.
    fn page(&self, request: &HttpRequest) -> HttpResponse<BoxBody> {
        let (say, status) = (visitor::say(request), self.status_code());
        let (title, help) = words(say, status, &self.problem.kind);
        let mut answer = page(
            status,
            &FailurePage {
                frame: Frame::titled(request, title).unlisted(),
                code: status.as_u16(),
                title,
                help,
                detail: self.detail(request, say),
                retry: self.retry.as_deref(),
                hint: self.retry.as_ref().map(|retry| match retry.hint {
                    RetrySafety::BuysOnce => say.failures.buys_once,
                    RetrySafety::NothingChanged => say.failures.nothing_changed,
                }),
                lists: self.is_of_orders() && has_lists(request),
                reload: self.reload,
                way_back: self.way_back.as_ref().map(|way| {
                    let words = match way.to {
                        Back::Page => say.failures.back,
                        Back::List => say.failures.back_to_list,
                        Back::Lists => say.failures.back_to_lists,
                    };
                    (way.href.as_str(), words)
                }),
                request_id: request_id::current().filter(|_| status.is_server_error()).map(|id| id.to_string()),
            },
        );
        if matches!(status.as_u16(), 429 | 503) {
            answer.headers_mut().insert(RETRY_AFTER, self.problem.after_s.map_or(1, NonZeroU16::get).into());
        }
        reply::explain(answer, &self.problem)
    }

    /// Whether the error is that nothing can be bought now.
    fn is_of_orders(&self) -> bool {
        self.problem.status == 503
            && matches!(self.problem.kind, ProblemKind::CheckoutUnavailable | ProblemKind::NotNow)
    }

    /// Returns what is wrong, if the title does not say it. On internal pages, this is the problem's own text.
    fn detail(&self, request: &HttpRequest, say: &Say) -> Option<&str> {
        let own = Some(self.problem.detail.as_str()).filter(|own| !own.is_empty());
        let own = own.filter(|_| is_under(request.path(), &INTERNAL));
        own.or_else(|| wrong(say, &self.problem)).filter(|_| says_more(self.status_code()))
    }
}

#[derive(Template)]
#[template(path = "pages/failure.html")]
struct FailurePage<'a> {
    frame: Frame,
    code: u16,
    title: &'static str,
    help: &'static str,
    detail: Option<&'a str>,
    retry: Option<&'a Retry>,
    hint: Option<&'static str>,
    /// Whether to suggest lists, which work while nothing can be bought.
    lists: bool,
    reload: Option<&'static str>,
    /// The address and the label of the link.
    way_back: Option<(&'a str, &'static str)>,
    request_id: Option<String>,
}

/// Returns the problem of a purchase that was not made. Its page must not promise that stranded units are back within seconds,
/// so they have a problem type of their own here. In the API they are `held-elsewhere`, as in the first release.
pub fn of_purchase(why: &PurchaseError) -> Problem {
    let problem = Problem::from(why);
    match why {
        PurchaseError::Refused(refused) if refused.is_stranded() => Problem { kind: ProblemKind::Stranded, ..problem },
        _ => problem,
    }
}

/// Returns the text for a status: what happened, and what the visitor can do now.
fn words(say: &Say, status: StatusCode, kind: &ProblemKind) -> Failure {
    let said = &say.failures;
    match (status.as_u16(), kind) {
        (400, _) => said.incomplete,
        (403, ProblemKind::WrongListToken | ProblemKind::ReadOnlyLink) => said.not_of_list,
        (403, _) => said.not_of_page,
        (404, ProblemKind::NoCarts | ProblemKind::NoAccounts) => said.no_carts,
        (404, ProblemKind::NoSuchOrder) => said.no_order,
        (404, ProblemKind::NoSuchList) => said.no_list,
        (404, _) => said.not_here,
        (405, _) => said.not_like_that,
        (410, _) => said.gone,
        (413, _) => said.too_large,
        (415, _) => said.other_form,
        (422, _) => said.wrong,
        (429, _) => said.slower,
        (503, ProblemKind::CatalogUnavailable) => said.no_catalog,
        (503, ProblemKind::SearchNotReady) => said.no_search,
        (503, ProblemKind::OrdersUnavailable) => said.orders_out_of_reach,
        (503, ProblemKind::ListUncertain) => said.list_unsure,
        (503, ProblemKind::CartReplicasUnavailable) => said.lists_out_of_reach,
        (503, ProblemKind::HeldElsewhere | ProblemKind::NeedsPatience) => said.copy_out_of_reach,
        (503, ProblemKind::Stranded) => said.copy_stranded,
        (503, ProblemKind::CartUnavailable) => said.carts_out_of_reach,
        (503, ProblemKind::CartUncertain) => said.cart_unsure,
        (503, ProblemKind::CheckoutUncertain) => said.checkout_unsure,
        (503, ProblemKind::AccountsUnavailable | ProblemKind::Busy) => said.accounts_out_of_reach,
        (503, ProblemKind::NoAnswer) => said.order_unsure,
        (503, ProblemKind::CheckoutUnavailable | ProblemKind::NotNow) => said.not_bought,
        (503, _) => said.paused,
        _ => said.broken,
    }
}

/// Returns what is wrong with the request, by the problem's type and field. The problem's own text is in English and for
/// programs.
pub fn wrong(say: &Say, problem: &Problem) -> Option<&'static str> {
    let said = &say.wrong;
    Some(match (&problem.kind, problem.field.as_deref()) {
        (ProblemKind::WrongToken | ProblemKind::WrongListToken, _) => said.token,
        (ProblemKind::ReadOnlyLink, _) => said.read_only,
        (ProblemKind::NoSuchTopic, _) => said.topic,
        (ProblemKind::NoSuchBookForList, _) => said.book,
        (ProblemKind::OtherBasket, _) => said.basket,
        (_, Some("quantity" | "count")) => said.copies,
        (_, Some("key")) => said.key,
        (_, Some("q")) => said.query,
        (_, Some("cursor")) => said.cursor,
        (_, Some("min_price" | "max_price")) => said.price,
        (_, Some("what")) => said.line,
        (ProblemKind::Invalid, Some("name")) => said.name,
        (ProblemKind::Invalid, Some("by")) => said.by,
        (ProblemKind::Invalid, Some("note")) => said.note,
        (ProblemKind::Invalid, Some("kind")) => said.kind,
        (ProblemKind::Invalid, Some("list")) => said.link,
        (ProblemKind::Invalid, Some("item")) => said.not_there,
        (ProblemKind::Invalid, Some("items" | "fields" | "bytes" | "value" | "actors")) => said.full,
        (ProblemKind::Missing, _) | (_, Some("do")) => said.form,
        _ => return None,
    })
}

fn has_lists(request: &HttpRequest) -> bool {
    request.app_data::<Data<Shop>>().is_some_and(|shop| shop.carts.are_enabled())
}

/// Whether a page can say more than its title. If the shop is unavailable or broken, it can't.
fn says_more(status: StatusCode) -> bool {
    !matches!(status.as_u16(), 405 | 500 | 503)
}

/// Whether an error of this request is shown as a page: always below the paths of pages, elsewhere if the client accepts HTML.
/// The API handles its own errors.
pub fn wants_page(request: &HttpRequest) -> bool {
    let path = request.path();
    if path == "/" || is_under(path, &PATHS) {
        return true;
    }
    let accepts = request.headers().get(ACCEPT).and_then(|value| value.to_str().ok()).unwrap_or_default();
    accepts.contains("text/html")
}

/// Turns every error below the paths of pages into a page, whether it comes from a handler, an extractor, the router or the
/// framework. Adds the language to every page, and the request headers that decide it.
///
/// # Errors
/// Errors of inner middleware.
pub async fn as_pages<B>(request: ServiceRequest, next: Next<B>) -> Result<ServiceResponse<BoxBody>, Error>
where
    B: MessageBody + 'static,
{
    let response = next.call(request).await?.map_into_boxed_body();
    let mut response = if is_page(&response) { response } else { with_page(response) };
    if is_page(&response) {
        let language = HeaderValue::from_static(visitor::language(response.request()).tag());
        let headers = response.headers_mut();
        headers.insert(CONTENT_LANGUAGE, language);
        headers.append(VARY, HeaderValue::from_static("accept-language, cookie"));
    }
    Ok(response)
}

fn is_page(response: &ServiceResponse<BoxBody>) -> bool {
    response.headers().get(CONTENT_TYPE).is_some_and(|media| media.as_bytes().starts_with(b"text/html"))
}

/// Returns the problem of an error that no handler has described, such as one of the web framework.
fn undescribed(answer: &HttpResponse) -> Problem {
    let kind = match answer.status() {
        StatusCode::NOT_FOUND => ProblemKind::NoSuchRoute,
        StatusCode::METHOD_NOT_ALLOWED => ProblemKind::MethodNotAllowed,
        status if status.is_server_error() => ProblemKind::Internal,
        _ => ProblemKind::Refused,
    };
    let problem = Problem::definite(answer.status().as_u16(), kind, "");
    match answer.error().filter(|_| answer.status().is_server_error()) {
        Some(error) => problem.because(error.to_string()),
        None => problem,
    }
}

/// Replaces an error with a page if the client should get one.
fn with_page(response: ServiceResponse<BoxBody>) -> ServiceResponse<BoxBody> {
    let refusal = response.response().error().and_then(|error| error.as_error::<PageRefusal>());
    let status = response.status();
    let fails = status.is_client_error() || status.is_server_error();
    let mut new = match refusal {
        Some(refusal) => refusal.page(response.request()),
        None if fails && wants_page(response.request()) => {
            let mut page = PageRefusal::from(undescribed(response.response())).page(response.request());
            reply::explain_as(response.response(), &mut page);
            page
        }
        None => return response,
    };
    let (request, old) = response.into_parts();
    for (name, value) in old.headers() {
        if !new.headers().contains_key(name) && name != actix_web::http::header::CONTENT_LENGTH {
            new.headers_mut().append(name.clone(), value.clone());
        }
    }
    ServiceResponse::new(request, new)
}
