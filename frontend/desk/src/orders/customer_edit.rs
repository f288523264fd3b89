//! `/desk/orders/{number}/customer`: staff edit the name, the addresses, the phone number and the e-mail address of an order.

use super::detail::{show_rejection, show_result};
use super::outcome::{Done, Rejection};
use super::{href, load, recipient};
use actix_web::http::StatusCode;
use actix_web::web::Path;
use askama::Template;
use desk_frame::access::{Desk, Pairs, Seller, SellerForm};
use desk_frame::page::{DeskFrame, PageResult, Section, ok_page};
use domain::customer::{Country, Customer, Handover};
use domain::order::Order;
use domain::{Problem, ProblemKind};
use order_rules::customer_edits::CustomerEditScope;
use serde::Deserialize;
use shop::orders::customer_edits::CustomerEditRequest;
use text::{Fact, Texts};
use web::customer_form::{ContactHints, CustomerForm, EmailRule};
use web::form_error::Error;
use web::form_fields::{FieldReader, Fields};
use web::page::private_page;

#[derive(Template)]
#[template(path = "pages/desk/customer_edit.html")]
struct CustomerEditPage {
    frame: DeskFrame,
    title: String,
    href: String,
    /// The order's short number.
    number: String,
    /// What an edit does not change.
    notes: Vec<String>,
    errors: Vec<Error>,
    /// The number of the edit whose data the form has shown first.
    shown_number: u32,
    confirmed_email: String,
    contact: Fields,
    /// `None` if only the e-mail address can be edited.
    addresses: Option<AddressFields>,
    /// What the customer entered; empty before the first edit.
    original: Vec<Fact>,
}

struct AddressFields {
    company: Fields,
    /// `None` for a collection.
    delivery: Option<Fields>,
    uses_billing: bool,
    billing: Fields,
}

/// The fields besides those of the customer.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct CustomerEditForm {
    #[serde(rename = "correction")]
    shown_number: u32,
}

/// An order whose customer can be edited.
struct Subject {
    order: Order,
    customer: Customer,
    scope: CustomerEditScope,
    /// The countries to which the delivery can go, beginning with its present one.
    countries: Vec<Country>,
}

impl Subject {
    async fn load(desk: &Desk, order: Order) -> Result<Self, Rejection> {
        let scope = CustomerEditScope::from_order(&order);
        if scope == CustomerEditScope::Nothing {
            return Err(Rejection::conflict(desk.texts.desk_customers().too_late()));
        }
        let unreadable =
            || Rejection::Text(StatusCode::SERVICE_UNAVAILABLE, desk.texts.desk_orders().data_missing().into());
        let customer = desk.shop.order_reader.customer(&order).await.ok_or_else(unreadable)?;
        let present = customer.address.as_ref().map(|address| address.country);
        let settings = desk.settings();
        let others = settings.delivery().countries().into_iter().filter(|other| Some(*other) != present);
        Ok(Self { countries: present.into_iter().chain(others).collect(), order, customer, scope })
    }

    /// Returns the form with the present data. Their e-mail address needs no confirmation.
    fn form(&self) -> CustomerForm {
        let form = CustomerForm::from_customer(&self.customer);
        CustomerForm { confirmed_email: form.email.clone(), ..form }
    }

    /// Returns the edited customer. An address that staff have not touched stays as it is, even if a form would refuse it:
    /// it may come from the API.
    fn read(&self, texts: Texts, form: &CustomerForm) -> Result<Customer, Vec<Error>> {
        let mut reader = FieldReader::new(texts);
        let current = self.customer.clone();
        if self.scope == CustomerEditScope::Email {
            return form
                .read_email(&mut reader)
                .map(|email| Customer { email: Some(email), ..current })
                .ok_or(reader.errors);
        }
        let shown = self.form();
        let keeps_delivery =
            current.address.is_none() || (form.delivery == shown.delivery && form.delivery_name == shown.delivery_name);
        let keeps_billing = form.uses_billing() == shown.uses_billing()
            && form.billing_name == shown.billing_name
            && (!form.uses_billing() || form.billing == shown.billing);
        if !keeps_delivery && form.delivery.country().is_some_and(|country| !self.countries.contains(&country)) {
            reader.refuse("country", texts.desk_customers().no_delivery());
        }
        let mut form = form.clone();
        if keeps_billing {
            form.has_billing.clear();
        }
        let handover = if keeps_delivery { Handover::Collection } else { Handover::Delivery };
        let typed = form.read_with(EmailRule::for_edit(&current), handover, &mut reader);
        let Some(typed) = typed.filter(|_| reader.errors.is_empty()) else {
            return Err(reader.errors);
        };
        Ok(Customer {
            address: if keeps_delivery { current.address } else { typed.address },
            delivery_name: if keeps_delivery { current.delivery_name } else { typed.delivery_name },
            billing_name: if keeps_billing { current.billing_name } else { typed.billing_name },
            billing_address: if keeps_billing { current.billing_address } else { typed.billing_address },
            payment: current.payment,
            note: current.note,
            gift_message: current.gift_message,
            ..typed
        })
    }

