//! The draft of a customer's checkout, which the basket and the checkout share.
//!
//! An order ends the draft, unless it has yet to be paid online. The draft then rests, and comes back if that payment is given up.

use super::discount;
use actix_web::HttpRequest;
use actix_web::cookie::Cookie;
use domain::event::EventKind;
use order_rules::online_payment::is_awaited;
use session::Session;
use shop::Shop;
use shop::orders::progress::online::is_abandoned;
use web::draft::{Draft, DraftCookie, PlacedDraft};

/// Returns the visitor's draft. A member keeps the one that they began as a guest.
pub(super) async fn load(shop: &Shop, request: &HttpRequest, session: &Session) -> Draft {
    let draft = DraftCookie::CHECKOUT.read(shop, request, session.buyers().map(|buyer| buyer.as_str().to_owned()));
    let Some(placed) = &draft.placed else { return draft };
    match shop.order_reader.by_link(&placed.link, Some(session)).await {
        Ok(receipt) if is_abandoned(&receipt.order) && !receipt.order.has_event(&EventKind::Erased) => draft,
        // Nothing of it is needed any more. It differs from an empty draft, so the basket removes its cookie.
        Ok(receipt) if !is_awaited(&receipt.order) => {
            Draft { placed: Some(PlacedDraft::default()), ..Draft::default() }
        }
        Ok(_) | Err(_) => Draft::default(),
    }
}

/// Returns the discount code that the visitor has entered before; empty if there is none.
pub(super) fn code(request: &HttpRequest, draft: &Draft) -> String {
    let remembered = Some(discount::remembered(request)).filter(|code| !code.is_empty());
    remembered.or_else(|| Some(draft.placed.as_ref()?.code.clone())).unwrap_or_default()
}

pub(super) fn cookie(shop: &Shop, request: &HttpRequest, session: &Session, draft: Draft) -> Cookie<'static> {
    DraftCookie::CHECKOUT.write(shop, request, session.buyer().as_str(), draft)
}
