//! Why a setting is refused, and what the settings still lack.

use crate::macros::texts;

texts! {
    setup: SetupTexts {
        too_long(bytes, limit):
            en "This text has {bytes} bytes; at most {limit}.",
            de "Dieser Text hat {bytes} Bytes; erlaubt sind {limit}.";
        no_country(text):
            en "“{text}” is no country. Use its two letters, such as DE.",
            de "„{text}“ ist kein Land. Schreiben Sie seine zwei Buchstaben, etwa DE.";
        country_suggestion(text, code, name):
            en "“{text}” is no country code. Write {code} for {name}.",
            de "„{text}“ ist kein Ländercode. Schreiben Sie {code} für {name}.";
        no_region(text, country):
            en "“{text}” is no state or province of {country}. The shop knows those of the United States, Canada and Australia, such as NY.",
            de "„{text}“ ist kein Bundesstaat und keine Provinz von {country}. Der Laden kennt die der USA, Kanadas und Australiens, etwa NY.";
        no_zone(text):
            en "“{text}” is no time zone. Write it like Europe/Berlin.",
            de "„{text}“ ist keine Zeitzone. Schreiben Sie etwa Europe/Berlin.";
        no_tax_mode_value(text):
            en "“{text}” is neither “included” nor “added”.",
            de "„{text}“ ist weder „included“ noch „added“.";
        no_delivery_price(line):
            en "“{line}” is no price of a delivery. Write it like “DE 3.90” or “DE 3.90; 0 from 30”.",
            de "„{line}“ ist kein Versandpreis. Schreiben Sie etwa „DE 3,90“ oder „DE 3,90; 0 ab 30“.";
        two_delivery_prices(country): en "{country} has two lines.", de "{country} hat zwei Zeilen.";
        fraction_of_coin(amount):
            en "A delivery for {amount} can't be paid: this currency has no decimals.",
            de "Versandkosten von {amount} sind nicht zahlbar: Diese Währung hat keine Nachkommastellen.";
        no_rate(line):
            en "“{line}” is no tax rate. Write it like “DE 7”, “DE standard 19”, “US-NY 8.875” or “DE 9 from 2027-01-01”.",
            de "„{line}“ ist kein Steuersatz. Schreiben Sie etwa „DE 7“, „DE standard 19“, „US-NY 8,875“ oder „DE 9 ab 1.1.2027“.";
        no_reason(line):
            en "“{line}” has an unknown reason. Write “export”, “small business”, “zero-rated” or “reverse charge”.",
            de "„{line}“ hat einen unbekannten Grund. Schreiben Sie „Ausfuhr“, „Kleinunternehmer“, „Nullsatz“ oder „reverse charge“.";
        two_rates(place, first, second):
            en "{place} has two lines for the same goods and day: “{first}” and “{second}”. For goods other than books, write “standard” before the rate.",
            de "{place} hat zwei Zeilen für dieselben Waren und denselben Tag: „{first}“ und „{second}“. Für andere Waren als Bücher schreiben Sie „standard“ vor den Satz.";
        short_year(line):
            en "“{line}”: write the year with four digits, such as 2027-01-01.",
            de "„{line}“: Schreiben Sie das Jahr mit vier Ziffern, etwa 1.1.2027.";
        fraction(line, percent, rate):
            en "“{line}”: Is {percent}\u{a0}% meant? Then write {percent}. If {rate}\u{a0}% is right, add the percent sign.",
            de "„{line}“: Sind {percent}\u{a0}% gemeint? Dann schreiben Sie {percent}. Wenn {rate}\u{a0}% stimmt, ergänzen Sie das Prozentzeichen.";
        country_missing:
            en "The tax rates need the shop's country: it decides the tax of collected orders.",
            de "Die Steuersätze brauchen das Land des Ladens: Es bestimmt die Steuer abgeholter Bestellungen.";
        region_missing:
            en "The tax rates need the shop's state or province: it decides the tax of collected orders.",
            de "Die Steuersätze brauchen den Bundesstaat des Ladens: Er bestimmt die Steuer abgeholter Bestellungen.";
        no_rate_today(place):
            en "There is no rate for today for books in {place}, where the shop is. Add a rate without a date.",
            de "Für Bücher in {place}, wo der Laden ist, gilt heute kein Steuersatz. Ergänzen Sie einen Satz ohne Datum.";
        no_choice(text, values):
            en "“{text}” is not possible here. Use {values}, or nothing.",
            de "„{text}“ ist hier nicht möglich. Erlaubt ist {values} oder nichts.";
        late_reminder(days):
            en "The reminder has to come before the last day to collect. Enter a number below {days}.",
            de "Die Erinnerung muss vor dem letzten Abholtag kommen. Geben Sie eine Zahl unter {days} ein.";
        no_mail_name(line): en "“{line}” names no mail and language.", de "„{line}“ nennt keine E-Mail und Sprache.";
        no_mail_server:
            en "Enter a server such as mail.example, and a port such as 587.",
            de "Geben Sie einen Server wie mail.example ein und einen Port wie 587.";
        no_sender: en "Mails need a valid sender.", de "E-Mails brauchen einen gültigen Absender.";
        no_url: en "Mails need the shop's web address.", de "E-Mails brauchen die Webadresse des Ladens.";
        no_currency(text):
            en "“{text}” is no currency that the shop can have. Choose one from the list.",
            de "„{text}“ ist keine Währung, die der Laden führen kann. Wählen Sie aus der Liste.";
        currency_has_documents:
            en "The currency is fixed, because the shop has issued an invoice.",
            de "Die Währung steht fest, weil der Laden eine Rechnung ausgestellt hat.";
        currency_has_orders:
            en "The currency is fixed, because the shop has orders, and no sample books.",
            de "Die Währung steht fest, weil der Laden Bestellungen und keine Beispielbücher hat.";

        choose_country: en "Choose a country.", de "Wählen Sie ein Land.";
        choose_from_list: en "Choose one from the list.", de "Wählen Sie aus der Liste.";
        no_amount(example):
            en "Enter the amount in figures, such as {example}.",
            de "Geben Sie den Betrag in Ziffern ein, etwa {example}.";
        second_price:
            en "This country has a price for such orders already. Enter another total, or remove the row.",
            de "Dieses Land hat für solche Bestellungen schon einen Preis. Geben Sie einen anderen Bestellwert ein, oder entfernen Sie die Zeile.";
        no_base_price:
            en "This country needs a price for any order too. Leave this field empty, or add such a row.",
            de "Dieses Land braucht auch einen Preis für jeden Bestellwert. Lassen Sie dieses Feld leer, oder ergänzen Sie eine solche Zeile.";
        no_class:
            en "Name the goods with one word that is no state, such as e-books.",
            de "Benennen Sie die Waren mit einem Wort, das kein Bundesstaat ist, etwa E-Books.";
        no_percentage:
            en "Enter the rate in figures from 0 to 100, such as 7 or 5.5.",
            de "Geben Sie den Satz in Ziffern von 0 bis 100 ein, etwa 7 oder 5,5.";
        rate_as_fraction(percent, rate):
            en "Is {percent}\u{a0}% meant? Then enter {percent}. If {rate}\u{a0}% is right, add the percent sign.",
            de "Sind {percent}\u{a0}% gemeint? Dann geben Sie {percent} ein. Wenn {rate}\u{a0}% stimmt, ergänzen Sie das Prozentzeichen.";
        reason_needs_zero:
            en "Only a rate of 0 has a reason, and only one from the list.",
            de "Nur der Satz 0 hat einen Grund, und nur einen aus der Liste.";
        no_day:
            en "Enter a day whose year has four digits, such as 2027-01-01.",
            de "Geben Sie einen Tag mit vierstelligem Jahr ein, etwa 1.1.2027.";
        second_rate:
            en "These goods have a rate for this place and day already. Choose other goods, or another first day.",
            de "Diese Waren haben für diesen Ort und Tag schon einen Satz. Wählen Sie andere Waren oder einen anderen ersten Tag.";
        hash_in_mail:
            en "No line can begin with #. Put a space before it.",
            de "Keine Zeile kann mit # beginnen. Setzen Sie ein Leerzeichen davor.";
        second_mail_text:
            en "This e-mail has a text in this language already. Remove one of the two.",
            de "Diese E-Mail hat in dieser Sprache schon einen Text. Entfernen Sie einen der beiden.";

        no_rates:
            en "The shop has no tax rates, so orders and invoices have no tax.",
            de "Der Laden hat keine Steuersätze. Bestellungen und Rechnungen haben daher keine Steuer.";
        no_tax_mode:
            en "Your prices include the tax. Shops in your country usually add it at the checkout: please choose.",
            de "Ihre Preise enthalten die Steuer. In Ihrem Land wird sie meist an der Kasse aufgeschlagen: Bitte wählen Sie.";
        zero_without_reason:
            en "Invoices call your books “zero-rated”. If you are exempt as a small business, choose that as the reason of the rate.",
            de "Rechnungen nennen für Ihre Bücher den „Nullsatz“. Wenn Sie Kleinunternehmer sind, wählen Sie das als Grund des Steuersatzes.";
        mistyped_iban(beginning):
            en "The IBAN that begins with {beginning} has a typing error: its check digits don't fit.",
            de "Die IBAN, die mit {beginning} beginnt, hat einen Tippfehler: Ihre Prüfziffern passen nicht.";
        no_time_zone:
            en "The shop has no time zone, so the days of invoices and reports are those of UTC.",
            de "Der Laden hat keine Zeitzone. Die Tage von Rechnungen und Berichten gelten daher in UTC.";

        only_book_rate(country):
            en "{country} has a tax rate for books, but not for all your other goods. Add it: until then they get your own country’s rate.",
            de "{country} hat einen Steuersatz für Bücher, aber nicht für alle anderen Waren. Ergänzen Sie ihn: Bis dahin gilt dafür der Satz Ihres Landes.";

        other_url(url):
            en "The shop is at {url}, but links in mails lead to another web address. Empty that field.",
            de "Der Shop ist unter {url} erreichbar, aber Links in E-Mails führen zu einer anderen Webadresse. Leeren Sie dieses Feld.";
    }
}
