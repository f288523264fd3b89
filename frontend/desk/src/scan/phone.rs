//! `/desk/scan/phone`: the customer of an order that staff enter, and its total. The form uses the checkout's script.

use super::line::ScanLine;
use super::list::{Mode, ScanList};
use super::staff_discount::{self, DiscountForm};
use super::{encode, parse_list};
use actix_web::HttpResponse;
use actix_web::http::StatusCode;
use askama::Template;
use desk_frame::access::{Desk, Pairs, Seller, SellerForm};
use desk_frame::page::{DeskFrame, PageResult, Section};
use domain::customer::{Customer, Handover, Payment};
use domain::note::Note;
use domain::sale::{Basket, Refused};
use domain::tax::Exemption;
use domain::waiting::Expectation;
use domain::{Money, OrderNumber, Problem, Shortfall};
use pricing::{Destination, Discount};
use serde::Deserialize;
use session::Seen;
use settings::{ShopSettings, payment_method};
use shop::buying::checkout::{
    Channel, Choices, DiscountChoice, Obstacle, Offer, OrderRequest, PlaceError, Shown, Source,
};
use shop::buying::codes::CodeError;
use shop::buying::purchases::PurchaseError;
use shop::common::derived_key;
use shop::orders::totals::{Totals, TotalsRow};
use std::collections::BTreeSet;
use std::sync::Arc;
use text::{Language, Link};
use web::customer_form::{ContactHints, CustomerForm, EmailRule};
use web::draft::{Draft, DraftCookie, Exit};
use web::field::{Choice, Control, Field};
use web::form_error::Error;
use web::form_fields::{FieldReader, Fields};
use web::page::{private_page, see_other, title_of};
use web::rate_choice::{self, RateChoice, RateFields, RateOption};
use web::visitor;

/// The buyer of orders by phone.
const PHONE: &str = "phone";

#[derive(Template)]
#[template(path = "pages/desk/scan_phone.html")]
struct PhonePage {
    frame: DeskFrame,
    list: String,
    /// The address of the list.
    back: String,
    errors: Vec<Error>,
    /// The link that takes the details from the draft of another list.
    resume: Option<Link>,
    confirmed_email: String,
    contact: Fields,
    is_delivery: bool,
    /// `None` if the shop does not deliver.
    delivery: Option<Fields>,
    uses_billing: bool,
    billing: Fields,
    /// The countries whose address fields the page has.
    delivery_country: String,
    billing_country: String,
    rates: Vec<RateOption>,
    company: Fields,
    /// `None` in a shop without tax rates.
    exemption: Option<Fields>,
    payments: Vec<Choice>,
    discount: Fields,
    extras: Fields,

    lines: Vec<SummaryLine>,
    /// The rows of the total, or why it is not known.
    total: Result<Totals, String>,
    shown: Shown,
}

struct SummaryLine {
    copies: u32,
    title: String,
    price: String,
    /// The price without a sale or a discount, if that is higher.
    regular: Option<String>,
    expectation: Option<Expectation>,
}

/// The fields besides those of the customer.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct PhoneForm {
    list: String,
    handover: String,
    delivery_rate: String,
    default_rate: String,
    payment: String,
    /// The name of an [`Exemption`]; empty for an order with tax.
    exemption: String,
    discount: String,
    discount_reason: String,
    note: String,
    gift_message: String,
    /// The language of the customer's mails and documents.
    language: String,
    /// Not empty if the form asks for the page that fits its choices, and orders nothing.
    update: String,
    exit: Option<Exit>,
}

#[derive(Deserialize)]
struct PhoneQuery {
    #[serde(default)]
    list: String,
    /// Present if the details of the last unfinished order are wanted for this list.
    resume: Option<String>,
}

impl PhoneForm {
    fn rate_fields(&self) -> RateFields<'_> {
        RateFields { sent: &self.delivery_rate, proposed: &self.default_rate }
    }
}

/// An order that is being entered.
struct PhoneOrder<'a> {
    desk: &'a Desk,
    settings: Arc<ShopSettings>,
    list: ScanList,
    customer: CustomerForm,
    form: PhoneForm,
    shown: Shown,
    /// What staff have typed and chosen.
    entered: Pairs,
}

