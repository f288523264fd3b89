//! The texts of the mails about an order. This module does no I/O.

use super::balance::{Balance, PaymentRequest};
use super::packing::{lapses_uncollected, last_day_to_collect};
use super::progress;
use super::progress::{cards, online};
use super::totals::Totals;
use crate::mails::Draft;
use crate::mails::typed_text::{has_link, without_links};
use crate::people::customers::one_line;
use domain::billing::Document;
use domain::booking::Method;
use domain::calendar::Zone;
use domain::correction::RemovalReason;
use domain::customer::Customer;
use domain::event::{Disposal, EventKind, Mail};
use domain::order::Order;
use domain::sale::SoldLine;
use domain::tracking::Tracking;
use domain::{Fulfilment, ItemId};
use mail::Letter;
use order_rules::tasks::enclosures::enclosed;
use settings::{Setting, ShopSettings, legal_text};
use text::{Fact, Link, MailWording, Texts};

/// Returns the name of a mail in the settings.
const fn name_in_settings(mail: Mail) -> &'static str {
    match mail {
        Mail::Received => "received",
        Mail::Changed(_) | Mail::Removed(_) => "changed",
        Mail::Arrived => "arrived",
        Mail::Postponed(_) => "postponed",
        Mail::Unobtainable(_) => "unobtainable",
        Mail::Ready => "ready",
        Mail::Sent => "sent",
        Mail::Cancelled => "cancelled",
        Mail::Withdrawn(_) => "withdrawn",
        Mail::Refunded(_) => "refunded",
        Mail::Paid(_) => "paid",
        Mail::Reversed(_) => "reversed",
        Mail::Lapsed => "lapsed",
        Mail::Tracking(_) => "tracking",
        Mail::Reminder => "reminder",
        Mail::Uncollected => "uncollected",
        Mail::Reissue(_) => "reissue",
        Mail::GiftCard(_) => "gift-card",
        Mail::Document(0) => "invoice",
        Mail::Document(_) => "credit",
    }
}

/// The subject of a mail, its first paragraph, and the label of its button.
struct Opening<'a> {
    subject: &'static str,
    text: &'a str,
    button: &'static str,
}

