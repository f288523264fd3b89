//! The texts of the checkout, and of what other pages say about tax and delivery costs.

use crate::macros::texts;

texts! {
    checkout: CheckoutTexts {
        title: en "Checkout", de "Kasse";
        cart_changed:
            en "Your cart has changed: nothing was bought",
            de "Ihr Warenkorb hat sich geändert: Es wurde nichts gekauft";
        lines_changed:
            en "Books were added or removed since you opened this page, or ordered in another window.",
            de "Seit Sie diese Seite geöffnet haben, wurden Bücher hinzugefügt, entfernt oder in einem anderen Fenster bestellt.";
        price_changed:
            en "The price has changed: nothing was bought",
            de "Der Preis hat sich geändert: Es wurde nichts gekauft";
        previous_total(before): en "Your cart cost {before}", de "Ihr Warenkorb kostete {before}";
        previous_price(title, before): en "“{title}” cost {before}", de "„{title}“ kostete {before}";
        when_last_seen_and_now(now):
            en "when you last looked, and costs {now} now.",
            de "bei Ihrem letzten Blick und kostet jetzt {now}.";
        not_enough_copies:
            en { One: "Not enough copies of one book", Other: "Not enough copies of {n} books" },
            de { One: "Von einem Buch ist zu wenig da", Other: "Von {n} Büchern ist zu wenig da" };
        not_enough_copies_refused:
            en {
                One: "Not enough copies of one book: nothing was bought",
                Other: "Not enough copies of {n} books: nothing was bought",
            },
            de {
                One: "Von einem Buch ist zu wenig da: Es wurde nichts gekauft",
                Other: "Von {n} Büchern ist zu wenig da: Es wurde nichts gekauft",
            };
        only_left(left): en "Only {left} left.", de "Nur noch {left} da.";
        review: en "Please check your order once more", de "Bitte prüfen Sie Ihre Bestellung noch einmal";
        new_total(total):
            en "The total is now {total}. Nothing has been ordered yet.",
            de "Die Summe beträgt jetzt {total}. Es ist noch nichts bestellt.";
        payment_changed(method):
            en "Your way to pay is not available for this order. “{method}” is selected instead.",
            de "Ihre Zahlungsart ist für diese Bestellung nicht möglich. Stattdessen ist „{method}“ ausgewählt.";

        back_to_cart: en "Back to cart", de "Zum Warenkorb";
        back_to_book: en "Back to the book", de "Zurück zum Buch";
        no_account: en "No account needed.", de "Geht ohne Konto.";
        contact: en "Contact", de "Kontakt";
        email_hint: en "We send your confirmation here.", de "Hierhin senden wir die Bestätigung.";
        email_hint_without_mail: en "With it you can find your order again.", de "Damit finden Sie Ihre Bestellung wieder.";
        phone_hint: en "Only for questions about this order.", de "Nur für Fragen zu dieser Bestellung.";
        handover: en "Collection or delivery", de "Abholung oder Lieferung";
        collection: en "Collection", de "Abholung";
        collect: en "Collect at the shop", de "Im Laden abholen";
        mail_when_ready: en "We write when it is ready.", de "Wir schreiben Ihnen, wenn alles bereitliegt.";
        deliver: en "Deliver to my address", de "An meine Adresse liefern";
        free: en "Free", de "Kostenlos";
        free_from(country, total): en "Free from {total} ({country}).", de "Kostenlos ab {total} ({country}).";
        price_for_country(country): en "Destination: {country}.", de "Zielland: {country}.";
        update: en "Update address fields and total", de "Adressfelder und Summe aktualisieren";
        only_company:
            en "To add only a company to the invoice, leave the fields below empty.",
            de "Soll nur eine Firma auf die Rechnung, lassen Sie die Felder darunter leer.";
        payment: en "Payment", de "Bezahlung";
        only_collection: en "Only if you collect at the shop.", de "Nur bei Abholung im Laden.";
        only_delivery: en "Only for deliveries.", de "Nur bei Lieferung.";
        messages: en "Add a note or a gift message", de "Anmerkung oder Geschenktext";
        note: en "Note for the shop", de "Anmerkung für den Laden";
        gift_message: en "Gift message", de "Geschenktext";

        your_order: en "Your order", de "Ihre Bestellung";
        change: en "Change", de "Ändern";
        items: en { One: "{n} item", Other: "{n} items" }, de { One: "{n} Artikel", Other: "{n} Artikel" };
        collection_at_shop: en "Collection at the shop", de "Abholung im Laden";
        delivery_to(country): en "Delivery to {country}", de "Lieferung: {country}";
        total_before_tax: en "Total before tax", de "Summe ohne Steuer";
        tax_needs_region:
            en "Sales tax is added once you have chosen your state or province.",
            de "Die Verkaufssteuer kommt hinzu, sobald Sie Bundesstaat oder Provinz gewählt haben.";
        total_unknown:
            en "We can’t tell the total right now. Check the books above, or try again in a moment.",
            de "Wir können die Summe gerade nicht nennen. Prüfen Sie die Bücher oben, oder versuchen Sie es gleich noch einmal.";
        update_failed:
            en "We could not update the total. If it has changed, you will see it before anything is ordered.",
            de "Die Summe ließ sich nicht aktualisieren. Hat sie sich geändert, sehen Sie das, bevor etwas bestellt wird.";
        terms_apply: en ["Our ", "terms", " apply."], de ["Es gelten unsere ", "AGB", "."];
        see_withdrawal:
            en ["Please note your ", "right of withdrawal", "."],
            de ["Bitte beachten Sie Ihr ", "Widerrufsrecht", "."];
        see_privacy:
            en ["Our ", "privacy notice", " says how we use your data."],
            de ["Wie wir Ihre Daten nutzen, steht in der ", "Datenschutzerklärung", "."];
        place_order(total): en "Order and pay {total}", de "Zahlungspflichtig bestellen: {total}";
        order_anyway(total): en "Order anyway and pay {total}", de "Trotzdem zahlungspflichtig bestellen: {total}";
        show_total: en "Show the total", de "Summe anzeigen";

        tax_included: en "Prices include VAT.", de "Preise inkl. USt.";
        tax_added:
            en "Sales tax is added at the checkout where it applies.",
            de "Wo Verkaufssteuer anfällt, kommt sie an der Kasse hinzu.";
        plus_delivery:
            en ["Plus ", "delivery costs", " unless you collect."],
            de ["Bei Lieferung zzgl. ", "Versandkosten", "."];
        destination: en "Delivery to", de "Lieferung nach";
        price_per_order: en "Price per order", de "Preis je Bestellung";
        price_from(price, total): en "{price} for orders from {total}", de "{price} ab {total} Warenwert";

        name: en "Name", de "Name";
        country: en "Country", de "Land";
        vat_number: en "VAT number", de "USt-IdNr.";
        field_missing(field): en "{field}: please fill this in.", de "{field}: Bitte füllen Sie das aus.";
        no_delivery: en "We do not deliver to this country.", de "In dieses Land liefern wir nicht.";
        delivery_price_changed:
            en "The price of a delivery has changed: nothing was bought. Please check the new total.",
            de "Der Preis einer Lieferung hat sich geändert: Es wurde nichts gekauft. Bitte prüfen Sie die neue Summe.";
    }
}
