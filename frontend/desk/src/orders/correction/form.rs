//! The fields of the three corrections, and what they ask for.

use super::Values;
use desk_frame::access::Desk;
use domain::ItemId;
use domain::correction::{CreditReason, ReissueReason, RemovalReason};
use domain::customer_edit::CustomerPart;
use domain::event::EventKind;
use domain::fulfilment::Remainder;
use domain::order::Order;
use domain::tax::{Exemption, TaxRate};
use order_rules::corrections::{self};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::json;
use shop::orders::corrections::names_taxed_address;
use shop::orders::corrections::{Correction, InvoiceChanges, PlanError};
use text::Texts;
use text::typed_amounts::parse_amount;
use web::copies_form::{keep_value, parse_remainders};
use web::field::{Choice, Control, Field};
use web::form_error::Error;
use web::order_lines::OrderLine;

/// The value of the field `part` that stands for no line.
const DELIVERY: &str = "delivery";

#[derive(Clone, Copy)]
pub(super) enum CorrectionKind {
    Reissue,
    Credit,
    Removal,
}

pub(super) struct CorrectionForm<'a> {
    pub(super) desk: &'a Desk,
    pub(super) kind: CorrectionKind,
    pub(super) order: &'a Order,
    pub(super) lines: Vec<OrderLine>,
    pub(super) values: Values,
}

