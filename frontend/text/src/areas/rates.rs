//! The texts of delivery rates at the checkout and in the settings, and the questions about a shop's first rates.

use crate::macros::texts;

texts! {
    rates: RateTexts {
        choice: en "Delivery method", de "Versandart";
        only_books: en "Only for orders that contain nothing but books.", de "Nur für Bestellungen, die ausschließlich Bücher enthalten.";
        only_codes(codes): en "Only to these postcodes: {codes}.", de "Nur an diese Postleitzahlen: {codes}.";
        codes_and_more(codes, more): en "{codes} and {more} more", de "{codes} und {more} weitere";
        time(time): en "Delivery time: {time}.", de "Lieferzeit: {time}.";
        start_of_time:
            en "If you pay in advance or we need to order a book in, the delivery time starts when we have both your payment and the books.",
            de "Wenn Sie vorab zahlen oder wir ein Buch erst besorgen müssen, beginnt die Lieferzeit, sobald Zahlung und Bücher bei uns eingegangen sind.";
        free_from(total): en "Free for orders from {total}.", de "Kostenlos ab {total}.";
        none_applies:
            en "None of our delivery methods covers this address and these items. Please check the address, or collect your order from the shop.",
            de "Keine unserer Versandarten passt zu dieser Adresse und diesen Artikeln. Bitte prüfen Sie die Adresse, oder holen Sie Ihre Bestellung ab.";
        needs_code:
            en "We’ll show the total once you’ve entered your postcode.",
            de "Die Summe erscheint, sobald Sie die Postleitzahl eingegeben haben.";
        not_offered:
            en "The delivery method you chose isn’t available for this order. Please check the one that is now selected, and the total.",
            de "Die gewählte Versandart ist für diese Bestellung nicht möglich. Bitte prüfen Sie die jetzt ausgewählte und die Summe.";

        name: en "Name", de "Name";
        name_example: en "e.g. Second class", de "z. B. Büchersendung";
        days: en "Usual working days", de "Übliche Werktage";
        days_example: en "e.g. 2-4", de "z. B. 2-4";
        goods: en "Available for", de "Gilt für";
        any_goods: en "All orders", de "Alle Bestellungen";
        books: en "Books only", de "Nur Bücher";
        codes: en "Only to postcodes", de "Nur an Postleitzahlen";
        codes_example: en "Whole country", de "Ganzes Land";
        limits_hint:
            en "“Books only” rules a rate out if the order has an item in another tax class. For local delivery, list the postcodes with commas; “OX1” covers that district, and “OX*” all that begin with OX.",
            de "„Nur Bücher“ schließt die Versandart aus, wenn die Bestellung einen Artikel einer anderen Steuerklasse enthält. Für einen Lieferdienst trennen Sie die Postleitzahlen mit Kommas; „791*“ steht für alle, die mit 791 beginnen.";
        invalid_name(limit):
            en "A name can have up to {limit} characters, and no semicolon.",
            de "Ein Name kann bis zu {limit} Zeichen haben, und kein Semikolon.";
        invalid_code(code):
            en "“{code}” isn’t a postcode in this country. Separate codes with commas, and end the beginning of a code with *.",
            de "„{code}“ ist keine Postleitzahl dieses Landes. Trennen Sie die Postleitzahlen mit Kommas, und schreiben Sie * hinter einen Anfang.";
        needs_name:
            en "This country has several rates. Give each a name, so that customers can choose.",
            de "Dieses Land hat mehrere Versandarten. Geben Sie jeder einen Namen, damit die Kundschaft wählen kann.";
        other_details:
            en "An earlier row of this rate says something else here. Leave this field empty, or enter another name.",
            de "Eine frühere Zeile dieser Versandart enthält hier etwas anderes. Lassen Sie das Feld leer, oder geben Sie einen anderen Namen ein.";

        taxed_address: en "Local rate for deliveries", de "Örtlicher Satz bei Versand";
        by_destination: en "By the customer’s address", de "Nach der Anschrift des Kunden";
        by_origin: en "By my shop’s address, if in this state", de "Nach der Anschrift des Ladens, wenn im selben Staat";
        delivery_tax: en "Delivery charge", de "Versandkosten";
        taxed: en "Taxed like the goods", de "Besteuert wie die Ware";
        other_choices:
            en "All rows of a state need the same choices for the local rate and for the delivery charge.",
            de "Alle Zeilen eines Staates brauchen beim örtlichen Satz und bei den Versandkosten dieselbe Auswahl.";
        untaxed: en "Not taxed", de "Nicht besteuert";
        nationwide:
            en "This would tax customers in every state, including those without sales tax. Most shops collect tax only in their own state, so choose that instead. If you do mean the whole United States, save again.",
            de "Damit zahlt die Kundschaft in allen Bundesstaaten Steuer, auch in denen ohne Sales Tax. Die meisten Läden erheben sie nur im eigenen Bundesstaat; wählen Sie also diesen. Wenn Sie wirklich die ganzen USA meinen, speichern Sie noch einmal.";
        class_without_rate(class):
            en "The tax class “{class}” has no rate where your shop is. Add a rate for it under Settings › Tax.",
            de "Die Steuerklasse „{class}“ hat am Ort Ihres Ladens keinen Satz. Tragen Sie unter Einstellungen › Steuer einen Satz ein.";

        standard: en "Standard", de "Standard";
        free: en "Free", de "Kostenlos";
        price_from(price, total): en "{price} from {total}", de "{price} ab {total}";
        edit: en "Edit a rate", de "Versandart bearbeiten";
        larger_orders: en "Another price for larger orders", de "Anderer Preis für größere Bestellungen";
        correct_fields: en "Correct the marked fields, then save again.", de "Korrigieren Sie die markierten Felder und speichern Sie erneut.";
        name_is_taken: en "This country already has a rate with this name.", de "Für dieses Land gibt es schon eine Versandart mit diesem Namen.";
        move_up(name): en "Move up: {name}", de "Nach oben: {name}";
        move_down(name): en "Move down: {name}", de "Nach unten: {name}";
        remove: en "Remove this rate", de "Versandart entfernen";
        removed(name): en "“{name}” has been removed.", de "„{name}“ wurde entfernt.";
        undo: en "Undo", de "Rückgängig";
        is_gone: en "This rate no longer exists. Open the list of rates again.", de "Diese Versandart gibt es nicht mehr. Öffnen Sie die Liste erneut.";
        price_hint: en "For the whole order. Enter 0 if it’s free.", de "Für die ganze Bestellung. Mit 0 ist der Versand kostenlos.";
        free_from_hint: en "The order total from which you charge nothing.", de "Der Bestellwert, ab dem Sie nichts berechnen.";
    }
}
