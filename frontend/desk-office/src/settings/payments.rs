//! The tick boxes with which the owner chooses the ways to pay. Their settings store the names of the ticked ones.
//!
//! A browser sends nothing for a box without a tick. So each setting has a hidden field with the text that the page showed. The
//! boxes of online payment need a key, and another hidden field says that they could be used.

use super::page::Entries;
use super::stripe::StripeView;
use domain::customer::{Handover, Payment};
use settings::accepted_payments::{HANDOVERS, methods_in, methods_text, setting_for, with_online};
use settings::payment_method;
use std::collections::BTreeMap;
use text::{Texts, TitledText};
use web::field::Field;

/// The hidden field of a page on which online payment could be unticked.
pub(super) const ONLINE_TICKS: &str = "online.ticks";

fn shown_name(handover: Handover) -> String {
    format!("{}.shown", setting_for(handover).name())
}

fn box_name(handover: Handover, method: Payment) -> String {
    format!("{}.{}", setting_for(handover).name(), payment_method::form_value(method))
}

/// The content of `parts/desk/settings/payments.html`.
pub(super) struct PaymentsView {
    /// The settings as a whole. They are hidden fields.
    pub(super) wholes: Vec<Field>,
    pub(super) rows: Vec<MethodRow>,
    pub(super) stripe: StripeView,
}

/// A way to pay, with a box for each kind of handover.
pub(super) struct MethodRow {
    pub(super) id: String,
    pub(super) title: &'static str,
    pub(super) hint: &'static str,
    pub(super) is_online: bool,
    pub(super) boxes: Vec<Field>,
}

impl PaymentsView {
    pub(super) fn new(entries: &Entries, stripe: StripeView, texts: Texts) -> Self {
        let whole = |handover| Field { name: shown_name(handover), ..entries.field(texts, setting_for(handover)) };
        let rows = payment_method::CHOICES.map(|method| MethodRow::new(method, entries, stripe.has_key, texts));
        Self { wholes: HANDOVERS.map(whole).into(), rows: rows.into(), stripe }
    }
}

impl MethodRow {
    fn new(method: Payment, entries: &Entries, has_key: bool, texts: Texts) -> Self {
        let words = texts.desk_stripe();
        let TitledText { title, help: hint } = payment_method::owner_wording(method, texts);
        let is_disabled = method.is_online() && !has_key;
        let tick = |handover| {
            let label = match handover {
                Handover::Collection => words.collection(),
                Handover::Delivery => words.delivery(),
            };
            let is_chosen = methods_in(&entries.draft.texts[&setting_for(handover)], handover).contains(&method);
            Field { is_disabled, ..Field::tick(&box_name(handover, method), label, is_chosen && !is_disabled) }
        };
        let id = format!("method-{}", payment_method::form_value(method));
        Self { id, title, hint, is_online: method.is_online(), boxes: HANDOVERS.map(tick).into() }
    }
}

/// What a form finds and does about the key for online payments.
#[derive(Clone, Copy)]
pub(super) enum KeyState {
    /// The shop has none, and gets none.
    Missing,
    /// The form has the first one.
    First,
    /// The shop has one.
    Saved,
}

/// Replaces the boxes in a form by the texts of their settings. Untouched boxes keep the text, so saving another setting is no
/// choice.
pub(super) fn read_ticks(form: &mut BTreeMap<String, String>, key: KeyState) {
    let has_online = |methods: &[Payment]| methods.iter().any(|method| method.is_online());
    let has_online_boxes = form.remove(ONLINE_TICKS).is_some();
    for handover in HANDOVERS {
        let Some(shown) = form.remove(&shown_name(handover)) else { continue };
        let mut ticked = Vec::from(payment_method::CHOICES);
        ticked.retain(|method| form.remove(&box_name(handover, *method)).is_some());
        let mut before = methods_in(&shown, handover);
        let mut adds_online = false;
        if !has_online_boxes && !has_online(&ticked) {
            adds_online = match key {
                KeyState::Missing => false,
                KeyState::First => true,
                KeyState::Saved => has_online(&before),
            };
            before.retain(|method| !method.is_online());
        }
        let is_untouched = ticked == before;
        let methods = if adds_online { with_online(&ticked) } else { ticked };
        let text = if is_untouched { shown } else { methods_text(&methods) };
        form.insert(setting_for(handover).name().into(), text);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the text for a form of a shop that has not chosen yet.
    fn read(key: KeyState, has_online_boxes: bool, ticks: &[&str]) -> String {
        let names = ticks.iter().map(|name| format!("delivery_payments.{name}"));
        let names =
            names.chain(["delivery_payments.shown".into()]).chain(has_online_boxes.then(|| ONLINE_TICKS.into()));
        let mut form: BTreeMap<String, String> = names.map(|name| (name, String::new())).collect();
        read_ticks(&mut form, key);
        assert_eq!(form.len(), 1);
        form.remove("delivery_payments").expect("the setting")
    }

    #[test]
    fn only_changed_ticks_change_the_setting() {
        let read = |ticks: &[&str]| read(KeyState::Missing, false, ticks);
        assert_eq!(
            [read(&["invoice"]), read(&["in-advance", "invoice"]), read(&[])],
            ["", "invoice in-advance", "none"]
        );
    }

    #[test]
    fn only_a_usable_box_unticks_online_payment() {
        assert_eq!(read(KeyState::Saved, true, &["online", "invoice"]), "");
        assert_eq!(read(KeyState::Saved, true, &["invoice"]), "invoice");
        for key in [KeyState::First, KeyState::Saved] {
            assert_eq!(read(key, false, &["invoice"]), "");
            assert_eq!(read(key, false, &["in-advance"]), "online in-advance");
        }
    }
}
