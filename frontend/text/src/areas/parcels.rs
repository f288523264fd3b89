//! The texts with which the desk sends addresses to a label service and takes tracking numbers back, and those of uploaded tables.

use crate::macros::texts;

texts! {
    parcels: ParcelTexts {
        title: en "Labels and tracking", de "Versandmarken und Sendungsnummern";
        export: en "Export for a label service", de "Für Versanddienst exportieren";
        import: en "Upload tracking numbers", de "Sendungsnummern hochladen";
        download_title: en "1. Download the addresses", de "1. Adressen herunterladen";
        download(parcels):
            en { One: "Download {parcels} address", Other: "Download {parcels} addresses" },
            de { One: "{parcels} Adresse herunterladen", Other: "{parcels} Adressen herunterladen" };
        download_hint:
            en "Upload this file to a label service such as Royal Mail’s Click & Drop or Pirate Ship. The first time, match its columns to their fields, and use “Order ID” as the order reference.",
            de "Laden Sie diese Datei bei Ihrem Versanddienst hoch. Ordnen Sie beim ersten Mal die Spalten zu, und verwenden Sie „Order ID“ als Referenz.";
        only_rate(name, parcels): en "Only {name} ({parcels})", de "Nur {name} ({parcels})";
        tick_first:
            en "In the list of orders to ship, tick the orders and choose “Export for a label service”.",
            de "Kreuzen Sie in der Liste der zu versendenden Bestellungen die gewünschten an, und wählen Sie „Für Versanddienst exportieren“.";
        to_ship: en "Orders to ship", de "Zu versendende Bestellungen";
        upload_title: en "2. Upload the tracking numbers", de "2. Sendungsnummern hochladen";
        upload_hint:
            en "Upload the label service’s export as it is, or your own CSV or Excel file with the columns “Order ID” and “Tracking number”. You’ll see a preview before anything is shipped.",
            de "Laden Sie den Export Ihres Versanddienstes unverändert hoch, oder eine eigene CSV- oder Excel-Datei mit den Spalten „Order ID“ und „Tracking number“. Vor dem Versand sehen Sie eine Vorschau.";
        file: en "File with tracking numbers", de "Datei mit Sendungsnummern";
        check: en "Check the file", de "Datei prüfen";
        no_header:
            en "The file needs a header row with the columns “Order ID” (or “Channel reference”) and “Tracking number”.",
            de "Die Datei braucht eine Kopfzeile mit den Spalten „Order ID“ (oder „Channel reference“) und „Tracking number“.";
        no_rows: en "The file has no parcels below its header.", de "Die Datei enthält unter der Kopfzeile keine Pakete.";
        preview: en "Check the tracking numbers", de "Sendungsnummern prüfen";
        preview_hint:
            en "Nothing has been changed yet. Each ticked order will be marked as shipped, and its customer emailed the tracking details. This can’t be undone.",
            de "Noch ist nichts geändert. Jede angekreuzte Bestellung wird als versendet markiert, und die Kundschaft erhält die Sendungsnummer per E-Mail. Das lässt sich nicht rückgängig machen.";
        ship: en "Ship the ticked orders", de "Angekreuzte Bestellungen versenden";
        nothing_to_ship: en "This file has nothing new to ship.", de "Diese Datei enthält nichts Neues zu versenden.";
        known(rows):
            en { One: "{rows} order has already been shipped with its number, and stays as it is.", Other: "{rows} orders have already been shipped with their numbers, and stay as they are." },
            de { One: "{rows} Bestellung ist mit ihrer Nummer schon versendet und bleibt unverändert.", Other: "{rows} Bestellungen sind mit ihren Nummern schon versendet und bleiben unverändert." };
        bad_rows(rows):
            en { One: "{rows} row can’t be used, and changes nothing:", Other: "{rows} rows can’t be used, and change nothing:" },
            de { One: "{rows} Zeile ist nicht verwendbar und ändert nichts:", Other: "{rows} Zeilen sind nicht verwendbar und ändern nichts:" };
        shipped(orders):
            en { One: "{orders} order is now shipped.", Other: "{orders} orders are now shipped." },
            de { One: "{orders} Bestellung ist jetzt versandt.", Other: "{orders} Bestellungen sind jetzt versandt." };
        no_link:
            en "No tracking link, because the carrier is unknown. A column “Tracking URL” can give one.",
            de "Kein Link zur Sendung, weil der Versanddienst unbekannt ist. Eine Spalte „Tracking URL“ kann ihn angeben.";
        adds_number: en "Already shipped. This adds the number.", de "Schon versendet. Die Nummer wird nachgetragen.";
        replaces(old): en "Tick to replace the number {old}.", de "Ankreuzen, um die Nummer {old} zu ersetzen.";
        shared(orders):
            en "This number also belongs to another customer’s parcel ({orders}). Check it before you go on.",
            de "Diese Nummer gehört auch zum Paket eines anderen Kunden ({orders}). Bitte prüfen Sie sie.";
        which_number:
            en "The file has several numbers for this order. Check that this one is on the label you used.",
            de "Die Datei hat mehrere Nummern für diese Bestellung. Prüfen Sie, ob diese auf der verwendeten Versandmarke steht.";
        personal_link:
            en "This link contains the customer’s name or postal code, which could never be erased again. Enter the tracking number instead.",
            de "Dieser Link enthält den Namen oder die Postleitzahl des Kunden, die sich nie wieder löschen ließen. Geben Sie stattdessen die Sendungsnummer ein.";
        send_again:
            en "If the number is right, press the button again.",
            de "Wenn die Nummer stimmt, drücken Sie die Schaltfläche noch einmal.";
        no_order(text): en "“{text}” isn’t one of your order numbers.", de "„{text}“ ist keine Ihrer Bestellnummern.";
        order_missing: en "The order number is missing.", de "Die Bestellnummer fehlt.";
        no_number: en "No tracking number", de "Keine Sendungsnummer";
        tick_without_number: en "Tick to ship it without one.", de "Haken Sie die Bestellung an, um sie ohne Nummer zu versenden.";
        rounded(order):
            en "A spreadsheet has rounded the tracking number of {order}. Upload the label service’s file without saving it in a spreadsheet first.",
            de "Eine Tabellenkalkulation hat die Sendungsnummer von {order} gerundet. Laden Sie die Datei des Versanddienstes hoch, ohne sie vorher dort zu speichern.";

        second_number(order, line):
            en "{order} already has another number in row {line}, and an order can have only one.",
            de "{order} hat in Zeile {line} schon eine andere Nummer, und eine Bestellung kann nur eine haben.";
        is_collection: en "Collected from the shop.", de "Wird im Laden abgeholt.";
        has_no_address: en "Its address can’t be read at the moment. Try again.", de "Die Adresse ist im Moment nicht lesbar. Versuchen Sie es noch einmal.";
        is_not_packed: en "Not marked as packed yet.", de "Noch nicht als gepackt markiert.";

        in_row(line, text): en "Row {line}: {text}", de "Zeile {line}: {text}";
        long_file(rows):
            en "The file is too long. It can have up to {rows} rows.",
            de "Die Datei ist zu lang. Sie kann bis zu {rows} Zeilen haben.";
        unread_columns(names): en "These columns aren’t read: {names}.", de "Diese Spalten werden nicht gelesen: {names}.";
        which_rows: en "Which rows count?", de "Welche Zeilen zählen?";
        other_columns: en "Leave rows out by another column", de "Zeilen nach einer anderen Spalte auslassen";
        answers_are_kept: en "Your answers also apply to later files.", de "Ihre Antworten gelten auch für spätere Dateien.";
        rows_count: en "Use these rows", de "Zeilen verwenden";
        leave_rows_out: en "Leave them out", de "Zeilen auslassen";
        rows_are_returns: en "They are returns", de "Es sind Rückgaben";
        value_rows(rows, value):
            en { One: "{value} ({rows} row)", Other: "{value} ({rows} rows)" },
            de { One: "{value} ({rows} Zeile)", Other: "{value} ({rows} Zeilen)" };
        quoted(text): en "“{text}”", de "„{text}“";
        empty_cell: en "empty", de "leer";
        filled_cell: en "filled in", de "ausgefüllt";
        past_day: en "a day in the past", de "ein vergangener Tag";
        later_day: en "a day to come", de "ein künftiger Tag";
        rows_left_out(rows, lines, column, value):
            en {
                One: "Row {lines} is left out, because “{column}” is {value}.",
                Other: "{rows} rows are left out, because “{column}” is {value}: {lines}.",
            },
            de {
                One: "Zeile {lines} wird ausgelassen, denn „{column}“ ist {value}.",
                Other: "{rows} Zeilen werden ausgelassen, denn „{column}“ ist {value}: {lines}.",
            };
        rows_unclear(rows, lines, column, value):
            en {
                One: "In row {lines}, “{column}” is {value}. Please say whether that row counts.",
                Other: "In {rows} rows, “{column}” is {value}: {lines}. Please say whether they count.",
            },
            de {
                One: "In Zeile {lines} ist „{column}“ {value}. Bitte geben Sie an, ob sie zählt.",
                Other: "In {rows} Zeilen ist „{column}“ {value}: {lines}. Bitte geben Sie an, ob sie zählen.",
            };
        empty_file: en "The file is empty. Choose another one.", de "Die Datei ist leer. Wählen Sie eine andere.";
        unreadable(reason): en "The file can’t be read: {reason}", de "Die Datei lässt sich nicht lesen: {reason}";
    }
}