impl<'a> Opening<'a> {
    /// The owner's or the usual wording, unless an online payment makes that untrue: an unpaid order is not confirmed.
    fn new(settings: &'a ShopSettings, texts: Texts, order: &Order, mail: Mail) -> Self {
        let name = name_in_settings(mail);
        let MailWording { subject, text: default } = texts.mail_wording(mail);
        let words = texts.payments();
        let subject = if mail == Mail::Arrived && progress::awaits_payment(order) {
            texts.waiting().pay_subject()
        } else {
            subject
        };
        let is_payable = online::invites_payment(order);
        let button = if is_payable { words.pay_now() } else { texts.mails().order_link() };
        let is_unpaid = online::is_uncharged(order);
        let is_online = |before: usize| {
            order
                .bookings()
                .iter()
                .any(|one| one.booking.before == before && one.booking.method == Some(Method::Online))
        };
        match mail {
            Mail::Received if order.split_origin().is_some_and(|origin| origin.is_replacement) => {
                Self { subject: texts.waiting().replacement_subject(), text: "", button }
            }
            Mail::Received if order.split_origin().is_some_and(|origin| origin.is_from_checkout) => {
                Self { subject: texts.waiting().rest_subject(), text: texts.waiting().later_text(), button }
            }
            Mail::Received if order.split_origin().is_some() => {
                Self { subject: texts.waiting().rest_subject(), text: texts.waiting().rest_text(), button }
            }
            Mail::Changed(_) | Mail::Cancelled if order.has_written_off_copies() => {
                // The order is empty then, but the customer still gets the book.
                let subject = if order.is_wholly_replaced() { texts.mails().changed_subject() } else { subject };
                Self { subject, text: texts.waiting().written_off(), button }
            }
            Mail::Document(index @ 1..) if credits_a_return(order, index) => {
                Self { subject: texts.mails().return_subject(), text: texts.mails().return_text(), button }
            }
            Mail::Postponed(_) if order_rules::delays::needs_consent(order) => {
                let words = texts.waiting();
                Self { subject: words.consent_subject(), text: words.consent_text(), button: words.consent_button() }
            }
            Mail::Unobtainable(_) if order.paid_cents() > 0 => {
                Self { subject, text: texts.waiting().unobtainable_and_paid_text(), button }
            }
            Mail::Unobtainable(item) if order.terms.as_ref().is_some_and(|terms| terms.is_unconfirmed(item)) => {
                Self { subject, text: texts.waiting().sold_meanwhile_text(), button }
            }
            Mail::Arrived if order.needed_only_confirmation() => {
                let words = texts.waiting();
                let is_due = progress::awaits_payment(order);
                let subject = if is_due { words.confirmed_pay_subject() } else { words.confirmed_subject() };
                Self { subject, text: words.confirmed_text(), button }
            }
            Mail::Arrived if order.reductions().next().is_some() => {
                Self { subject, text: texts.waiting().ahead_text(), button }
            }
            Mail::Received if is_payable && !order.is_paid_on_arrival() => {
                Self { subject: words.unpaid_subject(), text: words.unpaid_text(), button }
            }
            Mail::Received if is_unpaid && !order.is_paid_on_arrival() => {
                Self { subject, text: words.never_paid_text(), button }
            }
            Mail::Received if order.buys_gift_card() => {
                Self { subject, text: texts.gift_cards().received_text(), button }
            }
            Mail::Received if order.is_paid_online() && order.payment_due_cents() == 0 && !order.is_waiting() => {
                let text = settings.mails().get(name, texts.language).unwrap_or(texts.mails().received_and_paid_text());
                Self { subject, text, button }
            }
            Mail::Lapsed if order.buys_gift_card() => Self { subject, text: texts.gift_cards().lapsed_text(), button },
            Mail::Lapsed if is_unpaid && order.is_gift() => Self { subject, text: words.lapsed_gift_text(), button },
            Mail::Lapsed if is_unpaid => Self { subject, text: words.lapsed_text(), button: words.order_again() },
            Mail::Withdrawn(_) if !settings.return_policy(order).is_statutory => {
                let text = settings.mails().get(name, texts.language).unwrap_or(texts.returns().request_text());
                Self { subject, text, button }
            }
            Mail::Reversed(before) if is_online(before) => Self { subject, text: words.refund_failed_text(), button },
            _ => Self { subject, text: settings.mails().get(name, texts.language).unwrap_or(default), button },
        }
    }
}

/// Whether the document at this position was issued because books came back.
fn credits_a_return(order: &Order, index: usize) -> bool {
    let is_issue = |kind: &&EventKind| matches!(kind, EventKind::Issued(document) if document.index == index);
    let mut earlier = order.events.iter().map(|event| &event.kind).rev().skip_while(|kind| !is_issue(kind));
    let cause = earlier.find_map(|kind| match kind {
        EventKind::Returned(one) if one.is_credited => Some(one.disposal != Disposal::Kept),
        EventKind::Credited(_) | EventKind::CreditUndone(_) | EventKind::Removed(..) => Some(false),
        _ => None,
    });
    cause == Some(true)
}

