//! Renders the checkout.

use super::cards::{CardField, EnteredCards};
use super::choices::{DeliveryChoice, PaymentChoice, ProviderState, collection_hint, payment_choices};
use super::form::{CheckoutForm, OPEN};
use super::notice::{Comparison, Notice, Occasion};
use super::summary::Summary;
use super::waits::Waits;
use super::{CheckoutVisit, Source, is_same_purchase};
use crate::pages::discount::{self, CodeField, EnteredCode};
use crate::pages::line::{CartWords, MergeWords, Short, quote_lines};
use crate::pages::obstacles::{Obstacles, limit_ahead};
use actix_web::HttpResponse;
use askama::Template;
use domain::Fulfilment;
use domain::customer::{Handover, Payment};
use domain::order::Order;
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use pricing::Contents;
use public_api::v1::Cart;
use settings::{Setting, ShopSettings, payment_method};
use shop::Shop;
use shop::buying::cart::CartSnapshot;
use shop::orders::payment_provider::Status;
use shop::orders::progress::{prepaid_terms, waiting_terms};
use text::{MarkedText, Texts};
use uuid::Uuid;
use web::customer_form::ContactHints;
use web::failure::PageResult;
use web::field::{Control, Field};
use web::form_error::Error;
use web::form_fields::Fields;
use web::page::{Frame, private_page};
use web::payment_choice::online_obstacle;
use web::rate_choice::RateChoice;
use web::static_files::{CHECKOUT_SCRIPT_HREF, CHECKOUT_STYLE_HREF};
use web::visitor;

#[derive(Template)]
#[template(path = "pages/checkout.html")]
#[expect(clippy::struct_excessive_bools, reason = "each shows a part of the page")]
struct CheckoutPage<'a> {
    frame: Frame,
    script: &'static str,
    source: &'a Source,
    form: &'a CheckoutForm,
    errors: &'a [Error],
    token: String,
    /// The idempotency key of the form.
    key: String,
    notice: Option<Notice>,
    /// The page of the order that this checkout would repeat.
    repeated_order: Option<String>,
    obstacles: Obstacles,
    /// Books that were in both carts, if a guest's cart has just been merged into a member's.
    merge: Option<Vec<MergeWords>>,
    fields: CustomerFields,
    collection_hint: String,
    /// `None` if the shop does not deliver.
    delivery: Option<DeliveryChoice>,
    is_delivery: bool,
    payments: Vec<PaymentChoice>,
    cart: CartWords,
    waits: Waits,
    /// Whether books that have to come first are paid at once.
    is_prepaid: bool,
    /// The label of the field for codes and cards; `None` in a shop that has neither.
    code_label: Option<&'static str>,
    code: Option<CodeField>,
    card_field: CardField,
    /// The chosen way to pay, as the form sends it.
    payment: &'static str,
    /// What each order has and costs, if the checkout makes two.
    two_orders: Option<[String; 2]>,
    /// What follows from a first or only order that has to wait for books.
    waiting_terms: Option<String>,
    summary: Summary,
    /// What the form sends back of the summary: the lines and the total.
    snapshot: CartSnapshot,
    amount: String,
    legal: Vec<LegalNote>,
    /// Whether the total gets the focus, because the button that changed a line is gone.
    has_new_quantity: bool,
    /// Whether the form has the details of an earlier order, so that the customer can skip it.
    is_prefilled: bool,
}

/// A sentence with a link to one of the shop's legal pages.
pub(in crate::pages) struct LegalNote {
    pub(in crate::pages) href: String,
    pub(in crate::pages) sentence: MarkedText,
}

/// The fields about the customer.
struct CustomerFields {
    contact: Fields,
    /// The name on the parcel, and the gift message.
    gift_name: Fields,
    gift_message: Fields,
    note: Fields,
    delivery: Fields,
    /// The country that the fields of the delivery's address are for.
    delivery_country: String,
    company: Fields,
    billing: Fields,
    billing_country: String,
}