/// The status and the messages of a page that has placed no order.
type Failure = (StatusCode, Vec<Error>);

/// Returns the address of the page for this list.
pub(super) fn href(list: &ScanList) -> String {
    format!("/desk/scan/phone?list={}", encode(&list.to_string()))
}

/// Shows the form, with what was entered before the list was changed.
pub(crate) async fn show(Seller(desk): Seller) -> PageResult {
    let query: PhoneQuery = desk.query()?;
    let list = parse_list(Mode::Phone, &query.list)?;
    if list.basket().is_none() {
        return Ok(see_other(&super::href(&list)));
    }
    let Draft { subject, mut fields, .. } =
        DraftCookie::PHONE_ORDER.read(&desk.shop, &desk.request, std::iter::once(desk.who().to_string()));
    // An emptied list gets a new key. So the draft of another list may be this customer's, but only staff can tell.
    let mut resume = None;
    if subject != list.key.as_str() && query.resume.is_none() {
        let name = std::mem::take(&mut fields).into_iter().find(|(field, _)| field == "name");
        resume =
            name.map(|(_, name)| Link::new(format!("{}&resume=1", href(&list)), desk.texts.desk_scan().resume(name)));
    }
    fields.push(("list".into(), query.list));
    Ok(PhoneOrder::new(&desk, desk.settings(), fields)?.render(StatusCode::OK, Vec::new(), resume).await)
}

/// Places the order, and redirects to an empty list. Any other response keeps what is entered in a draft.
pub(crate) async fn place(SellerForm(desk, fields): SellerForm<Pairs>) -> PageResult {
    let mut order = PhoneOrder::new(&desk, desk.loaded_settings().await?, fields)?;
    let response = match (order.form.exit, order.list.basket().filter(|_| order.form.update.is_empty())) {
        (Some(Exit::Save), _) => HttpResponse::NoContent().finish(),
        (Some(Exit::Change | Exit::SignIn), _) => see_other(&super::href(&order.list)),
        (None, None) => order.render(StatusCode::OK, Vec::new(), None).await,
        (None, Some(basket)) => match Box::pin(order.place(basket)).await {
            Ok(number) => {
                let next_list = see_other(&format!("/desk/scan?mode=phone&placed={number}"));
                return Ok(visitor::with_cookie(next_list, &DraftCookie::PHONE_ORDER.removal()));
            }
            Err((status, errors)) => order.render(status, errors, None).await,
        },
    };
    let draft = Draft { subject: order.list.key.as_str().into(), fields: order.entered, ..Draft::default() };
    let cookie = DraftCookie::PHONE_ORDER.write(&desk.shop, &desk.request, &desk.who().to_string(), draft);
    Ok(visitor::with_cookie(response, &cookie))
}

impl<'a> PhoneOrder<'a> {
    fn new(desk: &'a Desk, settings: Arc<ShopSettings>, mut fields: Pairs) -> Result<Self, Problem> {
        let mut shown = Shown::take_fields(&mut fields);
        let mut entered = fields.clone();
        entered.retain(|(name, value)| !value.is_empty() && !["list", "update", "exit"].contains(&name.as_str()));
        let (customer, form): (CustomerForm, PhoneForm) = CustomerForm::split(fields)?;
        shown.proposed_rate = form.rate_fields().accepted();
        let list = parse_list(Mode::Phone, &form.list)?;
        Ok(Self { desk, settings, list, customer, form, shown, entered })
    }

