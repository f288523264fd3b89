//! `/desk/scan/phone`: the customer of an order that staff enter, and its total. The form uses the checkout's script.

use super::line::ScanLine;
use super::list::{Mode, ScanList};
use super::{encode, parse_list};
use crate::access::{Seller, SellerForm};
use crate::page::{DeskFrame, Section, frame};
use actix_web::http::StatusCode;
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use domain::billing::Amounts;
use domain::customer::{Country, Handover, Payment};
use domain::sale::{Basket, Refused};
use domain::waiting::{AwaitedLine, Expectation};
use domain::{OrderNumber, Problem};
use pricing::Destination;
use public_api::customer::Customer;
use serde::Deserialize;
use serve::input::parse_pairs;
use session::Seen;
use settings::{Recipient, RecipientError, ShopSettings, payment_method};
use shop::Shop;
use shop::buying::checkout::PurchaseError;
use shop::common::derived_key;
use shop::orders::totals::Totals;
use shop::people::staff_sessions::OperatorSession;
use std::sync::Arc;
use text::{Language, Texts};
use web::customer_form::{ContactHints, CustomerForm, EmailRule};
use web::failure::PageRefusal;
use web::field::{Choice, Control, Field};
use web::form_error::Error;
use web::form_fields::{FieldReader, Fields};
use web::page::{Frame, private_page, see_other, title_of};
use web::visitor;

#[derive(Template)]
#[template(path = "pages/desk/scan_phone.html")]
struct PhonePage {
    frame: Frame,
    desk: DeskFrame,
    list: String,
    /// The address of the list.
    back: String,
    errors: Vec<Error>,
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
    company: Fields,
    payments: Vec<Choice>,
    extras: Fields,

    lines: Vec<SummaryLine>,
    /// The total in cents, with its rows; `None` if a price is not known.
    total: Option<(u64, Totals)>,
}

struct SummaryLine {
    copies: u32,
    title: String,
    price: String,
    expectation: Option<Expectation>,
}

/// The fields besides those of the customer.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct PhoneForm {
    list: String,
    handover: String,
    payment: String,
    note: String,
    /// The language of the customer's mails and documents.
    language: String,
    /// The total on the button, in cents.
    amount: String,
    /// Not empty if the form asks for the page that fits its choices, and orders nothing.
    update: String,
}

/// An order that is being entered.
struct PhoneOrder<'a> {
    shop: &'a Shop,
    request: &'a HttpRequest,
    texts: Texts,
    settings: Arc<ShopSettings>,
    list: ScanList,
    customer: CustomerForm,
    form: PhoneForm,
}

/// Returns the address of the page for this list.
pub(super) fn href(list: &ScanList) -> String {
    format!("/desk/scan/phone?list={}", encode(&list.to_string()))
}

/// Shows the empty form.
pub(crate) async fn show(
    Seller(session): Seller,
    shop: Data<Shop>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    let form: PhoneForm = parse_pairs(request.query_string().as_bytes())?;
    let order = PhoneOrder::new(&shop, &request, shop.settings.current(), CustomerForm::default(), form)?;
    if order.list.basket().is_none() {
        return Ok(see_other(&super::href(&order.list)));
    }
    Ok(order.render(&session, StatusCode::OK, Vec::new()).await)
}

/// Places the order, and redirects to an empty list.
pub(crate) async fn place(
    shop: Data<Shop>,
    request: HttpRequest,
    SellerForm(session, fields): SellerForm<Vec<(String, String)>>,
) -> Result<HttpResponse, PageRefusal> {
    let (customer, form): (CustomerForm, PhoneForm) = CustomerForm::split(fields)?;
    let settings = shop.settings.loaded().await.map_err(Problem::from)?;
    let mut order = PhoneOrder::new(&shop, &request, settings, customer, form)?;
    let (status, errors) = match order.list.basket().filter(|_| order.form.update.is_empty()) {
        None => (StatusCode::OK, Vec::new()),
        Some(basket) => match Box::pin(order.place(basket)).await {
            Ok(number) => return Ok(see_other(&format!("/desk/scan?mode=phone&placed={number}"))),
            Err(failure) => failure,
        },
    };
    Ok(order.render(&session, status, errors).await)
}

impl<'a> PhoneOrder<'a> {
    fn new(
        shop: &'a Shop,
        request: &'a HttpRequest,
        settings: Arc<ShopSettings>,
        customer: CustomerForm,
        form: PhoneForm,
    ) -> Result<Self, Problem> {
        let list = parse_list(Mode::Phone, &form.list)?;
        Ok(Self { shop, request, texts: visitor::texts(request), settings, list, customer, form })
    }