impl CustomerFields {
    fn new(form: &CheckoutForm, settings: &ShopSettings, texts: Texts, errors: &[Error]) -> Self {
        let customer = &form.customer;
        let offered = settings.delivery().countries();
        let labels = texts.checkout();
        let email_hint =
            if settings.sender().is_some() { labels.email_hint() } else { labels.email_hint_without_mail() };
        let home = settings.country().or(offered.first().copied());
        // Browsers count some characters twice, so the shop checks the real limit.
        let message = |name, label, text: &str, hint: &str| {
            let field = Field {
                value: text.into(),
                hint: hint.into(),
                is_optional: true,
                max: 2000,
                ..Field::new(name, label)
            };
            Fields::new(texts, vec![field.with_control(Control::Lines(3))], errors)
        };
        Self {
            gift_name: Fields::new(texts, vec![customer.delivery_name_field(texts, labels.gift_name_hint())], errors),
            gift_message: message(
                "gift_message",
                labels.gift_message(),
                &form.gift_message,
                labels.gift_message_hint(),
            ),
            note: message("note", labels.note(), &form.note, ""),
            contact: customer.contact_fields(
                texts,
                ContactHints { email: email_hint, phone: labels.phone_hint() },
                errors,
            ),
            delivery: customer.delivery_fields(texts, &offered, false, errors),
            delivery_country: form.destination(settings).map_or_default(|place| place.country.into()),
            company: customer.company_fields(texts, !settings.is_american(), errors),
            billing: customer.billing_fields(texts, home, errors),
            billing_country: customer.billing.country().or(home).map_or_default(String::from),
        }
    }
}

impl CheckoutPage<'_> {
    fn needs_address(&self) -> bool {
        self.summary.total_cents.is_some_and(|cents| self.frame.shop.needs_buyer_address(cents))
    }

    fn is_short(&self) -> bool {
        self.cart.short().next().is_some()
    }

    fn is_cart(&self) -> bool {
        self.source.single_line().is_none()
    }

    const fn is_gift(&self) -> bool {
        matches!(self.source, Source::Gift(_))
    }

    fn sign_in_href(&self) -> String {
        format!("/sign-in?next={}", utf8_percent_encode(&self.source.href(), NON_ALPHANUMERIC))
    }
}