    async fn place(&mut self, basket: Basket) -> Result<OrderNumber, Failure> {
        let (shop, invalid) = (&self.desk.shop, |errors| (StatusCode::UNPROCESSABLE_ENTITY, errors));
        let customer = self.read_customer().map_err(invalid)?;
        let choices = self.choices();
        let is_discounted = choices.discount.is_some();
        if is_discounted && !self.desk.is_administrator() {
            let offer = self.offer().await;
            self.total(&offer).map_err(|reason| invalid(vec![Error::in_field("", reason)]))?;
            staff_discount::check_for_seller(&offer.quote, self.desk.texts).map_err(|error| invalid(vec![error]))?;
        }
        let request = OrderRequest {
            source: Source::Books(basket),
            customer: Some(customer),
            language: self.language(),
            choices,
            shown: Some(self.shown.clone()),
            buyer: PHONE.parse().unwrap_or_else(|_| unreachable!("the name is short and visible")),
            key: self.list.key.clone(),
            from: None,
        };
        let number = match shop.buying.checkout.place(&request, None).await {
            Ok(placed) => placed.receipt.order.number,
            Err(error) => return Err(self.explain(error).await),
        };
        if is_discounted {
            shop.changes.record(self.desk.who(), Note::DiscountGiven(number.short())).await;
        }
        Ok(number)
    }

    async fn explain(&mut self, error: PlaceError) -> Failure {
        let words = self.desk.texts.desk_scan();
        let (status, reason) = match error {
            PlaceError::Refused(obstacle) => return (StatusCode::UNPROCESSABLE_ENTITY, vec![self.describe(&obstacle)]),
            PlaceError::Changed => (StatusCode::CONFLICT, words.check_total().into()),
            PlaceError::Purchase(PurchaseError::Refused(Refused::Short { lines })) => {
                (StatusCode::CONFLICT, self.correct_list(lines).await)
            }
            PlaceError::Purchase(PurchaseError::Refused(Refused::OtherBasket { .. })) => {
                self.list.key = derived_key(&self.list.key, "again");
                (StatusCode::CONFLICT, words.ordered_before().into())
            }
            _ => (StatusCode::SERVICE_UNAVAILABLE, words.order_again().into()),
        };
        (status, vec![Error::in_field("", reason)])
    }

    fn describe(&mut self, obstacle: &Obstacle) -> Error {
        let texts = self.desk.texts;
        if *obstacle == Obstacle::NeedsAddress {
            self.customer.has_billing = "yes".into();
        }
        match (obstacle.describe(texts, &self.desk.shop.currency), obstacle) {
            (Some((field, text)), _) => Error { field, text },
            (None, Obstacle::Code(CodeError::Inapplicable(reason))) => staff_discount::explain(*reason, texts),
            (None, _) => Error::in_field("payment", texts.desk_scan().choose_payment()),
        }
    }

    /// Lets the lines that a catalog has refused wait, or removes the missing copies. Returns what it has done.
    async fn correct_list(&mut self, lines: Vec<Shortfall>) -> String {
        let (shop, texts) = (&self.desk.shop, self.desk.texts);
        let mut titles = Vec::new();
        let mut do_all_wait = true;
        for line in lines {
            self.list.set_stock(line.item, line.left.unwrap_or(0));
            let book = shop.books.browse.book(line.item, &Seen::default()).await;
            do_all_wait &= book.is_ok_and(|found| self.list.decide_wait(found.value.state(), self.settings.today()));
            titles.push(title_of(shop, texts, line.item).await);
        }
        let titles = titles.join("; ");
        if do_all_wait { texts.desk_waiting().waits_now(titles) } else { texts.desk_scan().sold_meanwhile(titles) }
    }

    fn choices(&self) -> Choices {
        let waiting: BTreeSet<_> =
            self.list.lines.iter().filter(|line| line.waits).filter_map(ScanLine::item).collect();
        Choices {
            channel: Channel::Phone,
            destination: self.destination(),
            rate: self.form.rate_fields().chosen(),
            payment: payment_method::from_form_value(&self.form.payment),
            exemption: self.exemption(),
            discount: self.discount().ok().flatten().map(DiscountChoice::Staff),
            may_wait: waiting.clone(),
            lacking: waiting,
            ..Choices::default()
        }
    }

    async fn offer(&self) -> Offer {
        let lines = self.list.basket().map_or_default(Vec::from);
        self.desk.shop.buying.checkout.offer(&lines, &self.choices(), &Seen::default()).await
    }

