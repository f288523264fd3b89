//! Staff correct an invoice, credit an amount, or cancel a line. `order_rules::corrections` decides.

use super::OrderService;
use super::documents::taxes::{at_new_place, taxed_zip_code};
use document_text::Addressee;
use domain::address::region_code;
use domain::billing::Document;
use domain::correction::{Credit, CreditReason, Reissue, ReissueReason, RemovalReason};
use domain::customer::Country;
use domain::customer::{CustomerId, PersonalText};
use domain::delay::Reduction;
use domain::event::EventKind;
use domain::fulfilment::Remainder;
use domain::order::Order;
use domain::tax::Taxes;
use domain::tax::{Exemption, TaxRate};
use domain::{Fulfilment, ItemId, Money, OperatorName, Problem};
use order_rules::corrections::{self, CorrectionError};
use pricing::Destination;
use settings::ShopSettings;

const MAX_RECIPIENT_CHARS: usize = 1_500;
const MAX_RECIPIENT_LINES: usize = 12;
const MAX_VAT_NUMBER_CHARS: usize = 20;

/// A correction that staff ask for.
#[derive(Clone, Debug)]
pub enum Correction {
    Reissue(InvoiceChanges),

    /// `before` is the number of the order's credits that staff have seen.
    Credit {
        before: usize,
        item: Option<ItemId>,
        amount: Money,
        reason: CreditReason,
    },
    /// `form` is a random number of the form; requests of programs have none.
    Removal {
        rest: Remainder,
        reason: RemovalReason,
        form: Option<u32>,
    },
}

/// How a new invoice differs from the one that it replaces. What is `None` stays.
#[derive(Clone, Debug)]
pub struct InvoiceChanges {
    /// The number of the old invoice.
    pub replaces: String,
    pub recipient: Option<String>,
    pub vat_number: Option<String>,
    /// Whether the books went to the recipient's address; see [`names_taxed_address`] for the default.
    pub is_delivery_address: Option<bool>,
    pub rates: Vec<(ItemId, TaxRate)>,
    pub exemption: Option<Option<Exemption>>,
    pub reason: ReissueReason,
}

/// The result of checking a correction.
#[derive(Debug)]
pub enum Plan {
    /// The order has it already.
    Repetition,
    /// This event is to be recorded. That of a new invoice gets the id of the recipient once that is stored.
    Record(EventKind, Option<Addressee>),
}