impl CheckoutVisit<'_> {
    /// Shows the checkout with everything that was typed, or the cart if that is empty.
    pub(super) async fn show(mut self, occasion: Occasion) -> PageResult {
        let cart = self.source.load(self.shop, &self.session).await?;
        if self.source.single_line().is_none() {
            self.session.saw_in_cart(cart.units());
        }
        if cart.lines.is_empty() {
            let has_tried_to_order = !occasion.status().is_success();
            return Ok(self.redirect(if has_tried_to_order { "/cart?emptied=1" } else { "/cart" }));
        }
        let texts = visitor::texts(self.request);
        let settings = &self.shop.settings.current();
        let currency: &str = &self.shop.currency;
        let lines = quote_lines(self.shop, &cart, &self.session.seen).await;
        let words = self.words(&cart, &occasion).await;
        let waits = Waits::new(self.shop, &cart, words.awaited_lines()).await?;
        self.form.waits = waits.has_books_to_come();
        let code = self.code(&cart, settings).await;
        let lines = code.as_ref().and_then(EnteredCode::lines).or(lines.as_deref());
        let contents = lines.map_or(Contents::OnlyBooks, Contents::from_lines);
        let free_from = code.as_ref().and_then(|code| code.free_delivery_from);
        let snapshot = CartSnapshot::from(&cart);
        let parcel =
            self.form.rate_choice(settings, contents, snapshot.total).map(|choice| RateChoice { free_from, ..choice });
        let chosen_parcel = parcel.as_ref().filter(|_| self.form.is_delivery());
        let from = visitor::address(self.request);
        let cards = EnteredCards::check(self.shop, texts, &self.form, &waits.awaited, from, true).await;
        let summary = Summary::new(settings, texts, currency, lines, &waits.later, chosen_parcel)
            .with_discount(code.as_ref().and_then(|code| code.row(texts, currency)))
            .with_cards(texts, currency, &cards.payment);
        let parcels_cents = summary.parcels_cents();
        let delivery = parcel.map(|choice| DeliveryChoice::new(&choice, texts, currency, &parcels_cents));
        let obstacle = online_obstacle(self.shop, texts, summary.smallest_payment());
        let provider = ProviderState {
            obstacle: obstacle.as_deref(),
            is_failing: matches!(self.shop.orders.payments.status(), Status::Failing(_)),
            test_note: if settings.is_payment_test() { test_mode_note(self.shop, texts) } else { "" },
        };
        if occasion.status().is_success() {
            self.form.preselect_payment(settings, provider.is_failing || obstacle.is_some());
        }
        let Self { shop, source, form, .. } = &self;

        let code_field = code.as_ref().map(|code| code.field(shop, texts, &cart));
        let comparison = Comparison {
            settings,
            texts,
            currency,
            source,
            form,
            cart: &words,
            snapshot: &snapshot,
            summary: &summary,
            waits: &waits,
            code: code_field.as_ref(),
            card_refusals: &cards.refusals,
        };
        let notice = comparison.notice(&occasion);
        let handover = form.handover(settings);
        let payment = form.payment(settings);
        let is_prepaid = settings.is_prepaid(payment) && !waits.has_unconfirmed_lines();
        let joined = self.request.query_string().split('&').find_map(|pair| pair.strip_prefix("joined="));
        let page = CheckoutPage {
            frame: self.frame(notice.as_ref()),
            script: &CHECKOUT_SCRIPT_HREF,
            source,
            form,
            errors: occasion.errors(),
            token: shop.people.signer.form_token(&self.session),
            key: self.next_key(&occasion),
            notice,
            repeated_order: self.repeated_order().map(Order::page_path),
            obstacles: self.obstacles(&cart, &occasion).await,
            merge: joined.map(|joined| words.describe_merge(texts, &cart, joined)),
            fields: CustomerFields::new(form, settings, texts, occasion.errors()),
            collection_hint: collection_hint(settings, texts),
            delivery,
            is_delivery: matches!(handover, Handover::Delivery),
            payments: payment_choices(settings, texts, handover, payment, provider, &waits),
            payment: payment_method::form_value(payment),
            code_label: self.code_label(texts).await,
            card_field: cards.into_field(texts, currency, summary.first_order_cents(), summary.two_orders.is_some()),
            is_prepaid,
            two_orders: summary.describe_orders(texts, currency, &words, is_prepaid),
            waiting_terms: describe_wait(settings, texts, &waits, payment, is_prepaid),
            code: code_field,
            cart: words,
            waits,
            amount: summary.total_cents.map_or_else(|| OPEN.into(), |cents| cents.to_string()),
            summary,
            snapshot,
            is_prefilled: matches!(occasion, Occasion::Arrival) && !form.customer.name.is_empty(),
            legal: legal_notes(settings, texts),
            has_new_quantity: matches!(occasion, Occasion::QuantityChange),
        };
        Ok(self.with_code_cookies(code.as_ref(), private_page(occasion.status(), &page)))
    }

    fn with_code_cookies(&self, code: Option<&EnteredCode>, response: HttpResponse) -> HttpResponse {
        let mut response = discount::remember(self.request, code, response);
        if !self.form.remove_card.is_empty() {
            response = discount::remember_cards(self.request, "", response);
        }
        self.with_session(response)
    }

    /// A code or a card that was entered stays in sight, also if the shop has just lost its last one.
    async fn code_label(&self, texts: Texts) -> Option<&'static str> {
        let CheckoutForm { code, gift_card, gift_cards, .. } = &self.form;
        let has_entry = [code, gift_card, gift_cards].iter().any(|text| !text.is_empty());
        discount::field_label(self.shop, texts).await.or(has_entry.then(|| texts.discounts().code()))
    }

    async fn code(&self, cart: &Cart, settings: &ShopSettings) -> Option<EnteredCode> {
        let code = EnteredCode::check(self.shop, self.request, &self.form.code, cart, &self.session.seen).await?;
        Some(code.with_destination(self.form.destination(settings).filter(|_| self.form.is_delivery()).as_ref()))
    }

    async fn obstacles(&self, cart: &Cart, occasion: &Occasion) -> Obstacles {
        let texts = visitor::texts(self.request);
        if let Occasion::OverLimit(limit) = occasion {
            return Obstacles::new(self.shop, texts, Some(*limit), &self.orders).await.after_refusal();
        }
        let limit = limit_ahead(self.shop, self.request, cart.units()).await;
        Obstacles::new(self.shop, texts, limit, &self.orders).await
    }

    async fn words(&self, cart: &Cart, occasion: &Occasion) -> CartWords {
        let texts = visitor::texts(self.request);
        let mut words = CartWords::from_cart(
            self.shop,
            texts,
            cart,
            occasion.shortfalls(),
            !matches!(self.source, Source::Gift(_)),
        )
        .await;
        // The usual sentence speaks of the cart.
        if self.source.single_line().is_some()
            && let Some(Short { text, instead: Some((left, _)) }) =
                words.lines.first_mut().and_then(|line| line.short.as_mut())
        {
            *text = texts.checkout().only_left(*left);
        }
        words
    }

    fn frame(&self, notice: Option<&Notice>) -> Frame {
        let texts = visitor::texts(self.request);
        let title = texts.checkout().title();
        let title = if notice.is_some() { texts.layout().check_form_title(title) } else { title.to_owned() };
        let frame = Frame::titled(self.request, title).unlisted().with_session(self.shop, &self.session);
        // A page in one language only has no menu of languages.
        let here = if frame.here.is_empty() { String::new() } else { self.source.href() };
        Frame { here, style: &CHECKOUT_STYLE_HREF, has_newsletter_form: false, ..frame }
    }

    /// Returns a recent order of the visitor that is this purchase, and is still in the shop. The browser's Back button leads here.
    fn repeated_order(&self) -> Option<&Order> {
        let is_open = |order: &Order| matches!(order.fulfilment(), Fulfilment::Placed | Fulfilment::Packed);
        self.orders.iter().find(|order| is_open(order) && is_same_purchase(&self.source, order))
    }

    /// Returns the key of the page's form. A single book keeps its key while it is the same purchase, because an earlier
    /// request may have bought it. A cart knows that by itself, and may have other lines by now.
    fn next_key(&self, occasion: &Occasion) -> String {
        let is_same_purchase = match occasion {
            Occasion::Update | Occasion::Errors(_) | Occasion::Review | Occasion::OverLimit(_) => {
                self.source.single_line().is_some()
            }
            Occasion::Arrival | Occasion::QuantityChange | Occasion::Shortage(_) | Occasion::LostRace(_) => false,
        };
        if is_same_purchase { self.form.key.clone() } else { Uuid::new_v4().to_string() }
    }
}