    fn read_customer(&self) -> Result<Customer, Vec<Error>> {
        let texts = self.desk.texts;
        let mut reader = FieldReader::new(texts);
        let choices = self.choices();
        let customer = self.customer.read_with(EmailRule::OrPhone, choices.handover(), &mut reader);
        let note = reader.optional("note", texts.checkout().note(), &self.form.note);
        let gift_message = self.form.gift_message.replace("\r\n", "\n");
        let gift_message = reader.paragraphs("gift_message", texts.checkout().gift_message(), &gift_message);
        let delivery_rate =
            reader.optional(rate_choice::FIELD, texts.rates().choice(), &choices.rate.unwrap_or_default());
        match choices.payment {
            None => reader.refuse("payment", texts.desk_scan().choose_payment()),
            Some(payment) if payment.is_online() && self.customer.email.trim().is_empty() => {
                reader.refuse("email", texts.desk_scan().link_needs_email());
            }
            Some(_) => (),
        }
        match self.exemption() {
            None if !self.form.exemption.is_empty() => reader.refuse("exemption", texts.tax().unknown_reason()),
            Some(reason) if reason.needs_vat_number() && self.customer.vat_number.trim().is_empty() => {
                reader.refuse("vat_number", texts.desk_scan().exemption_needs_number());
            }
            None | Some(_) => (),
        }
        if let Err(error) = self.discount() {
            reader.errors.push(error);
        }
        let customer = customer.filter(|_| reader.errors.is_empty()).ok_or(reader.errors)?;
        Ok(Customer { payment: choices.payment, delivery_rate, note, gift_message, ..customer })
    }