    fn notes(&self, texts: Texts) -> Vec<String> {
        let tax_may_change = texts.desk_online().tax_may_change();
        let texts = texts.desk_customers();
        if self.scope == CustomerEditScope::Email {
            return vec![texts.only_email().into()];
        }
        let invoice = self.order.invoice();
        let mut notes: Vec<String> = invoice.iter().map(|invoice| texts.invoice_stays(invoice.number())).collect();
        if self.order.is_delivery() {
            notes.push(if invoice.is_some() { texts.amounts_stay() } else { texts.tax_follows() }.into());
            if invoice.is_none() && self.order.is_paid_online() && self.order.taxes().is_added {
                notes.push(tax_may_change.into());
            }
        }
        notes
    }
}

/// Shows the form, or the order with the reason why its customer can't be edited.
pub(crate) async fn show(Seller(desk): Seller, number: Path<String>) -> PageResult {
    let subject = match Subject::load(&desk, load(&desk.shop, &number).await?).await {
        Ok(subject) => subject,
        Err(rejection) => return show_rejection(&desk, &number, rejection).await,
    };
    let page = page(&desk, &subject, &subject.form(), Vec::new()).await;
    ok_page(&page)
}

/// Saves an edit, and redirects to the order.
pub(crate) async fn save(SellerForm(desk, pairs): SellerForm<Pairs>, number: Path<String>) -> PageResult {
    let (form, CustomerEditForm { shown_number }) = CustomerForm::split(pairs)?;
    let subject = match Subject::load(&desk, load(&desk.shop, &number).await?).await {
        Ok(subject) => subject,
        Err(rejection) => return show_rejection(&desk, &number, rejection).await,
    };
    // The order was shipped while the whole form was open. Saving the e-mail address alone would drop the rest unnoticed.
    if subject.scope == CustomerEditScope::Email && !form.name.is_empty() {
        let problem = Problem::definite(ProblemKind::OrderChanged, "");
        return show_rejection(&desk, &number, problem.into()).await;
    }
    let edited = match subject.read(desk.texts, &form) {
        Ok(edited) => edited,
        Err(errors) => {
            let page = page(&desk, &subject, &form, errors).await;
            return Ok(private_page(StatusCode::UNPROCESSABLE_ENTITY, &CustomerEditPage { shown_number, ..page }));
        }
    };
    let edit = CustomerEditRequest { current: &subject.customer, edited: &edited, shown_number, by: desk.who() };
    let result = desk.shop.orders.edit_customer(&subject.order, edit).await;
    let has_new_total = result.as_ref().is_ok_and(|order| order.total_cents() != subject.order.total_cents());
    show_result(&desk, &number, result, if has_new_total { Done::NewTotal } else { Done::CustomerEdited }).await
}

async fn page(desk: &Desk, subject: &Subject, form: &CustomerForm, errors: Vec<Error>) -> CustomerEditPage {
    let texts = desk.texts;
    let order = &subject.order;
    let title = texts.desk_customers().title(order.number.short());
    let hint = texts.desk_customers().email_hint();
    let delivery = || form.delivery_fields(texts, &subject.countries, true, &errors);
    let addresses = (subject.scope == CustomerEditScope::Everything).then(|| AddressFields {
        company: form.organisation_fields(texts, &errors),
        delivery: order.is_delivery().then(|| delivery().without_autocomplete()),
        uses_billing: form.uses_billing(),
        billing: form.billing_fields(texts, desk.settings().country(), &errors).without_autocomplete(),
    });
    let hints = ContactHints { email: hint, phone: "" };
    let contact = match addresses {
        Some(_) => form.contact_fields_with(EmailRule::for_edit(&subject.customer), texts, hints, &errors),
        None => Fields::new(texts, vec![form.email_field(texts, hint)], &errors),
    };
    let card_note = (!order.cards().is_empty()).then(|| texts.desk_customers().card_was_mailed().to_owned());
    let original = desk.shop.orders.original_customer(order).await;
    CustomerEditPage {
        frame: desk.frame(Section::Orders, &title),
        title,
        href: href(order),
        number: order.number.short(),
        notes: subject
            .notes(texts)
            .into_iter()
            .chain(super::split::other_part_note(texts, order))
            .chain(card_note)
            .collect(),
        shown_number: order.customer_edit_number(),
        confirmed_email: form.email_to_confirm(&errors).into(),
        contact: contact.without_autocomplete(),
        addresses,
        original: original.map_or_default(|customer| recipient::all_facts(texts, &customer)),
        errors,
    }
}
