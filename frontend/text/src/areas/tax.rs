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
        no_tax(reason): en "No tax ({reason})", de "Ohne Steuer ({reason})";
        no_tax_on(amount, reason): en "No tax on {amount} ({reason})", de "Ohne Steuer für {amount} ({reason})";
        export: en "tax-free export", de "steuerfreie Ausfuhrlieferung";
        intra_community: en "tax-free intra-Community supply", de "steuerfreie innergemeinschaftliche Lieferung";
        reverse_charge: en "reverse charge", de "Steuerschuldnerschaft des Leistungsempfängers";
        small_business: en "exemption for small businesses", de "Steuerbefreiung für Kleinunternehmer";
        zero_rated: en "zero-rated", de "Nullsatz";
        exempt_customer: en "tax-exempt customer", de "steuerbefreiter Kunde";
        exemption_title: en "Sell without tax", de "Ohne Steuer verkaufen";
        reason: en "Reason", de "Grund";
        with_tax: en "none: the order has tax", de "keiner: Die Bestellung wird besteuert";
        exemption_keeps_total: en "The total stays as the customer agreed to it.", de "Die Summe bleibt wie vereinbart.";
        exemption_lowers_total:
            en "The tax is taken off the total. To print the number of a certificate, enter it as the customer's VAT number.",
            de "Die Summe sinkt um die Steuer. Die Nummer einer Bescheinigung tragen Sie als USt-IdNr. des Kunden ein.";
        exemption_hint:
            en "The invoice names the reason. Choose it before the order is packed or paid.",
            de "Die Rechnung nennt den Grund. Wählen Sie ihn, bevor die Bestellung gepackt oder bezahlt ist.";
        needs_vat_number:
            en "An invoice with this reason needs the customer's VAT number. Enter it under “Correct the customer’s details” first.",
            de "Eine Rechnung mit diesem Grund braucht die USt-IdNr. des Kunden. Tragen Sie sie zuerst bei den Kundendaten ein.";
        new_total(amount):
            en "Saved. The new address has another tax, so the total is now {amount}. Please tell the customer.",
            de "Gespeichert. Die neue Adresse hat eine andere Steuer, die Summe ist jetzt {amount}. Bitte sagen Sie es dem Kunden.";
        unknown_reason: en "Please choose one of the reasons.", de "Bitte wählen Sie einen der Gründe.";
        has_invoice:
            en "The order has its invoice, so its tax can't be changed any more.",
            de "Die Bestellung hat ihre Rechnung. Ihre Steuer lässt sich nicht mehr ändern.";
        class_without_rate(class, country):
            en "The tax class “{class}” has no rate, so an article of this order gets that of another class. Before you pack, add a line “{country} {class}” with its rate to the tax rates in the settings.",
            de "Die Steuerklasse „{class}“ hat keinen Satz. Ein Artikel dieser Bestellung bekommt daher den einer anderen Klasse. Ergänzen Sie vor dem Packen in den Einstellungen eine Zeile „{country} {class}“ mit dem Steuersatz.";
        assessed: en "The tax rates were brought up to date.", de "Die Steuersätze wurden aktualisiert.";
        exemption_removed: en "The order has tax again.", de "Die Bestellung wird wieder besteuert.";
    }
}