    async fn place(&mut self, basket: Basket) -> Result<OrderNumber, (StatusCode, Vec<Error>)> {
        let texts = self.texts.desk_scan();
        let mut recipient = self.recipient().map_err(|errors| (StatusCode::UNPROCESSABLE_ENTITY, errors))?;
        if self.form.amount.parse().is_ok_and(|cents| self.settings.lacks_buyer_address(&recipient.customer, cents)) {
            self.customer.has_billing = "yes".into();
            return Err((
                StatusCode::UNPROCESSABLE_ENTITY,
                vec![Error::in_field("billing_street", self.texts.duties().needs_address())],
            ));
        }
        recipient.awaited = self.awaited().await;
        let result = match self.form.amount.parse() {
            Ok(cents) => self.shop.buying.counter.order_by_phone(&self.list.key, basket, recipient, cents).await,
            Err(_) => Ok(None),
        };
        let (status, reason) = match result {
            Ok(Some(order)) => return Ok(order.number),
            Ok(None) => (StatusCode::CONFLICT, texts.check_total().into()),
            Err(PurchaseError::Refused(Refused::Short { lines })) => {
                let mut titles = Vec::new();
                let mut do_all_wait = true;
                for line in lines {
                    self.list.set_stock(line.item, line.left.unwrap_or(0));
                    let book = self.shop.books.browse.book(line.item, &Seen::default()).await;
                    do_all_wait &= book.is_ok_and(|found| self.list.decide_wait(found.value.state()));
                    titles.push(title_of(self.shop, self.texts, line.item).await);
                }
                let titles = titles.join("; ");
                (
                    StatusCode::CONFLICT,
                    if do_all_wait {
                        self.texts.desk_waiting().waits_now(titles)
                    } else {
                        texts.sold_meanwhile(titles)
                    },
                )
            }
            Err(PurchaseError::Refused(Refused::OtherBasket { .. })) => {
                self.list.key = derived_key(&self.list.key, "again");
                (StatusCode::CONFLICT, texts.ordered_before().into())
            }
            Err(_) => (StatusCode::SERVICE_UNAVAILABLE, texts.order_again().into()),
        };
        Err((status, vec![Error::in_field("", reason)]))
    }

    async fn awaited(&self) -> Vec<AwaitedLine> {
        let items = self.list.lines.iter().filter(|line| line.waits).filter_map(ScanLine::item);
        let books = self.shop.books.browse.known_books(items.clone().collect()).await.unwrap_or_default();
        let expectation = |item| {
            books
                .get(&item)
                .map_or(Expectation::NoDate, |book| self.shop.books.sourcing.staff_expectation(book.state()))
        };
        items.map(|item| AwaitedLine { item, expectation: expectation(item) }).collect()
    }

    fn recipient(&self) -> Result<Recipient, Vec<Error>> {
        let mut reader = FieldReader::new(self.texts);
        let customer = self.customer.read_with(EmailRule::OrPhone, self.handover(), &mut reader);
        let note = reader.optional("note", self.texts.checkout().note(), &self.form.note);
        let not_offered = Error::in_field("payment", self.texts.desk_scan().choose_payment());
        if payment_method::from_form_value(&self.form.payment) != Some(self.payment()) {
            reader.refuse(not_offered.field, not_offered.text.clone());
        }
        let Some(customer) = customer.filter(|_| reader.errors.is_empty()) else { return Err(reader.errors) };
        let customer = Customer { note, ..customer };
        let recipient = self.settings.phone_recipient(customer, self.payment(), self.language(), &self.shop.currency);
        recipient.map_err(|error| match error {
            RecipientError::NoDelivery(_) => vec![Error::in_field("country", self.texts.checkout().no_delivery())],
            RecipientError::PaymentNotOffered(..) => vec![not_offered],
        })
    }

    /// The countries to which the shop delivers.
    fn countries(&self) -> Vec<Country> {
        self.settings.delivery().all().iter().map(|cost| cost.country).collect()
    }

    /// The destination that the page shows as chosen; `None` for a collection.
    fn destination(&self) -> Option<Destination> {
        let (address, countries) = (&self.customer.delivery, self.countries());
        let typed = address.country().filter(|country| countries.contains(country));
        let country = typed.or(countries.first().copied()).filter(|_| self.form.handover == "delivery")?;
        Some(Destination { country, region: typed.and(address.region_code()).map(str::to_owned) })
    }

