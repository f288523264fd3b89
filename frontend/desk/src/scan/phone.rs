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
use domain::discount::discount_cents;
use domain::note::Note;
use domain::sale::{Basket, Refused};
use domain::tax::{Exemption, Taxes};
use domain::waiting::{AwaitedLine, Expectation};
use domain::{Money, OrderNumber, Problem};
use pricing::{Contents, Destination, Discount, QuoteLine};
use serde::Deserialize;
use session::Seen;
use settings::{Recipient, RecipientError, ShopSettings, payment_method};
use shop::buying::purchases::PurchaseError;
use shop::common::derived_key;
use shop::orders::totals::{Totals, TotalsRow};
use std::sync::Arc;
use text::Language;
use web::customer_form::{ContactHints, CustomerForm, EmailRule};
use web::field::{Choice, Control, Field};
use web::form_error::Error;
use web::form_fields::{FieldReader, Fields};
use web::page::{private_page, see_other, title_of};
use web::payment_choice::online_obstacle;
use web::rate_choice::{self, RateChoice, RateOption};

#[derive(Template)]
#[template(path = "pages/desk/scan_phone.html")]
struct PhonePage {
    frame: DeskFrame,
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
    rates: Vec<RateOption>,
    company: Fields,
    /// `None` in a shop without tax rates.
    exemption: Option<Fields>,
    payments: Vec<Choice>,
    discount: Fields,
    extras: Fields,

    lines: Vec<SummaryLine>,
    /// The total in cents, with its rows, or why it is not known.
    total: Result<(u64, Totals), String>,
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
    /// The total on the button, in cents.
    amount: String,
    /// Not empty if the form asks for the page that fits its choices, and orders nothing.
    update: String,
}

/// An order that is being entered.
struct PhoneOrder<'a> {
    desk: &'a Desk,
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
pub(crate) async fn show(Seller(desk): Seller) -> PageResult {
    let form: PhoneForm = desk.query()?;
    let order = PhoneOrder::new(&desk, desk.settings(), CustomerForm::default(), form)?;
    if order.list.basket().is_none() {
        return Ok(see_other(&super::href(&order.list)));
    }
    Ok(order.render(StatusCode::OK, Vec::new()).await)
}

/// Places the order, and redirects to an empty list.
pub(crate) async fn place(SellerForm(desk, fields): SellerForm<Pairs>) -> PageResult {
    let (customer, form): (CustomerForm, PhoneForm) = CustomerForm::split(fields)?;
    let settings = desk.loaded_settings().await?;
    let mut order = PhoneOrder::new(&desk, settings, customer, form)?;
    let (status, errors) = match order.list.basket().filter(|_| order.form.update.is_empty()) {
        None => (StatusCode::OK, Vec::new()),
        Some(basket) => match Box::pin(order.place(basket)).await {
            Ok(number) => return Ok(see_other(&format!("/desk/scan?mode=phone&placed={number}"))),
            Err(failure) => failure,
        },
    };
    Ok(order.render(status, errors).await)
}

impl<'a> PhoneOrder<'a> {
    fn new(
        desk: &'a Desk,
        settings: Arc<ShopSettings>,
        customer: CustomerForm,
        form: PhoneForm,
    ) -> Result<Self, Problem> {
        let list = parse_list(Mode::Phone, &form.list)?;
        Ok(Self { desk, settings, list, customer, form })
    }

