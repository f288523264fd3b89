//! The tick boxes with which the owner chooses the ways to pay. Their settings store the names of the ticked ones.
//!
//! A browser sends nothing for a box without a tick. So each group has a hidden field with the text that the page showed.

use super::field::{Control, Field};
use super::page::Entries;
use domain::customer::{Handover, Payment};
use shop::payment;
use shop::settings::payments::{methods_in, methods_text, setting_for};
use std::collections::BTreeMap;
use text::Texts;

const HANDOVERS: [Handover; 2] = [Handover::Collection, Handover::Delivery];

fn shown_name(handover: Handover) -> String {
    format!("{}.shown", setting_for(handover).name())
}

fn box_name(handover: Handover, method: Payment) -> String {
    format!("{}.{}", setting_for(handover).name(), payment::form_value(method))
}

/// The ways to pay for one kind of handover.
pub(super) struct Ticks {
    /// The setting as a whole. It is the hidden field.
    pub(super) whole: Field,
    pub(super) boxes: Vec<Field>,
}

/// Returns the boxes for collections and for deliveries.
pub(super) fn ticks(entries: &Entries, texts: Texts) -> Vec<Ticks> {
    let group = |handover| {
        let whole = Field { name: shown_name(handover), ..entries.field(texts, setting_for(handover)) };
        let ticked = methods_in(&whole.value, handover);
        let tick = |method| Field {
            value: if ticked.contains(&method) { "yes".into() } else { String::new() },
            ..Field::new(&box_name(handover, method), payment::label(method, handover, texts))
                .with_control(Control::Tick)
        };
        Ticks { boxes: payment::CHOICES.map(tick).into(), whole }
    };
    HANDOVERS.map(group).into()
}

/// Replaces the boxes in a form by the texts of their settings. Untouched boxes keep the text, so saving another setting is no
/// choice.
pub(super) fn read_ticks(form: &mut BTreeMap<String, String>) {
    for handover in HANDOVERS {
        let Some(shown) = form.remove(&shown_name(handover)) else { continue };
        let mut ticked = Vec::from(payment::CHOICES);
        ticked.retain(|method| form.remove(&box_name(handover, *method)).is_some());
        let text = if ticked == methods_in(&shown, handover) { shown } else { methods_text(&ticked) };
        form.insert(setting_for(handover).name().into(), text);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_changed_ticks_change_the_setting() {
        let read = |ticks: &[&str]| {
            let names = ticks.iter().map(|name| (format!("delivery_payments.{name}"), "yes".to_owned()));
            let mut form: BTreeMap<_, _> = names.chain([("delivery_payments.shown".into(), String::new())]).collect();
            read_ticks(&mut form);
            assert_eq!(form.len(), 1);
            form.remove("delivery_payments").expect("the setting")
        };
        assert_eq!(
            [read(&["invoice"]), read(&["in-advance", "invoice"]), read(&[])],
            ["", "invoice in-advance", "none"]
        );
    }
}
