//! The texts of the table of sales tax by ZIP code.

use crate::macros::texts;

texts! {
    zip_tax: ZipTaxTexts {
        title: en "Sales tax by ZIP code", de "Sales Tax nach ZIP-Code";
        intro:
            en "Upload a table of combined state and local rates, and each order is taxed at the rate of its ZIP code. Orders that are collected use your own ZIP code. A code that isn’t in the table gets the rate of its state.",
            de "Laden Sie eine Tabelle mit den Gesamtsätzen aus Bundesstaat und Gemeinde hoch, dann gilt für jede Bestellung der Satz ihres ZIP-Codes. Bei Abholung gilt Ihr eigener ZIP-Code. Fehlt ein Code in der Tabelle, gilt der Satz des Bundesstaats.";
        caveat:
            en "ZIP codes only approximate tax districts: one code can cross a city or county line. Rates change, often each quarter, so upload a new table when they do.",
            de "ZIP-Codes decken sich nur ungefähr mit den Steuerbezirken: Ein Code kann über eine Stadt- oder Kreisgrenze reichen. Die Sätze ändern sich, oft zum Quartal; laden Sie dann eine neue Tabelle hoch.";
        file_hint:
            en "A CSV or Excel file with the columns ZIP code and Rate, and ideally State. Avalara’s rate tables work as they are. A rate can be written 5.5, 5.5% or 0.055, and is rounded to three decimals of a percent. The file replaces the codes of its own states.",
            de "Eine CSV- oder Excel-Datei mit den Spalten „ZIP code“ und „Rate“, am besten auch „State“. Die Tabellen von Avalara passen unverändert. Ein Satz kann 5.5, 5.5% oder 0.055 lauten und wird auf drei Nachkommastellen eines Prozents gerundet. Die Datei ersetzt die Codes ihrer Bundesstaaten.";
        file: en "Table of rates", de "Tabelle der Steuersätze";
        check: en "Check the table", de "Tabelle prüfen";
        current: en "Current table", de "Aktuelle Tabelle";
        preview: en "New table (not in use yet)", de "Neue Tabelle (noch nicht in Gebrauch)";
        apply: en "Use this table", de "Diese Tabelle verwenden";
        discard: en "Cancel", de "Abbrechen";
        remove: en "Remove the table", de "Tabelle entfernen";
        undo: en "Undo", de "Rückgängig machen";
        saved:
            en "Saved. Orders that have already been placed keep their tax.",
            de "Gespeichert. Bereits aufgegebene Bestellungen behalten ihre Steuer.";
        codes: en "ZIP codes", de "ZIP-Codes";
        dropped: en "Codes that go back to their state’s rate", de "Codes, für die wieder der Satz des Bundesstaats gilt";
        in_use(codes): en "Sales tax by ZIP code ({codes} in use)", de "Sales Tax nach ZIP-Code ({codes} in Gebrauch)";
        range: en "Rates", de "Steuersätze";
        lowest_to_highest(lowest, highest): en "{lowest}% to {highest}%", de "{lowest} % bis {highest} %";
        own_code: en "Your own ZIP code", de "Ihr eigener ZIP-Code";
        own_rate(code, rate): en "{code}: {rate}%", de "{code}: {rate} %";
        own_code_missing(code):
            en "{code} isn’t in the table, so your state’s rate applies in the shop.",
            de "{code} fehlt in der Tabelle, deshalb gilt im Laden der Satz Ihres Bundesstaats.";
        no_own_code:
            en "Your shop’s address has no ZIP code, so your state’s rate applies in the shop.",
            de "Die Adresse Ihres Ladens hat keinen ZIP-Code, deshalb gilt im Laden der Satz Ihres Bundesstaats.";
        used_in: en "Applies in", de "Gilt in";
        nowhere:
            en "No state yet. Under Settings › Tax, choose to add tax at the checkout, and enter a rate for each state where you collect it.",
            de "Noch in keinem Bundesstaat. Wählen Sie unter Einstellungen › Steuer, dass die Steuer hinzukommt, und tragen Sie für jeden Bundesstaat, in dem Sie sie erheben, einen Satz ein.";
        unused_in: en "Not used, because you have no rate there", de "Nicht verwendet, weil Sie dort keinen Satz haben";
        lost:
            en "The table of sales tax by ZIP code is missing, so customers pay only their state’s rate. Upload it again under Settings › Tax.",
            de "Die Tabelle der Sales Tax nach ZIP-Code fehlt, deshalb gilt nur der Satz des Bundesstaats. Laden Sie sie unter Einstellungen › Steuer erneut hoch.";
        unknown_table: en "This table is no longer stored. Upload it again.", de "Diese Tabelle ist nicht mehr gespeichert. Laden Sie sie erneut hoch.";
        no_header:
            en "The file needs a header row with the columns “ZIP code” and “Rate” (or “Combined rate”).",
            de "Die Datei braucht eine Kopfzeile mit den Spalten „ZIP code“ und „Rate“ (oder „Combined rate“).";
        no_rows: en "The file has no rates below its header.", de "Die Datei enthält unter der Kopfzeile keine Steuersätze.";
        bad_rows(rows):
            en { One: "Nothing was changed. Correct this row, and upload the file again.", Other: "Nothing was changed. Correct these {rows} rows, and upload the file again." },
            de { One: "Nichts wurde geändert. Korrigieren Sie diese Zeile, und laden Sie die Datei erneut hoch.", Other: "Nichts wurde geändert. Korrigieren Sie diese {rows} Zeilen, und laden Sie die Datei erneut hoch." };
        too_many_codes(most): en "A table can have up to {most} ZIP codes.", de "Eine Tabelle kann bis zu {most} ZIP-Codes enthalten.";
        all_left_out: en "All rows are left out, so nothing was changed.", de "Alle Zeilen werden ausgelassen. Es wurde daher nichts geändert.";
        all_below_state:
            en "Nothing was changed. Every rate in this file is below your rate for its state, so these can’t be combined rates. The file probably has only the local shares. Use one that includes the state’s tax.",
            de "Nichts wurde geändert. Jeder Satz der Datei liegt unter Ihrem Satz für den Bundesstaat. Sie enthält also wohl nur die örtlichen Anteile. Verwenden Sie eine Datei mit den Gesamtsätzen.";
        some_below_state(codes):
            en {
                One: "{codes} ZIP code has a rate below your rate for its state. Check that the file has combined rates, and not only the local shares.",
                Other: "{codes} ZIP codes have a rate below your rate for their state. Check that the file has combined rates, and not only the local shares.",
            },
            de {
                One: "Bei {codes} ZIP-Code liegt der Satz unter dem des Bundesstaats. Prüfen Sie, ob die Datei Gesamtsätze enthält und nicht nur die örtlichen Anteile.",
                Other: "Bei {codes} ZIP-Codes liegt der Satz unter dem des Bundesstaats. Prüfen Sie, ob die Datei Gesamtsätze enthält und nicht nur die örtlichen Anteile.",
            };
        more_rows(rows): en "… and {rows} more.", de "… und {rows} weitere.";
        invalid_code(text): en "“{text}” isn’t a ZIP code.", de "„{text}“ ist kein ZIP-Code.";
        no_state: en "The state is missing.", de "Der Bundesstaat fehlt.";
        invalid_state(text): en "“{text}” isn’t a US state.", de "„{text}“ ist kein US-Bundesstaat.";
        invalid_rate(text, limit):
            en "“{text}” isn’t a tax rate between 0 and {limit}%.",
            de "„{text}“ ist kein Steuersatz zwischen 0 und {limit} %.";
        other_notation(text):
            en "“{text}” isn’t written like the other rates. Add a percent sign to make it clear, as in 5.5%.",
            de "„{text}“ ist anders geschrieben als die übrigen Sätze. Ein Prozentzeichen macht es eindeutig, etwa 5.5%.";
        second_rate(code, line):
            en "{code} already has another rate in row {line}. Keep one of the two.",
            de "{code} hat in Zeile {line} schon einen anderen Satz. Behalten Sie einen von beiden.";
    }
}