fn describe_wait(
    settings: &ShopSettings,
    texts: Texts,
    waits: &Waits,
    payment: Payment,
    is_prepaid: bool,
) -> Option<String> {
    let gets_mails = settings.sender().is_some();
    waits.is_first_order_waiting().then(|| {
        if is_prepaid {
            prepaid_terms(texts, gets_mails)
        } else {
            waiting_terms(settings, texts, payment, gets_mails, waits.needs_only_confirmation())
        }
    })
}

/// Returns how to pay in test mode.
pub(in crate::pages) fn test_mode_note(shop: &Shop, texts: Texts) -> &'static str {
    if shop.orders.payments.is_simulated() { texts.payments().simulation() } else { texts.payments().test_card() }
}

/// Returns the legal pages that the owner has written, each with the sentence around its link.
pub(in crate::pages) fn legal_notes(settings: &ShopSettings, texts: Texts) -> Vec<LegalNote> {
    let sentences = [
        (Setting::Terms, texts.checkout().terms_apply()),
        (Setting::Withdrawal, settings.withdrawal_wording(texts).checkout_note),
        (Setting::Privacy, texts.checkout().see_privacy()),
    ];
    let written = sentences.into_iter().filter(|(page, _)| !settings.text(*page).is_empty());
    let guarantee = settings.guarantee_notice(texts.language).map(|_| LegalNote {
        href: "/shop/guarantee".into(),
        sentence: MarkedText { before: "", marked: texts.duties().guarantee(), after: "." },
    });
    let notes = written.map(|(page, sentence)| LegalNote { href: format!("/shop/{}", page.name()), sentence });
    notes.chain(guarantee).collect()
}