/// Returns a mail about an order, without attachments. It links the documents at the positions `without_file`.
pub(crate) fn order_mail(
    settings: &ShopSettings,
    currency: &str,
    order: &Order,
    customer: &Customer,
    mail: Mail,
    without_file: &[usize],
    delivery_note: Option<String>,
) -> Letter {
    let texts = Texts::for_order(order);
    let Opening { subject, text, button } = Opening::new(settings, texts, order, mail);
    let mut paragraphs = vec![
        greeting(texts, customer.name.as_str()),
        text.into(),
        if online::is_test(settings, order) { texts.payments().test_payment().into() } else { String::new() },
        next_step(settings, texts, order, mail),
        delivery_note.unwrap_or_default(),
    ];
    let contents = vec![
        details(texts, currency, settings.zone(), order, mail).join("\n"),
        attachments(settings, texts, order, mail, without_file),
    ];
    let payment = payment_paragraphs(settings, texts, currency, order, mail);
    // A deadline within the hour belongs next to the button.
    let parts = if online::invites_payment(order) { [payment, contents] } else { [contents, payment] };
    paragraphs.extend(parts.concat());
    paragraphs.retain(|paragraph| !paragraph.is_empty());
    if order.is_delivery() && matches!(mail, Mail::Received | Mail::Sent) {
        paragraphs.push(typed_lines(texts.addresses().delivery_address(), &texts.address_label(customer)));
    }
    if let Some(message) = customer.gift_message.as_ref().filter(|_| mail == Mail::Received) {
        let lines: Vec<String> = message.as_str().lines().map(str::to_owned).collect();
        paragraphs.push(typed_lines(texts.checkout().gift_message(), &lines));
    }
    if let Some(number) = customer.purchase_order.as_ref().filter(|_| mail == Mail::Received) {
        paragraphs.push(typed_lines(texts.addresses().purchase_order(), &[number.as_str().to_owned()]));
    }
    if mail == Mail::Received && customer.billing_address.is_some() {
        paragraphs.push(typed_lines(texts.addresses().billing_address(), &texts.billing_address(customer, None)));
    }
    if mail == Mail::Received {
        let days = order.sold_rate().and_then(|rate| rate.days);
        let time = customer.address.as_ref().and_then(|address| settings.delivery_time(address.country, days, texts));
        paragraphs.extend(time.map(|time| texts.duties().delivery_promise(time)));
        paragraphs.extend(
            settings
                .guarantee_notice(texts.language)
                .map(|_| format!("{}: {}", texts.duties().guarantee(), settings.link("/shop/guarantee"))),
        );
    }
    // The customer gets the terms that were valid at the time, in a form that the shop can't change later.
    let terms =
        settings.pages().filter(|page| mail == Mail::Received && matches!(page, Setting::Terms | Setting::Withdrawal));
    let appendices =
        terms.map(|page| (settings.page_title(page, texts), legal_text::paragraphs(settings.text(page)))).collect();
    let subject = texts.mails().subject_with_order(subject, order.number.short());
    let draft = Draft::new(settings, texts, &subject, Link::new(order.page_path(), button));
    let tracking_link = tracking(order, mail).and_then(Tracking::link);
    let second_link = tracking_link.map(|href| Link::new(href, texts.order_page().follow_parcel()));
    let id = message_id(&serde_json::json!([order.id, mail]));
    Letter { id, ..Draft { paragraphs, second_link, appendices, ..draft }.letter(customer.email_text()) }
}

/// A name with a link is an advertisement, so it is left out whole.
pub(super) fn greeting(texts: Texts, name: &str) -> String {
    if has_link(name) {
        texts.mails().greeting_without_name().into()
    } else {
        texts.mails().greeting(without_links(name))
    }
}

/// Returns the Message-ID of the mail with this key. It is a hash, because mail servers log it, and an order's id is a secret.
pub(super) fn message_id(key: &serde_json::Value) -> String {
    blake3::hash(key.to_string().as_bytes()).to_hex()[..32].to_owned()
}

/// Returns the row of a line in the table of a mail.
pub(super) fn book_row(texts: Texts, currency: &str, line: &SoldLine, title: &str) -> String {
    let units = line.quantity.units();
    format!("{units} × {}\t{}", one_line(title), texts.money(line.cost.times(units), currency))
}

pub(super) fn title_with_whereabouts(texts: Texts, order: &Order, item: ItemId) -> String {
    let title = texts.sold_title(order, item);
    match texts.whereabouts(order, item) {
        Some(place) => format!("{title} ({})", place.text),
        None => title,
    }
}