    async fn place(&mut self, basket: Basket) -> Result<OrderNumber, (StatusCode, Vec<Error>)> {
        let shop = &self.desk.shop;
        let texts = self.desk.texts.desk_scan();
        let seen = Seen::default();
        let contents = shop.buying.checkout.contents(basket.lines().iter().map(|line| line.item), &seen).await;
        let contents =
            contents.map_err(|_| (StatusCode::SERVICE_UNAVAILABLE, vec![Error::in_field("", texts.order_again())]))?;
        let mut recipient = self.recipient(contents).map_err(|errors| (StatusCode::UNPROCESSABLE_ENTITY, errors))?;
        if self.form.amount.parse().is_ok_and(|cents| self.settings.lacks_buyer_address(&recipient.customer, cents)) {
            self.customer.has_billing = "yes".into();
            return Err((
                StatusCode::UNPROCESSABLE_ENTITY,
                vec![Error::in_field("billing_street", self.desk.texts.duties().needs_address())],
            ));
        }
        if let Some(reason) = self.obstacle_to_link(&recipient) {
            return Err((StatusCode::UNPROCESSABLE_ENTITY, vec![Error::in_field("payment", reason)]));
        }
        let is_discounted = recipient.discount().is_some();
        if is_discounted && !self.desk.is_administrator() {
            let quoted = self.quote_lines().await.map_err(|reason| Error::in_field("", reason));
            let check = quoted.and_then(|quoted| staff_discount::check_for_seller(&quoted, self.desk.texts));
            check.map_err(|error| (StatusCode::UNPROCESSABLE_ENTITY, vec![error]))?;
        }
        recipient.awaited = self.awaited().await;
        let result = match self.form.amount.parse() {
            Ok(cents) => shop.buying.counter.order_by_phone(&self.list.key, basket, recipient, cents).await,
            Err(_) => Ok(None),
        };
        let (status, reason) = match result {
            Ok(Some(order)) => {
                if is_discounted {
                    shop.changes.record(self.desk.who(), Note::DiscountGiven(order.number.short())).await;
                }
                return Ok(order.number);
            }
            Ok(None) => (StatusCode::CONFLICT, texts.check_total().into()),
            Err(PurchaseError::Refused(Refused::Short { lines })) => {
                let mut titles = Vec::new();
                let mut do_all_wait = true;
                for line in lines {
                    self.list.set_stock(line.item, line.left.unwrap_or(0));
                    let book = shop.books.browse.book(line.item, &Seen::default()).await;
                    do_all_wait &=
                        book.is_ok_and(|found| self.list.decide_wait(found.value.state(), self.settings.today()));
                    titles.push(title_of(shop, self.desk.texts, line.item).await);
                }
                let titles = titles.join("; ");
                (
                    StatusCode::CONFLICT,
                    if do_all_wait {
                        self.desk.texts.desk_waiting().waits_now(titles)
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

    /// Returns why the customer could not pay through a link.
    fn obstacle_to_link(&self, recipient: &Recipient) -> Option<String> {
        let total_cents = self.form.amount.parse().ok();
        recipient.pays_online().then(|| online_obstacle(&self.desk.shop, self.desk.texts, total_cents))?
    }

    async fn awaited(&self) -> Vec<AwaitedLine> {
        let items = self.list.lines.iter().filter(|line| line.waits).filter_map(ScanLine::item);
        let books = self.desk.shop.books.browse.known_books(items.clone().collect()).await.unwrap_or_default();
        let expectation = |item| {
            books
                .get(&item)
                .map_or(Expectation::NoDate, |book| self.desk.shop.books.sourcing.staff_expectation(book.state()))
        };
        items.map(|item| AwaitedLine { item, expectation: expectation(item) }).collect()
    }

    fn recipient(&self, contents: Contents) -> Result<Recipient, Vec<Error>> {
        let texts = self.desk.texts;
        let mut reader = FieldReader::new(texts);
        let customer = self.customer.read_with(EmailRule::OrPhone, self.handover(), &mut reader);
        let note = reader.optional("note", texts.checkout().note(), &self.form.note);
        let gift_message = self.form.gift_message.replace("\r\n", "\n");
        let gift_message = reader.paragraphs("gift_message", texts.checkout().gift_message(), &gift_message);
        let delivery_rate = reader.optional(rate_choice::FIELD, texts.rates().choice(), &self.form.delivery_rate);
        let not_offered = Error::in_field("payment", texts.desk_scan().choose_payment());
        if payment_method::from_form_value(&self.form.payment) != Some(self.payment()) {
            reader.refuse(not_offered.field, not_offered.text.clone());
        } else if self.payment().is_online() && self.customer.email.trim().is_empty() {
            reader.refuse("email", texts.desk_scan().link_needs_email());
        }
        match self.exemption() {
            None if !self.form.exemption.is_empty() => reader.refuse("exemption", texts.tax().unknown_reason()),
            Some(reason) if reason.needs_vat_number() && self.customer.vat_number.trim().is_empty() => {
                reader.refuse("vat_number", texts.desk_scan().exemption_needs_number());
            }
            None | Some(_) => (),
        }
        let discount = self.discount().unwrap_or_else(|error| {
            reader.refuse(error.field, error.text);
            None
        });
        let Some(customer) = customer.filter(|_| reader.errors.is_empty()) else { return Err(reader.errors) };
        let customer = Customer { delivery_rate, note, gift_message, ..customer };
        let recipient = self.settings.phone_recipient(
            customer,
            contents,
            self.payment(),
            self.language(),
            &self.desk.shop.currency,
        );
        let mut recipient = recipient.map_err(|error| match error {
            RecipientError::NoDelivery(error) => vec![rate_choice::explain(error, texts)],
            RecipientError::PaymentNotOffered(..) => vec![not_offered],
        })?;
        recipient.taxes.exemption = self.exemption();
        if let Some(discount) = discount {
            recipient.grant(discount).map_err(|reason| vec![staff_discount::explain(reason, texts)])?;
        }
        Ok(recipient)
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

    fn rate_choice(&self, quoted: &[QuoteLine]) -> Option<RateChoice<'_>> {
        let contents = Contents::from_lines(quoted);
        Some(RateChoice {
            settings: &self.settings,
            destination: self.destination()?,
            contents,
            sent: &self.form.delivery_rate,
            sent_default: &self.form.default_rate,
            goods_cents: quoted.iter().map(|one| one.line.cost.times(one.line.quantity.units())).sum(),
            free_from: None,
        })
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
        self.form.language.parse().unwrap_or(self.desk.texts.language)
    }

    /// Returns the books at their prices, or why those are not known.
    async fn quote_lines(&self) -> Result<Vec<QuoteLine>, String> {
        let unknown = self.desk.texts.desk_scan().no_total();
        let basket = self.list.basket().ok_or(unknown)?;
        let discount = self.discount().map_err(|error| error.text)?;
        let quote =
            self.desk.shop.buying.checkout.quote_with(basket.lines(), discount.as_ref(), &Seen::default()).await;
        quote.ok_or(unknown)?.map_err(|reason| staff_discount::explain(reason, self.desk.texts).text)
    }

    async fn summary_lines(&self, quoted: &[QuoteLine]) -> Vec<SummaryLine> {
        let awaited = self.awaited().await;
        let mut lines = Vec::new();
        for line in quoted.iter().map(|quote| quote.line) {
            let (copies, title) = (line.quantity.units(), title_of(&self.desk.shop, self.desk.texts, line.item).await);
            let expectation = awaited.iter().find(|awaited| awaited.item == line.item).map(|line| line.expectation);
            let money = |price: Money| self.desk.money(price.times(copies));
            let regular = line.regular.map(|regular| money(regular.price()));
            lines.push(SummaryLine { copies, title, price: money(line.cost), regular, expectation });
        }
        lines
    }

    /// Returns the total in cents with its rows, or why there is none.
    fn total(&self, quoted: &[QuoteLine]) -> Result<(u64, Totals), String> {
        let (texts, currency) = (self.desk.texts, &self.desk.shop.currency);
        let shipment = self.rate_choice(quoted).map(|choice| choice.shipment()).transpose();
        let shipment = shipment.map_err(|_| texts.desk_scan().no_rate())?;
        let taxes = self.settings.pricing.taxes(self.destination().as_ref(), self.settings.today(), currency);
        let taxes = Taxes { exemption: self.exemption(), ..taxes };
        let amounts = pricing::amounts(taxes.clone(), shipment.as_ref(), quoted);
        let delivery = shipment.map(|shipment| texts.delivery_name(Some(&shipment.rate.name)));
        let mut totals = Totals::new(texts, currency, &amounts, delivery).without_guessed_tax(&taxes, quoted);
        if let Ok(Some(discount)) = self.discount() {
            totals.note_discount(texts, currency, &discount.name, discount_cents(quoted.iter().map(|one| &one.line)));
        }
        let cut = self.discount_form().exceeded_cap(&self.settings).map(|cap| texts.desk_discounts().cut_to_cap(cap));
        totals.tax_notes.extend(cut.map(|label| TotalsRow { label, amount: String::new() }));
        Ok((amounts.total_cents(), totals))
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

    async fn render(&self, status: StatusCode, errors: Vec<Error>) -> HttpResponse {
        let (texts, customer, handover) = (self.desk.texts, &self.customer, self.handover());
        let is_delivery = handover == Handover::Delivery;
        let quoted = self.quote_lines().await;
        let known = quoted.as_deref().unwrap_or_default();
        let goods_cents = known.iter().map(|one| one.line.cost.times(one.line.quantity.units())).sum();
        let rates =
            self.rate_choice(known).map(|choice| choice.options(texts, &self.desk.shop.currency, &[goods_cents]));
        let payment_choice = |method: Payment| {
            let label = if method.is_online() {
                texts.desk_scan().payment_link(self.settings.advance_days().into())
            } else {
                payment_method::label(method, handover, texts).into()
            };
            Choice::new(payment_method::form_value(method), label).selected_if(method == self.payment())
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
            is_delivery,
            delivery: (!countries.is_empty()).then(delivery),
            uses_billing: customer.uses_billing(),
            billing: customer.billing_fields(texts, self.settings.country(), &errors).without_autocomplete(),
            delivery_country: customer.delivery.country().or(countries.first().copied()).map_or_default(String::from),
            billing_country: customer.billing.country().or(self.settings.country()).map_or_default(String::from),
            rates: rates.unwrap_or_default(),
            company: customer.organisation_fields(texts, &errors),
            exemption: self.exemption_field(&errors),
            payments: self.settings.phone_payment_methods(handover).into_iter().map(payment_choice).collect(),
            extras: self.extra_fields(&errors),
            lines: self.summary_lines(known).await,
            total: quoted.as_deref().map_err(String::clone).and_then(|quoted| self.total(quoted)),
            discount: self.discount_form().fields(texts, &self.settings, &errors),
            errors,
        };
        private_page(status, &page)
    }
}
