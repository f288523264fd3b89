//! The texts of the desk's reports and their chart.

use crate::macros::texts;

texts! {
    desk_reports: DeskReportTexts {
        period: en "Period", de "Zeitraum";
        last_days(count): en "Last {count} days", de "Letzte {count} Tage";
        this_month: en "This month", de "Dieser Monat";
        last_month: en "Last month", de "Letzter Monat";
        this_year: en "This year", de "Dieses Jahr";
        last_year: en "Last year", de "Letztes Jahr";
        first_day: en "From", de "Von";
        last_day: en "To", de "Bis";
        show: en "Show", de "Anzeigen";
        invalid_period:
            en "Enter two dates such as 2027-01-31, the earlier one first.",
            de "Geben Sie zwei Daten wie 2027-01-31 ein, das frühere zuerst.";
        long_period:
            en "Choose a period of up to ten years.",
            de "Wählen Sie einen Zeitraum von höchstens zehn Jahren.";
        sales: en "Sales", de "Umsatz";
        chart(day, amount):
            en "Sales chart. Highest: {day}, {amount}.",
            de "Umsatzdiagramm. Höchster Wert: {day}, {amount}.";
        no_sales: en "Nothing was sold in this period.", de "In diesem Zeitraum wurde nichts verkauft.";
        by_day: en "Figures by day", de "Zahlen nach Tagen";
        day: en "Day", de "Tag";
        unknown_method: en "Method not recorded", de "Zahlungsart nicht erfasst";
        best_sellers: en "Bestsellers", de "Bestseller";
        title: en "Title", de "Titel";
        sold: en "Sold", de "Verkauft";
        left: en "In stock", de "Bestand";
        documents: en "Invoices and credit notes", de "Rechnungen und Korrekturen";
        reorder: en "Restock suggestions", de "Nachbestellvorschläge";
        semicolons:
            en "For spreadsheets that use decimal commas (1,50)",
            de "Für deutsches Excel (Semikolon, Dezimalkomma)";

        distance_sales: en "Net sales to consumers in other EU countries", de "Nettoumsatz mit Privatkundschaft im EU-Ausland";
        distance_rule:
            en "If these sales exceed €10,000 this year or did so last year, VAT is due at the rate of the customer’s country. Your sales through other channels count too.",
            de "Liegt dieser Umsatz im laufenden Jahr oder im Vorjahr über 10.000 €, gilt die Umsatzsteuer des Ziellands. Verkäufe über andere Vertriebswege zählen mit.";
        distance_warning(amount, year):
            en "Your net sales to consumers in other EU countries in {year} come to {amount}. Ask your accountant when to add those countries’ VAT rates.",
            de "{year} haben Sie für {amount} netto an Privatkundschaft im EU-Ausland verkauft. Fragen Sie Ihre Steuerberatung, wann Sie die dortigen Sätze eintragen.";

        for_adviser: en "For your accountant", de "Für die Steuerberatung";
        stock: en "Stock valuation", de "Aktueller Bestand mit Warenwert";
        payments: en "Payments and refunds", de "Zahlungen und Erstattungen";
        lacks_font(file):
            en "{file}: this document needs a font that isn’t installed on the server. Search for its number at the desk and print it from there.",
            de "{file}: Auf dem Server fehlt eine Schrift für diesen Beleg. Suchen Sie in der Verwaltung nach seiner Nummer und drucken Sie ihn dort aus.";
        maybe_incomplete:
            en "Part of the shop was down, so some documents and payments may be missing. Download this file again later.",
            de "Ein Teil des Shops war ausgefallen, daher können Belege und Zahlungen fehlen. Laden Sie die Datei später noch einmal herunter.";

        sales_hint: en "with tax, after returns, by order date", de "inkl. Steuer, nach Rückgaben, nach Bestelldatum";
        days(count): en "{count} days", de "{count} Tage";
        other_dates: en "Other dates", de "Anderer Zeitraum";
        website: en "Website", de "Website";
        counter: en "In the shop", de "Im Laden";
        all_sales: en "All sales", de "Gesamt";
        copies(count): en { One: "{count} copy", Other: "{count} copies" }, de { One: "{count} Exemplar", Other: "{count} Exemplare" };
        orders(count): en { One: "{count} order", Other: "{count} orders" }, de { One: "{count} Bestellung", Other: "{count} Bestellungen" };
        copies_in(copies, orders): en "{copies} in {orders}, with phone orders", de "{copies}, {orders} (auch per Telefon)";
        test_payments(count, amount):
            en {
                One: "One test payment ({amount}) involved no real money, and is left out of the figures.",
                Other: "{count} test payments ({amount}) involved no real money, and are left out of the figures.",
            },
            de {
                One: "Bei einer Testzahlung ({amount}) ist kein Geld geflossen. Sie fehlt in den Zahlen.",
                Other: "Bei {count} Testzahlungen ({amount}) ist kein Geld geflossen. Sie fehlen in den Zahlen.",
            };
        to_money: en "From sales to money received", de "Vom Umsatz zu den Einnahmen";
        to_money_hint: en "before fees; your till took the shop’s sales", de "vor Gebühren; Ladenverkäufe laufen über Ihre Kasse";
        website_sales: en "Website sales", de "Umsatz der Website";
        way_to_money:
            en [
                "Not paid by the end of the period",
                "Orders without a customer, no payment recorded here",
                "Charged back, or refunded at Stripe",
                "Paid before the period",
                "Paid, but since cancelled, returned, charged back or to be refunded",
                "Paid for earlier orders",
                "Refunded for earlier orders",
                "Paid for orders that didn’t count as sales yet",
            ],
            de [
                "Am Ende des Zeitraums nicht bezahlt",
                "Bestellungen ohne Namen, hier ohne Zahlung",
                "Zurückgebucht oder bei Stripe erstattet",
                "Vor dem Zeitraum bezahlt",
                "Bezahlt, aber inzwischen storniert, zurückgegeben, zurückgebucht oder zu erstatten",
                "Bezahlt für frühere Bestellungen",
                "Erstattet für frühere Bestellungen",
                "Bezahlt für Bestellungen, die noch kein Umsatz waren",
            ];
        takings: en "Money received", de "Einnahmen";
        takings_by_day: en "Money received, by day", de "Einnahmen nach Tagen";
        to_invoices: en "From sales to invoices", de "Vom Umsatz zu den Rechnungen";
        way_to_invoices:
            en [
                "Not invoiced by the end of the period",
                "Orders without a customer",
                "Charged back, or refunded at Stripe",
                "Invoiced before the period",
                "Invoiced, but since credited or charged back",
                "Invoiced for earlier orders",
                "Credited for earlier orders",
                "Invoiced for orders that didn’t count as sales yet",
            ],
            de [
                "Am Ende des Zeitraums nicht berechnet",
                "Bestellungen ohne Namen",
                "Zurückgebucht oder bei Stripe erstattet",
                "Vor dem Zeitraum berechnet",
                "Berechnet, aber inzwischen korrigiert oder zurückgebucht",
                "Berechnet für frühere Bestellungen",
                "Korrigiert für frühere Bestellungen",
                "Berechnet für Bestellungen, die noch kein Umsatz waren",
            ];
        invoiced: en "Invoiced", de "Berechnet";
        of_which_tax: en "Of which tax", de "Davon Steuer";
        zip_contents:
            en "One zip file with all invoices and credit notes, payments and refunds, tax and gift cards.",
            de "Eine Zip-Datei mit allen Rechnungen und Korrekturen, Zahlungen und Erstattungen, Steuern und Gutscheinen.";
        download(month): en "Download {month}", de "{month} herunterladen";
        download_period: en "Download this period", de "Zeitraum herunterladen";
        send_till_report:
            en "Sales in the shop aren’t in it, so send your till’s report too.",
            de "Ladenverkäufe sind nicht enthalten. Legen Sie den Bericht Ihrer Kasse bei.";
        files: en "Single files", de "Einzelne Dateien";
        all_titles: en "All titles (CSV)", de "Alle Titel (CSV)";
        unspent(amount): en "{amount} unspent", de "{amount} offenes Guthaben";
        taken_off(amount): en "{amount} taken off", de "{amount} nachgelassen";
        discount_total(discount, orders, sales): en "{discount} off {orders}, with sales of {sales}", de "{discount} Nachlass, {orders}, {sales} Umsatz";
        cards_count_when_spent:
            en "Gift cards and store credit count when they’re spent, not when they’re issued. Leave them out to compare with your bank.",
            de "Gutscheine und Guthaben zählen erst beim Einlösen. Lassen Sie sie weg, wenn Sie mit Ihrem Konto vergleichen.";
        two_tax_totals:
            en "The tax file has two totals, by invoices and by money received. Your accountant uses one of them.",
            de "Die Steuerdatei hat zwei Summen, nach Rechnungen und nach Einnahmen. Ihre Steuerberatung verwendet eine davon.";
    }
}