#[derive(Debug, thiserror::Error)]
pub enum PlanError {
    #[error(transparent)]
    Refused(#[from] CorrectionError),
    /// The order tier did not answer. A retry is safe.
    #[error(transparent)]
    Failed(#[from] Problem),
}

impl From<PlanError> for Problem {
    fn from(error: PlanError) -> Self {
        match error {
            PlanError::Refused(error) => error.into(),
            PlanError::Failed(problem) => problem,
        }
    }
}

impl OrderService {
    /// Checks a correction, and changes nothing.
    pub async fn plan_correction(&self, order: &Order, correction: &Correction) -> Result<Plan, PlanError> {
        match *correction {
            Correction::Reissue(ref changes) => self.plan_reissue(order, changes).await,
            Correction::Credit { before, item, amount, reason } => match order.credits().get(before..) {
                Some([]) => {
                    Ok(Plan::Record(EventKind::Credited(corrections::credit(order, item, amount, reason)?), None))
                }
                Some(later)
                    if later.iter().any(|credit| {
                        (credit.item, credit.amount) == (item, amount) && !order.is_credit_undone(*credit)
                    }) =>
                {
                    Ok(Plan::Repetition)
                }
                Some(_) | None => Err(CorrectionError::Outdated.into()),
            },
            Correction::Removal { rest, reason, form } => Ok(plan_removal(order, rest, reason, form)?),
        }
    }

    async fn plan_reissue(&self, order: &Order, changes: &InvoiceChanges) -> Result<Plan, PlanError> {
        order.invoice().ok_or(CorrectionError::NoInvoice)?;
        let invoice = order
            .valid_documents()
            .find(|document| document.is_invoice() && document.number() == changes.replaces)
            .ok_or(CorrectionError::Outdated)?;
        changes.rates.iter().try_for_each(|(item, _)| corrections::check_line(order, *item))?;
        let old_taxes = order.invoice_taxes(invoice);
        let old_recipient = self.documents.recipient(invoice.letterhead.address).await?;
        let mut recipient = changes.new_recipient(&old_recipient)?;
        let (mut taxes, mut rates) = (old_taxes.clone(), changes.rates.clone());
        if let Some(place) = self.new_place(order, invoice, changes, [&old_recipient, &recipient]).await? {
            let settings = self.settings.loaded().await.map_err(Problem::from)?;
            let moved = at_new_place(&settings, order, &old_taxes, &place, self.currency.confirmed()?);
            recipient.taxed_zip_code = taxed_zip_code(&settings, order, Some(&place));
            let has_moved = (moved.country, &moved.region) != (old_taxes.country, &old_taxes.region);
            if has_moved || recipient.taxed_zip_code != old_recipient.taxed_zip_code {
                // A rate that staff have left as it was follows the address.
                let shown = Taxes { exemption: None, ..old_taxes.clone() };
                rates.retain(|(item, rate)| shown.tax(*item).is_none_or(|tax| tax.rate != *rate));
                taxes = moved;
            }
        }
        let taxes = corrections::corrected_taxes(taxes, &rates, changes.exemption.unwrap_or(old_taxes.exemption));
        if let Some(earlier) = order.reissue_of(invoice.index) {
            let is_same = earlier.taxes == taxes && self.documents.recipient(Some(earlier.address)).await? == recipient;
            return if is_same { Ok(Plan::Repetition) } else { Err(CorrectionError::Outdated.into()) };
        }
        corrections::open_invoice(order)?;
        if taxes.exemption.is_some_and(Exemption::needs_vat_number) && recipient.vat_number().is_none() {
            return Err(CorrectionError::VatNumber.into());
        }
        if taxes == old_taxes && recipient == old_recipient && changes.reason != ReissueReason::ShopDetails {
            return Err(CorrectionError::Unchanged.into());
        }
        let reissue =
            Reissue { replaces: invoice.index, address: CustomerId(uuid::Uuid::nil()), taxes, reason: changes.reason };
        Ok(Plan::Record(EventKind::Reissued(Box::new(reissue)), Some(recipient)))
    }

    /// Returns where the books went, if that may have changed since the invoice: by its new recipient, or by the order's address.
    async fn new_place(
        &self,
        order: &Order,
        invoice: &Document,
        changes: &InvoiceChanges,
        [old, new]: [&Addressee; 2],
    ) -> Result<Option<Destination>, PlanError> {
        if !order.is_delivery() {
            return Ok(None);
        }
        let settings = self.settings.current();
        if settings.is_american()
            && changes.is_delivery_address.unwrap_or_else(|| names_taxed_address(&settings, order, old))
        {
            match american_place(new.address()) {
                Some(place)
                    if american_place(old.address()).as_ref() != Some(&place)
                        || changes.is_delivery_address.is_some() =>
                {
                    return Ok(Some(place));
                }
                None if changes.is_delivery_address.is_some() => return Err(CorrectionError::Place.into()),
                Some(_) | None => (),
            }
        }
        if !corrections::has_moved_since(order, invoice) {
            return Ok(None);
        }
        Ok(self.reader.customer(order).await.as_ref().and_then(Destination::from_customer))
    }

    /// Makes a correction, issues its documents, and starts its online refund. The outbox completes what fails after the event.
    pub async fn correct(&self, order: &Order, correction: &Correction, by: &OperatorName) -> Result<Order, Problem> {
        let mut order = order.clone();
        if let Plan::Record(mut event, recipient) = self.plan_correction(&order, correction).await? {
            if let (EventKind::Reissued(reissue), Some(recipient)) = (&mut event, recipient) {
                reissue.address = self.customers.store(&recipient).await?;
            }
            order = self.orders.add_event(&order, event, by.clone()).await?;
            // A colleague may have replaced the same invoice a moment earlier.
            self.plan_correction(&order, correction).await.map_err(after_event)?;
        }
        let order = Box::pin(self.reduce(&order)).await.map_err(after_event)?;
        self.do_visible_tasks(&order).await;
        let current =
            self.reader.by_number(order.number).await.ok().filter(|current| current.events.len() > order.events.len());
        Ok(current.unwrap_or(order))
    }

    /// Takes a credit back as a slip.
    pub async fn undo_credit(&self, order: &Order, credit: Credit, by: &OperatorName) -> Result<Order, Problem> {
        self.record_for_staff(order, EventKind::CreditUndone(credit), by).await
    }
}

fn plan_removal(
    order: &Order,
    rest: Remainder,
    reason: RemovalReason,
    form: Option<u32>,
) -> Result<Plan, CorrectionError> {
    let is_same = |(line, other): &(Reduction, RemovalReason)| {
        let is_other_form = form.is_some() && line.form.is_some() && form != line.form;
        (line.item, line.remaining, *other) == (rest.item, rest.copies, reason) && !is_other_form
    };
    let earlier = order.removals().into_iter().find(is_same);
    if earlier.is_some_and(|(line, _)| order.is_reduced(line) || order.fulfilment() == Fulfilment::Placed) {
        return Ok(Plan::Repetition);
    }
    let line = Reduction { form, ..corrections::removal(order, rest, reason)? };
    Ok(Plan::Record(EventKind::Removed(line, reason), None))
}

/// Once the event is stored, an outage no longer means that nothing has happened.
fn after_event(error: impl Into<Problem>) -> Problem {
    let problem = error.into();
    Problem { definite: problem.definite && problem.status < 500, ..problem }
}

/// Whether the invoice of a delivery is addressed to the American place for which it is taxed, and not to a billing address.
pub fn names_taxed_address(settings: &ShopSettings, order: &Order, recipient: &Addressee) -> bool {
    let is_taxed = |place: Destination| taxed_zip_code(settings, order, Some(&place)) == recipient.taxed_zip_code;
    order.is_delivery() && american_place(recipient.address()).is_some_and(is_taxed)
}

/// Finds the state and the ZIP code in an address, as in `Madison, WI 53703` or `New York 10001-1234`.
fn american_place(address: &str) -> Option<Destination> {
    let words: Vec<&str> =
        address.split(|sign: char| sign.is_whitespace() || sign == ',').filter(|word| !word.is_empty()).collect();
    (1..words.len()).rev().find_map(|position| {
        let state = |length: usize| {
            region_code(Country::UNITED_STATES, &words[position.checked_sub(length)?..position].join(" "))
        };
        let place = Destination::new(Country::UNITED_STATES, Some([3, 2, 1].into_iter().find_map(state)?));
        Some(place.with_postal_code(words[position])).filter(|place| place.zip_code().is_some())
    })
}

impl InvoiceChanges {
    fn new_recipient(&self, old: &Addressee) -> Result<Addressee, CorrectionError> {
        let typed = PersonalText::<MAX_RECIPIENT_CHARS>::from_input(self.recipient.as_deref().unwrap_or(old.address()));
        let typed = typed.ok().flatten().ok_or(CorrectionError::Recipient)?;
        let lines: Vec<&str> = typed.as_str().lines().map(str::trim).filter(|line| !line.is_empty()).collect();
        if lines.len() > MAX_RECIPIENT_LINES {
            return Err(CorrectionError::Recipient);
        }
        let number =
            crate::people::customers::one_line(self.vat_number.as_deref().or(old.vat_number()).unwrap_or_default());
        let number =
            PersonalText::<MAX_VAT_NUMBER_CHARS>::from_input(&number).map_err(|_| CorrectionError::VatNumber)?;
        let mut recipient = Addressee::new(lines.join("\n"), number.map(String::from));
        recipient.taxed_zip_code.clone_from(&old.taxed_zip_code);
        Ok(recipient)
    }
}