impl CorrectionForm<'_> {
    pub(super) fn value(&self, name: &str) -> &str {
        self.values.get(name).map_or("", |value| value.trim())
    }

    pub(super) const fn title(&self) -> &'static str {
        let words = self.desk.texts.corrections();
        match self.kind {
            CorrectionKind::Reissue => words.reissue(),
            CorrectionKind::Credit => words.credit(),
            CorrectionKind::Removal => words.remove(),
        }
    }

    /// Fills in a new form.
    pub(super) async fn fill(&mut self) -> Result<(), PlanError> {
        let Self { desk, order, .. } = *self;
        match self.kind {
            CorrectionKind::Removal => {
                corrections::check_unpacked(order)?;
                self.values.insert("basis".into(), uuid::Uuid::new_v4().as_fields().0.to_string());
            }
            CorrectionKind::Credit => {
                corrections::open_invoice(order)?;
                self.values.insert("basis".into(), order.credits().len().to_string());
            }
            CorrectionKind::Reissue => {
                let invoice = corrections::open_invoice(order)?;
                let old = desk.shop.orders.documents.recipient(invoice.letterhead.address).await?;
                let customer = desk.shop.order_reader.customer(order).await.filter(|_| is_customer_newer(order));
                let has_billing_address = customer.as_ref().is_some_and(|customer| customer.billing_address.is_some());
                let went_there = if names_taxed_address(&desk.settings(), order, &old) && !has_billing_address {
                    "yes"
                } else {
                    "no"
                };
                let recipient =
                    customer.map_or(old, |customer| desk.shop.orders.documents.recipient_for(order, &customer));
                let mut taxes = order.taxes();
                let values = [
                    ("basis", &*invoice.number()),
                    ("recipient", recipient.address()),
                    ("went_there", went_there),
                    ("vat_number", recipient.vat_number().unwrap_or_default()),
                    ("exemption", taxes.exemption.take().map_or("", Exemption::as_str)),
                ]
                .map(|(name, value)| (name.to_owned(), value.to_owned()));
                self.values.extend(values);
                self.values.extend(
                    order.lines.iter().filter_map(|line| {
                        Some((rate_name(line.item), desk.texts.percent(taxes.tax(line.item)?.rate)))
                    }),
                );
            }
        }
        Ok(())
    }

    pub(super) fn fields(&self) -> Vec<Field> {
        let Self { desk, order, .. } = *self;
        let texts = desk.texts;
        let words = texts.corrections();
        let items = order.payable().lines.into_iter().map(|line| line.item);
        match self.kind {
            CorrectionKind::Reissue => {
                let exemptions = desk.settings().exemptions().iter().map(|one| choice(*one, texts.exemption(*one)));
                let exemptions = std::iter::once(Choice::new("", texts.tax().with_tax())).chain(exemptions).collect();
                let reasons = [ReissueReason::Recipient, ReissueReason::Tax, ReissueReason::ShopDetails];
                let mut fields = vec![
                    self.list(
                        "reason",
                        words.what_was_wrong(),
                        reasons.map(|one| choice(one, texts.reissue_reason(one))).into(),
                    ),
                    self.field("recipient", words.recipient(), Control::Lines(5)),
                    Field {
                        is_optional: true,
                        ..self.field("vat_number", texts.addresses().vat_number(), Control::Line)
                    },
                    self.field(
                        "exemption",
                        texts.tax().exemption_title(),
                        Control::from_choices(exemptions, self.value("exemption")),
                    ),
                ];
                if desk.settings().is_american() && order.is_delivery() {
                    let answers =
                        vec![Choice::new("yes", words.went_there()), Choice::new("no", words.went_elsewhere())];
                    let control = Control::from_choices(answers, self.value("went_there"));
                    fields.insert(
                        2,
                        Field { hint: words.place_hint().into(), ..self.field("went_there", words.place(), control) },
                    );
                }
                fields.extend(items.map(|item| Field {
                    hint: texts.sold_title(order, item),
                    class: "half",
                    ..self.field(&rate_name(item), words.rate(), Control::Keyboard("decimal"))
                }));
                fields
            }
            CorrectionKind::Credit => {
                let parts =
                    items.map(Some).chain([None]).filter(|item| corrections::creditable_cents(order, *item) > 0).map(
                        |item| {
                            let rest = desk.money(corrections::creditable_cents(order, item));
                            Choice::new(
                                item.map_or_else(|| DELIVERY.into(), |item| item.to_string()),
                                words.part_with_rest(part_name(texts, order, item), rest),
                            )
                        },
                    );
                let reasons =
                    [CreditReason::Damage, CreditReason::Delay, CreditReason::WrongPrice, CreditReason::Goodwill];
                let hint = if order.taxes().is_added { words.without_tax() } else { words.with_tax() };
                vec![
                    self.list("part", words.part(), parts.collect()),
                    Field {
                        hint: hint.into(),
                        is_required: true,
                        class: "half",
                        ..self.field("amount", texts.orders().amount(), Control::Keyboard("decimal"))
                    },
                    self.list(
                        "reason",
                        words.reason(),
                        reasons.map(|one| choice(one, texts.credit_reason(one))).into(),
                    )
                    .with_class("half"),
                ]
            }
            CorrectionKind::Removal => {
                let copies = self.lines.iter().flat_map(|line| {
                    (1..=line.quantity).map(move |count| {
                        let rest = Remainder { item: line.item, copies: line.quantity - count };
                        Choice::new(
                            keep_value(rest),
                            if count == line.quantity {
                                line.counted()
                            } else {
                                words.copies_of(count, line.quantity, &line.title)
                            },
                        )
                    })
                });
                let reasons = [RemovalReason::NotFound, RemovalReason::Damaged, RemovalReason::CustomerWish];
                vec![
                    self.list("keep", words.copies(), copies.collect()),
                    self.list(
                        "reason",
                        words.reason(),
                        reasons.map(|one| choice(one, texts.removal_reason(one))).into(),
                    ),
                ]
            }
        }
    }

    fn field(&self, name: &str, label: &'static str, control: Control) -> Field {
        Field { value: self.value(name).into(), control, ..Field::new(name, label) }
    }

    /// A list in which staff have to choose, unless it has one entry.
    fn list(&self, name: &str, label: &'static str, mut choices: Vec<Choice>) -> Field {
        if choices.len() != 1 {
            choices.insert(0, Choice::new("", self.desk.texts.addresses().choose()));
        }
        Field { is_required: true, ..self.field(name, label, Control::from_choices(choices, self.value(name))) }
    }

    pub(super) fn read(&self) -> Result<Correction, Error> {
        Ok(match self.kind {
            CorrectionKind::Reissue => Correction::Reissue(InvoiceChanges {
                reason: self.chosen("reason")?,
                replaces: self.value("basis").into(),
                recipient: Some(self.value("recipient").into()),
                vat_number: Some(self.value("vat_number").into()),
                is_delivery_address: Some(self.value("went_there"))
                    .filter(|answer| !answer.is_empty())
                    .map(|answer| answer == "yes"),
                exemption: Some((!self.value("exemption").is_empty()).then(|| self.chosen("exemption")).transpose()?),
                rates: self.rates()?,
            }),
            CorrectionKind::Credit => Correction::Credit {
                before: self.value("basis").parse().unwrap_or(usize::MAX),
                item: match self.value("part") {
                    DELIVERY => None,
                    item => Some(item.parse().map_err(|_| self.no_choice("part"))?),
                },
                amount: parse_amount(self.value("amount"), &self.desk.shop.currency)
                    .ok_or_else(|| Error::in_field("amount", self.desk.texts.corrections().no_amount()))?,
                reason: self.chosen("reason")?,
            },
            CorrectionKind::Removal => {
                let rest = parse_remainders(&[("keep".into(), self.value("keep").into())], self.order).pop();
                Correction::Removal {
                    rest: rest.ok_or_else(|| self.no_choice("keep"))?,
                    reason: self.chosen("reason")?,
                    form: self.value("basis").parse().ok(),
                }
            }
        })
    }

    /// An empty field leaves the rate as it is.
    fn rates(&self) -> Result<Vec<(ItemId, TaxRate)>, Error> {
        let typed = self
            .lines
            .iter()
            .map(|line| (line, self.value(&rate_name(line.item))))
            .filter(|(_, text)| !text.is_empty());
        typed
            .map(|(line, text)| {
                let rate = text.trim_end_matches('%').trim().replace(',', ".").parse();
                Ok((
                    line.item,
                    rate.map_err(|_| Error::in_field("", self.desk.texts.corrections().no_rate(&line.title)))?,
                ))
            })
            .collect()
    }

    fn chosen<T: DeserializeOwned>(&self, name: &'static str) -> Result<T, Error> {
        serde_json::from_value(self.value(name).into()).map_err(|_| self.no_choice(name))
    }

    fn no_choice(&self, name: &'static str) -> Error {
        Error::in_field(name, self.desk.texts.corrections().choose())
    }
}

/// An entry of a list, whose value is its name in the API.
fn choice(value: impl Serialize, label: &str) -> Choice {
    Choice::new(json!(value).as_str().unwrap_or_default(), label)
}

fn rate_name(item: ItemId) -> String {
    format!("rate-{item}")
}

/// Whether staff have corrected the customer's name or address since the last invoice.
fn is_customer_newer(order: &Order) -> bool {
    let latest = order.events.iter().rev().find_map(|event| match &event.kind {
        EventKind::Issued(document) if document.is_invoice() => Some(false),
        EventKind::CustomerEdited(edit) => {
            edit.parts.iter().any(|part| !matches!(part, CustomerPart::Email | CustomerPart::Phone)).then_some(true)
        }
        _ => None,
    });
    latest.unwrap_or(false)
}

pub(super) fn part_name(texts: Texts, order: &Order, item: Option<ItemId>) -> String {
    item.map_or_else(|| texts.orders().delivery().into(), |item| texts.sold_title(order, item))
}
