//! Detects price changes, so that nothing is bought at a price that this frontend knows to be outdated.
//!
//! A form sends the price that is shown beside its button. If the price has changed, the response is the page again, with both
//! prices. The checkout has its own check, of the total. A form without a price is not checked.

use actix_web::HttpRequest;
use domain::ItemId;
use shop::Shop;
use web::visitor;

/// The former and the new price, in words.
pub(super) struct NewPrice {
    /// The id of the form that buys the book at the new price.
    pub(super) form: String,
    /// `“Emma” cost €12.50`
    pub(super) before: String,
    /// `when you looked, and costs €14.00 now.`
    pub(super) now: String,
}

impl NewPrice {
    /// Returns the window title. If the price has changed, the title says so, because a screen reader reads it first.
    pub(super) fn titled(new_price: Option<&Self>, request: &HttpRequest, title: &str) -> String {
        if new_price.is_some() { visitor::texts(request).layout().check_form_title(title) } else { title.to_owned() }
    }

    /// Returns the new price if the book no longer costs `shown_cents`. Returns `None` if the price is unchanged,
    /// or if no catalog answers; the purchase then shows the error.
    pub(super) async fn if_changed(
        shop: &Shop,
        request: &HttpRequest,
        item: ItemId,
        shown_cents: Option<u64>,
        form: impl Into<String>,
    ) -> Option<Self> {
        let shown_cents = shown_cents?;
        let book = shop.books.browse.book(item, &visitor::seen(request, &shop.people.signer)).await.ok()?;
        let (state, texts) = (book.value.state(), visitor::texts(request));
        let now = u64::from(state.price_at(serve::clock::now_ms()).cents());
        let money = |cents| texts.money(cents, &shop.currency);
        (now != shown_cents).then(|| Self {
            form: form.into(),
            before: texts.checkout().previous_price(texts.offer_title(state), money(shown_cents)),
            now: texts.checkout().when_last_seen_and_now(money(now)),
        })
    }
}