    fn handover(&self) -> Handover {
        if self.destination().is_some() { Handover::Delivery } else { Handover::Collection }
    }

    /// The way to pay that the page shows as chosen: the form's if the shop offers it, otherwise the first.
    fn payment(&self) -> Payment {
        let offered = self.settings.phone_payment_methods(self.handover());
        payment_method::from_form_value(&self.form.payment)
            .filter(|chosen| offered.contains(chosen))
            .unwrap_or(offered[0])
    }

    fn language(&self) -> Language {
        self.form.language.parse().unwrap_or(self.texts.language)
    }

    /// Returns the lines of the page, and the amounts of the order.
    async fn quote(&self) -> Option<(Vec<SummaryLine>, Amounts)> {
        let (basket, currency) = (self.list.basket()?, &self.shop.currency);
        let quoted = self.shop.buying.checkout.quote_lines(basket.lines(), &Seen::default()).await?;
        let awaited = self.awaited().await;
        let mut lines = Vec::new();
        for line in quoted.iter().map(|quote| quote.line) {
            let (copies, title) = (line.quantity.units(), title_of(self.shop, self.texts, line.item).await);
            let expectation = awaited.iter().find(|awaited| awaited.item == line.item).map(|line| line.expectation);
            lines.push(SummaryLine {
                copies,
                title,
                price: self.texts.money(line.cost.times(copies), currency),
                expectation,
            });
        }
        Some((
            lines,
            self.settings.pricing.quote(self.destination().as_ref(), &quoted, self.settings.today(), currency).ok()?,
        ))
    }

    fn extra_fields(&self, errors: &[Error]) -> Fields {
        let language = Field {
            control: Control::from_choices(
                Language::ALL.map(|language| Choice::new(language.tag(), language.name())).into(),
                self.language().tag(),
            ),
            class: "half",
            ..Field::new("language", self.texts.desk_scan().customer_language())
        };
        let note = Field {
            value: self.form.note.clone(),
            max: 1000,
            is_optional: true,
            ..Field::new("note", self.texts.checkout().note())
        };
        Fields::new(self.texts, vec![language, note], errors).without_autocomplete()
    }

    async fn render(&self, session: &OperatorSession, status: StatusCode, errors: Vec<Error>) -> HttpResponse {
        let (texts, customer, handover) = (self.texts, &self.customer, self.handover());
        let is_delivery = handover == Handover::Delivery;
        let (lines, amounts) = self.quote().await.unzip();
        let total = |amounts: Amounts| {
            let delivery = is_delivery.then(|| texts.orders().delivery().to_owned());
            (amounts.total_cents(), Totals::new(texts, &self.shop.currency, &amounts, delivery))
        };
        let payment_choice = |method| {
            let label = payment_method::label(method, handover, texts);
            Choice::new(payment_method::form_value(method), label).selected_if(method == self.payment())
        };
        let countries = self.countries();
        let delivery = || customer.delivery_fields(texts, &countries, true, &errors).without_autocomplete();
        let hints =
            ContactHints { email: texts.desk_scan().email_hint(), phone: texts.desk_scan().phone_number_hint() };
        let page = PhonePage {
            frame: frame(self.request, texts.desk_scan().phone()),
            desk: DeskFrame::new(self.shop, session, Section::Scan),
            list: self.list.to_string(),
            back: super::href(&self.list),
            confirmed_email: customer.email_to_confirm(&errors).into(),
            contact: customer.contact_fields_with(EmailRule::OrPhone, texts, hints, &errors).without_autocomplete(),
            is_delivery,
            delivery: (!countries.is_empty()).then(delivery),
            uses_billing: customer.uses_billing(),
            billing: customer.billing_fields(texts, self.settings.country(), &errors).without_autocomplete(),
            delivery_country: customer
                .delivery
                .country()
                .or(countries.first().copied())
                .map(String::from)
                .unwrap_or_default(),
            billing_country: customer
                .billing
                .country()
                .or(self.settings.country())
                .map(String::from)
                .unwrap_or_default(),
            company: customer.company_fields(texts, &errors).without_autocomplete(),
            payments: self.settings.phone_payment_methods(handover).into_iter().map(payment_choice).collect(),
            extras: self.extra_fields(&errors),
            lines: lines.unwrap_or_default(),
            total: amounts.map(total),
            errors,
        };
        private_page(status, &page)
    }
}