    fn discount_form(&self) -> DiscountForm<'_> {
        DiscountForm { discount: &self.form.discount, reason: &self.form.discount_reason }
    }

    fn discount(&self) -> Result<Option<Discount>, Error> {
        let currency = &self.desk.shop.currency;
        self.discount_form().read(self.desk.texts, currency, &self.settings)
    }

    /// The reasons for which the order can be tax-free; none in a shop without tax rates.
    fn exemptions(&self) -> &'static [Exemption] {
        if self.settings.pricing.tax_rates.is_empty() {
            &[]
        } else {
            self.settings.order_exemptions(self.settings.adds_tax())
        }
    }

    fn exemption(&self) -> Option<Exemption> {
        self.exemptions().iter().copied().find(|reason| reason.as_str() == self.form.exemption)
    }

    /// The destination that the page shows as chosen; `None` for a collection.
    fn destination(&self) -> Option<Destination> {
        let destination = self.customer.delivery.destination(&self.settings.delivery().countries());
        destination.filter(|_| self.form.handover == "delivery")
    }

    fn language(&self) -> Language {
        self.form.language.parse().unwrap_or(self.desk.texts.language)
    }

    async fn summary_lines(&self, offer: &Offer) -> Vec<SummaryLine> {
        let mut lines = Vec::new();
        for line in offer.quote.iter().map(|quote| quote.line) {
            let (copies, title) = (line.quantity.units(), title_of(&self.desk.shop, self.desk.texts, line.item).await);
            let expectation =
                offer.awaited.iter().find(|awaited| awaited.item == line.item).map(|line| line.expectation);
            let money = |price: Money| self.desk.money(price.times(copies));
            let regular = line.regular.map(|regular| money(regular.price()));
            lines.push(SummaryLine { copies, title, price: money(line.cost), regular, expectation });
        }
        lines
    }

    /// Returns the rows of the total, or why there is none.
    fn total(&self, offer: &Offer) -> Result<Totals, String> {
        let (texts, currency) = (self.desk.texts, &offer.currency);
        if !offer.is_priced() || offer.quote.is_empty() {
            return Err(texts.desk_scan().no_total().into());
        }
        self.discount().map_err(|error| error.text)?;
        if let Some(CodeError::Inapplicable(reason)) = offer.discount.as_ref().and_then(|entered| entered.refusal) {
            return Err(staff_discount::explain(reason, texts).text);
        }
        offer.total().ok_or(texts.desk_scan().no_rate())?;
        let delivery = offer.delivery().map(|shipment| texts.delivery_name(Some(&shipment.rate.name)));
        let totals = Totals::new(texts, currency, &offer.first.amounts, delivery);
        let mut totals = totals.without_guessed_tax(&offer.taxes, &offer.quote);
        if let Some(discount) = offer.granted_discount() {
            totals.note_discount(texts, currency, &discount.name, offer.saving().cents());
        }
        let cut = self.discount_form().exceeded_cap(&self.settings).map(|cap| texts.desk_discounts().cut_to_cap(cap));
        totals.tax_notes.extend(cut.map(|label| TotalsRow { label, amount: String::new() }));
        Ok(totals)
    }

    fn extra_fields(&self, errors: &[Error]) -> Fields {
        let texts = self.desk.texts;
        let languages = Language::choices().map(|language| Choice::new(language.tag(), language.name()));
        let language = Field {
            control: Control::from_choices(languages.collect(), self.language().in_country(None).tag()),
            class: "half",
            ..Field::new("language", texts.desk_scan().customer_language())
        };
        let message = |name, label, text: &str| Field {
            value: text.into(),
            max: 1000,
            is_optional: true,
            ..Field::new(name, label)
        };
        let note = message("note", texts.checkout().note(), &self.form.note);
        let gift = message("gift_message", texts.checkout().gift_message(), &self.form.gift_message);
        Fields::new(texts, vec![language, note, gift.with_control(Control::Lines(2))], errors).without_autocomplete()
    }

    fn exemption_field(&self, errors: &[Error]) -> Option<Fields> {
        let texts = self.desk.texts;
        let words = texts.tax();
        let reasons = self.exemptions().iter().map(|reason| Choice::new(reason.as_str(), texts.exemption(*reason)));
        let choices = std::iter::once(Choice::new("", words.with_tax())).chain(reasons).collect();
        let hint =
            if self.settings.adds_tax() { words.exemption_lowers_total() } else { words.exemption_keeps_total() };
        let field = Field {
            control: Control::from_choices(choices, &self.form.exemption),
            hint: hint.into(),
            ..Field::new("exemption", words.exemption_title())
        };
        (!self.exemptions().is_empty()).then(|| Fields::new(texts, vec![field], errors))
    }

    async fn render(&self, status: StatusCode, errors: Vec<Error>, resume: Option<Link>) -> HttpResponse {
        let offer = &self.offer().await;
        let (texts, customer, handover) = (self.desk.texts, &self.customer, offer.handover());
        let rates =
            self.destination().map(|destination| RateChoice { offer, destination, fields: self.form.rate_fields() });
        let payment_choice = |method: Payment| {
            let label = if method.is_online() {
                texts.desk_scan().payment_link(self.settings.advance_days().into())
            } else {
                payment_method::label(method, handover, texts).into()
            };
            Choice::new(payment_method::form_value(method), label).selected_if(method == offer.payment)
        };
        let countries = self.settings.delivery().countries();
        let delivery = || customer.delivery_fields(texts, &countries, true, &errors).without_autocomplete();
        let hints =
            ContactHints { email: texts.desk_scan().email_hint(), phone: texts.desk_scan().phone_number_hint() };
        let page = PhonePage {
            frame: self.desk.frame(Section::PhoneOrder, texts.desk_scan().phone()),
            list: self.list.to_string(),
            back: super::href(&self.list),
            confirmed_email: customer.email_to_confirm(&errors).into(),
            contact: customer.contact_fields_with(EmailRule::OrPhone, texts, hints, &errors).without_autocomplete(),
            is_delivery: handover == Handover::Delivery,
            delivery: (!countries.is_empty()).then(delivery),
            uses_billing: customer.uses_billing(),
            billing: customer.billing_fields(texts, self.settings.country(), &errors).without_autocomplete(),
            delivery_country: customer.delivery.country().or(countries.first().copied()).map_or_default(String::from),
            billing_country: customer.billing.country().or(self.settings.country()).map_or_default(String::from),
            rates: rates.map_or_default(|rates| rates.options(texts)),
            company: customer.organisation_fields(texts, &errors),
            exemption: self.exemption_field(&errors),
            payments: offer.methods.iter().copied().map(payment_choice).collect(),
            extras: self.extra_fields(&errors),
            lines: self.summary_lines(offer).await,
            total: self.total(offer),
            shown: Shown::from_offer(offer),
            discount: self.discount_form().fields(texts, &self.settings, &errors),
            errors,
            resume,
        };
        private_page(status, &page)
    }
}