/// Returns the tracking, if this mail is about the parcel.
fn tracking(order: &Order, mail: Mail) -> Option<&Tracking> {
    order.tracking().filter(|_| matches!(mail, Mail::Sent | Mail::Tracking(_)))
}

/// Returns what a customer has typed without links, and without empty lines, which would let a visitor write paragraphs in the shop's name.
fn typed_lines(heading: &str, lines: &[String]) -> String {
    let lines = lines.iter().map(|line| without_links(line)).filter(|line| !line.is_empty());
    // Only the shop's own lines are headings.
    let lines = lines.map(|line| if line.starts_with('#') { format!(" {line}") } else { line });
    std::iter::once(format!("# {heading}")).chain(lines).collect::<Vec<_>>().join("\n")
}

/// Returns the books and amounts that a mail is about, line by line.
fn details(texts: Texts, currency: &str, zone: &Zone, order: &Order, mail: Mail) -> Vec<String> {
    let book = |line: &SoldLine| book_row(texts, currency, line, &title_with_whereabouts(texts, order, line.item));
    match mail {
        Mail::Document(1..) => enclosed(order, mail).into_iter().flat_map(document_rows).collect(),
        // The new invoice may have less than was ordered.
        Mail::Reissue(_) | Mail::GiftCard(_) => Vec::new(),
        // The paragraph about the payment has the amount.
        Mail::Refunded(_) if order.online_refunded_cents() == order.refunded_cents() => Vec::new(),
        Mail::Refunded(_) => vec![texts.orders().refunded(texts.money(order.refunded_cents(), currency))],
        Mail::Withdrawn(at_ms) => {
            let mut lines = Vec::new();
            for (_, withdrawal) in order.withdrawals().filter(|(recorded_ms, _)| *recorded_ms == at_ms) {
                lines.extend(withdrawal.lines(order).iter().map(book));
                lines.push(texts.withdrawal_receipt(order.clock_ms(at_ms), withdrawal, zone));
            }
            lines
        }
        Mail::Cancelled
            if order.open_lines().all(|open| {
                order
                    .removals()
                    .iter()
                    .any(|(line, _)| line.is_written_off && (line.item, line.remaining) == (open.item, 0))
            }) =>
        {
            Vec::new()
        }
        Mail::Unobtainable(_) if order.fulfilment() == Fulfilment::Cancelled => Vec::new(),
        Mail::Received
        | Mail::Arrived
        | Mail::Postponed(_)
        | Mail::Unobtainable(_)
        | Mail::Paid(_)
        | Mail::Reversed(_)
        | Mail::Changed(_)
        | Mail::Ready
        | Mail::Sent
        | Mail::Cancelled
        | Mail::Lapsed
        | Mail::Tracking(_)
        | Mail::Reminder
        | Mail::Uncollected
        | Mail::Removed(_)
        | Mail::Document(_) => {
            order.ordered().lines.iter().map(book).chain(Totals::from_order(texts, currency, order).lines()).collect()
        }
    }
}

/// Returns what a credit note changes, as rows of a table.
fn document_rows(document: &Document) -> Vec<String> {
    let Some(content) = &document.content else { return Vec::new() };
    let rows = content.rows.iter().map(|row| {
        let [copies, _, _, amount] = &row.figures;
        let label = if row.is_article() {
            format!("{copies} × {}", row.item)
        } else if row.detail.is_empty() {
            row.item.clone()
        } else {
            format!("{} ({})", row.item, row.detail)
        };
        format!("{}\t{amount}", one_line(&label))
    });
    rows.chain([format!("{}\t{}", content.title, content.total.1)]).collect()
}

