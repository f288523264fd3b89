//! [`CheckoutVisit`]: one request to the checkout, and the responses that all its steps need.

use super::form::CheckoutForm;
use super::source::Source;
use crate::pages::{discount, draft};
use actix_web::cookie::Cookie;
use actix_web::{HttpRequest, HttpResponse};
use domain::Problem;
use domain::discount::CodeName;
use domain::order::Order;
use session::Session;
use shop::Shop;
use web::draft::Draft;
use web::failure::{PageRefusal, Retry, RetrySafety};
use web::page::see_other;
use web::visitor;

pub(super) struct CheckoutVisit<'a> {
    pub(super) shop: &'a Shop,
    pub(super) request: &'a HttpRequest,
    pub(super) session: Session,
    pub(super) source: Source,
    pub(super) form: CheckoutForm,
    /// The visitor's latest orders, if the page offers to finish their payments.
    pub(super) orders: Vec<Order>,
}

impl CheckoutVisit<'_> {
    pub(super) fn draft(&self) -> Draft {
        self.form.to_draft(self.source.draft_subject())
    }

    pub(super) fn draft_cookie(&self, draft: Draft) -> Cookie<'static> {
        draft::cookie(self.shop, self.request, &self.session, draft)
    }

    /// Returns an error page that sends this request again, with the same key.
    pub(super) fn retry_page(&self, problem: Problem, hint: RetrySafety) -> PageRefusal {
        PageRefusal::from(problem)
            .with_retry(Retry { action: self.source.href(), fields: self.form.sent.clone(), hint })
            .with_way_back(self.source.origin())
            .with_cookie(self.draft_cookie(self.draft()))
    }

    /// Redirects to another page, and keeps what the customer has entered.
    pub(super) fn leave(&self, to: &str) -> HttpResponse {
        let response = visitor::with_cookie(self.with_session(see_other(to)), &self.draft_cookie(self.draft()));
        match self.form.code.parse::<CodeName>() {
            Ok(name) if self.form.has_unchecked_code() => discount::with_cookie(self.request, name.as_str(), response),
            Ok(_) | Err(_) => response,
        }
    }

    pub(super) fn with_session(&self, response: HttpResponse) -> HttpResponse {
        visitor::with_session(self.shop, self.request, &self.session, response)
    }
}
