//! The texts of taxes and totals.

use crate::macros::texts;

texts! {
    tax: TaxTexts {
        subtotal: en "Subtotal", de "Zwischensumme";
        included(rate): en "Includes {rate}\u{a0}% VAT", de "Enthält {rate}\u{a0}% USt.";
        included_in(rate, amount): en "Includes {rate}\u{a0}% VAT in {amount}", de "Enthält {rate}\u{a0}% USt. in {amount}";
        added(rate): en "Sales tax {rate}\u{a0}%", de "Verkaufssteuer {rate}\u{a0}%";
        added_on(rate, amount):
            en "Sales tax {rate}\u{a0}% on {amount}",
            de "Verkaufssteuer {rate}\u{a0}% auf {amount}";
        no_tax(reason): en "No tax: {reason}", de "Ohne Steuer: {reason}";
        no_tax_on(amount, reason): en "No tax on {amount}: {reason}", de "Ohne Steuer für {amount}: {reason}";
        export: en "tax-free export", de "steuerfreie Ausfuhrlieferung";
        intra_community: en "tax-free intra-Community supply", de "steuerfreie innergemeinschaftliche Lieferung";
        reverse_charge: en "reverse charge", de "Steuerschuldnerschaft des Leistungsempfängers";
        small_business: en "exemption for small businesses", de "Steuerbefreiung für Kleinunternehmer";
        zero_rated: en "zero-rated", de "Nullsatz";
        exempt_customer: en "tax-exempt customer", de "steuerbefreiter Kunde";
        assessed: en "The tax rates were brought up to date.", de "Die Steuersätze wurden aktualisiert.";
        exemption_removed: en "The order has tax again.", de "Die Bestellung wird wieder besteuert.";
    }
}