/// Returns what happens next, if the first paragraph can't know it.
fn next_step(settings: &ShopSettings, texts: Texts, order: &Order, mail: Mail) -> String {
    if let Some(tracking) = tracking(order, mail).filter(|tracking| !tracking.number().is_empty()) {
        return texts.mails().tracking_number(tracking.label());
    }
    match (mail, last_day_to_collect(settings, order).filter(|day| *day >= settings.today())) {
        (Mail::Ready | Mail::Reminder, Some(day)) if lapses_uncollected(settings, order) => {
            format!("{} {}", texts.mails().collect_by(texts.day(day)), texts.order_page().lapses())
        }
        (Mail::Ready | Mail::Reminder, Some(day)) => texts.mails().collect_by(texts.day(day)),
        (Mail::Unobtainable(item), _) => {
            let copies =
                order.unobtainable_lines().find(|line| line.item == item).map_or(0, |line| line.copies.units());
            let rest = if order.fulfilment() == Fulfilment::Cancelled {
                texts.mails().cancelled_text()
            } else {
                texts.waiting().rest_stays()
            };
            format!("{} {rest}", texts.waiting().unobtainable_book(copies, one_line(&texts.sold_title(order, item))))
        }
        (Mail::Removed(_), _) => apologies(texts, order),
        (Mail::Cancelled | Mail::Lapsed | Mail::Uncollected, _) => {
            let apologies = if mail == Mail::Cancelled { apologies(texts, order) } else { String::new() };
            format!("{apologies}\n{}", progress::other_part(texts, order).unwrap_or_default()).trim().into()
        }
        (Mail::Received, _) if order.is_waiting() => progress::outlook(settings, texts, order).join(" "),
        (Mail::Received, _) => progress::other_part(texts, order).unwrap_or_default(),
        (Mail::Paid(_) | Mail::Arrived, _) => progress::outlook(settings, texts, order).join(" "),
        _ => String::new(),
    }
}

/// Returns a sentence for each book that the shop could not supply after all.
fn apologies(texts: Texts, order: &Order) -> String {
    let sentences = order.completed_removals().filter_map(|(line, reason)| {
        let copies = format!("{} × {}", line.copies.units(), one_line(&texts.sold_title(order, line.item)));
        match reason {
            RemovalReason::NotFound => Some(texts.corrections().not_found_text(copies)),
            RemovalReason::Damaged => Some(texts.corrections().damaged_text(copies)),
            RemovalReason::CustomerWish => None,
        }
    });
    sentences.collect::<Vec<_>>().join("\n")
}

/// Returns a line for each document of a mail.
pub(super) fn attachments(
    settings: &ShopSettings,
    texts: Texts,
    order: &Order,
    mail: Mail,
    without_file: &[usize],
) -> String {
    let line = |document: &Document| {
        let title = document_text::title(texts, document);
        if without_file.contains(&document.index) {
            let link = settings.link(&format!("{}/documents/{}", order.page_path(), document.number()));
            texts.documents().open_instead(title, link)
        } else {
            texts.mails().attached(title)
        }
    };
    enclosed(order, mail).into_iter().map(line).collect::<Vec<_>>().join("\n")
}

/// Returns what is paid and open, and how to pay it.
fn payment_paragraphs(settings: &ShopSettings, texts: Texts, currency: &str, order: &Order, mail: Mail) -> Vec<String> {
    let lines = |facts: &[Fact]| {
        let line =
            |Fact { label, value }: &Fact| format!("{label}:{}{value}", if value.contains('\n') { "\n" } else { " " });
        facts.iter().map(line).collect::<Vec<_>>().join("\n")
    };
    let Balance { mut settled, refund_due, .. } = Balance::new(texts, currency, order);
    match mail {
        Mail::Withdrawn(_) => {
            return online::refund_after_withdrawal(settings, texts, order).into_iter().map(String::from).collect();
        }
        Mail::Refunded(_) => settled.clear(),
        _ => (),
    }
    settled.extend(refund_due);
    let request = PaymentRequest::new(settings, texts, currency, order);
    let request = request.map(|request| format!("{}\n{}", request.sentence, lines(&request.facts)));
    let notes = [online::money_notes(texts, currency, order), cards::notes(texts, currency, order)].concat().join(" ");
    std::iter::once(lines(&settled)).chain(request).chain([notes]).collect()
}
