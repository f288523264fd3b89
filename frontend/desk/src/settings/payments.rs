//! The tick boxes with which the owner chooses the ways to pay. Their settings store the names of the ticked ones.
//!
//! A browser sends nothing for a box without a tick. So each group has a hidden field with the text that the page showed.

use crate::field::{Tick, Ticks};
use domain::customer::{Handover, Payment};
use shop::payment;
use shop::settings::Setting;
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

/// Returns the boxes for a setting with this text; `None` for a setting that is typed.
pub(super) fn ticks(texts: Texts, setting: Setting, text: &str) -> Option<Ticks> {
    let handover = HANDOVERS.into_iter().find(|handover| setting_for(*handover) == setting)?;
    let ticked = methods_in(text, handover);
    let tick = |method| Tick {
        name: box_name(handover, method),
        label: payment::label(method, handover, texts),
        is_checked: ticked.contains(&method),
    };
    Some(Ticks { hidden_name: shown_name(handover), boxes: payment::CHOICES.map(tick).into() })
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
