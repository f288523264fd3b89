//! The texts of the desk's pages for daily work. The pages about replicas, imports and the record of changes are in English.

use crate::pairs::texts;

texts! {
    /// The texts of the desk in one language.
    DeskText {
        desk: "Desk", "Verwaltung";
        today: "Today", "Heute";
        system: "The shop now", "Systemzustand";
        orders: "Orders", "Bestellungen";
        stock: "Stock and prices", "Bestand und Preise";
        replicas: "Replicas", "Replikate";
        import: "Import", "Import";
        settings: "Settings", "Einstellungen";
        staff: "Staff", "Personal";
        changes: "Changes", "Änderungen";
        you_are(name): "You are {name}", "Angemeldet als {name}";
        save: "Save", "Speichern";
        saved: "Saved.", "Gespeichert.";
        not_saved: "Nothing was saved: see below.", "Nichts wurde gespeichert: siehe unten.";
        invalid_fields(fields): "Nothing was saved. Please correct this below: {fields}.",
            "Nichts wurde gespeichert. Bitte korrigieren Sie unten: {fields}.";

        sign_in_title: "The operator's desk", "Die Verwaltung";
        your_name: "Your name", "Ihr Name";
        name_hint: "It is recorded with everything that you change here.",
            "Er wird mit allem gespeichert, was Sie hier ändern.";
        secret: "Your password, or the operators' token", "Ihr Passwort oder das Betreiber-Token";
        token_hint: "The token is in the file operator.token of the shop's data directory. You stay signed in for twelve hours.",
            "Das Token steht in der Datei operator.token im Datenverzeichnis. Sie bleiben zwölf Stunden angemeldet.";
        no_name: "Enter your name: the record of changes shows it.",
            "Geben Sie Ihren Namen ein: Er steht im Änderungsprotokoll.";
        long_name: "A name has at most 60 characters, on one line.",
            "Ein Name hat höchstens 60 Zeichen in einer Zeile.";
        wrong_secret: "That is not the operators' token, and not the password of this name.",
            "Das ist weder das Betreiber-Token noch das Passwort zu diesem Namen.";
        too_often(seconds): "Tried too often. Try again in {seconds} s.",
            "Zu viele Versuche. Versuchen Sie es in {seconds} s erneut.";
        needs_administrator: "That page needs an administrator.", "Diese Seite braucht Administratorrechte.";

        work: "To do", "Zu erledigen";
        to_pack: "Orders to pack", "Zu packen";
        to_hand_over: "Packed, to send or hand over", "Gepackt, zu versenden oder auszuhändigen";
        withdrawals: "Withdrawals: cancel the order, or wait for the books", "Widerrufe: stornieren oder auf die Bücher warten";
        refunds: "Refunds to pay", "Offene Erstattungen";
        unpaid: "Unpaid orders", "Unbezahlte Bestellungen";
        refused_mails: "Orders with an undelivered mail", "Bestellungen mit nicht zugestellter E-Mail";
        waiting_mails: "Mails in the outbox", "E-Mails im Postausgang";
        oldest_first: "Those that have waited longest come first.", "Was am längsten wartet, steht oben.";
        later_orders(count): "{count} more", "{count} weitere";
        unchecked_titles(count): "Titles of this week whose stock was not checked: {count}.",
            "Titel dieser Woche, deren Bestand nicht geprüft wurde: {count}.";
        check_titles: "Check all", "Alle prüfen";
        no_work: "Nothing is waiting.", "Nichts liegt an.";
        figures: "Sales and takings", "Umsatz und Einnahmen";
        figures_hint: "Sales count on the day of the order, takings on the day of the payment. Days are in UTC.",
            "Umsatz zählt am Tag der Bestellung, Einnahmen am Tag der Zahlung. Tage gelten in UTC.";
        period: "Period", "Zeitraum";
        week: "This week", "Diese Woche";
        sales: "Sales", "Umsatz";
        takings: "Takings", "Einnahmen";
        sold_out: "Sold out this week", "Diese Woche ausverkauft";
        reports: "Reports as CSV", "Berichte als CSV";
        first_day: "From", "Von";
        last_day: "To", "Bis";
        takings_by_day: "Takings by day", "Einnahmen nach Tagen";
        documents: "Invoices and credit notes", "Rechnungen und Korrekturen";
        reorder: "Reorder list", "Nachbestellliste";
        wrong_period: "Enter two dates such as 2027-01-31, the earlier one first.",
            "Geben Sie zwei Daten wie 2027-01-31 ein, das frühere zuerst.";
        no_server: "No mail server is set: customers get no mail.",
            "Kein Mailserver ist eingerichtet: Die Kundschaft erhält keine E-Mails.";
        mail_failed(why): "The last mail was not sent: {why}.", "Die letzte E-Mail wurde nicht versandt: {why}.";
        replica_down(name): "{name} does not answer.", "{name} antwortet nicht.";
        replica_not_ready(name, reason): "{name} is not ready: {reason}", "{name} ist nicht bereit: {reason}";
        stranded: "Some copies can't be sold. An administrator finds the remedy under “The shop now”.",
            "Einige Exemplare sind nicht verkäuflich. Die Abhilfe steht für Administratoren unter „Systemzustand“.";
        no_orders_answer: "Orders can't be read at the moment, so this page is incomplete.",
            "Bestellungen sind gerade nicht lesbar, diese Seite ist unvollständig.";

        all: "All", "Alle";
        placed: "Placed", "Bestellt";
        packed: "Packed", "Gepackt";
        shipped: "Shipped", "Ausgeliefert";
        cancelled: "Cancelled", "Storniert";
        stale: "An order replica does not answer: the latest orders may be missing here.",
            "Ein Replikat antwortet nicht: Die neuesten Bestellungen fehlen hier vielleicht.";
        open: "Open", "Öffnen";
        which_orders: "Which orders", "Auswahl";
        more_orders: "More orders", "Weitere Bestellungen";
        no_orders: "There are no such orders.", "Es gibt keine solchen Bestellungen.";
        number: "No.", "Nr.";
        state: "State", "Status";
        books: "Books", "Bücher";
        as_csv: "All of these as a table (CSV)", "Alle als Tabelle (CSV)";
        all_orders: "All orders", "Alle Bestellungen";
        order_is(state): "The order is {state}.", "Die Bestellung ist {state}.";
        pack: "Mark as packed", "Als gepackt markieren";
        ship: "Mark as shipped", "Als versandt markieren";
        hand_over: "Mark as handed over", "Als ausgehändigt markieren";
        ship_hint: "From then on it can't be cancelled.", "Danach lässt sie sich nicht mehr stornieren.";
        cancel: "Cancel the order", "Bestellung stornieren";
        cancel_hint: "You are asked once more.", "Es folgt eine Rückfrage.";
        cancel_title(number): "Cancel order {number}?", "Bestellung {number} stornieren?";
        cancel_effect(state, copies): "It is {state} now. Copies that go back on the shelf at once: {copies}. This can’t be undone.",
            "Sie ist {state}. Exemplare, die sofort zurück in den Bestand gehen: {copies}. Das lässt sich nicht rückgängig machen.";
        cancel_yes(number): "Yes, cancel order {number}", "Ja, Bestellung {number} stornieren";
        cancel_no: "Keep the order", "Bestellung behalten";
        cancel_refused(state): "An order that is {state} can't be cancelled.",
            "Eine Bestellung, die {state} ist, lässt sich nicht stornieren.";
        order_changed: "The order has changed meanwhile, so nothing was recorded. Please check it again.",
            "Die Bestellung hat sich inzwischen geändert, nichts wurde gespeichert. Bitte prüfen Sie sie erneut.";
        mark_paid(amount): "Mark as paid: {amount}", "Als bezahlt markieren: {amount}";
        mark_refunded(amount): "Mark as refunded: {amount}", "Als erstattet markieren: {amount}";
        refund_hint: "Pay the money back first. This only records it and tells the customer.",
            "Zahlen Sie das Geld zuerst zurück. Hier wird es nur vermerkt und mitgeteilt.";
        return_of(title): "Return: {title}", "Rückgabe: {title}";
        shelf: "Back on the shelf", "Zurück ins Regal";
        damaged: "Damaged", "Beschädigt";
        kept: "Kept by the customer", "Bleibt bei der Kundschaft";
        credit: "Credit the price", "Preis gutschreiben";
        record_return: "Record the return", "Rückgabe speichern";
        history: "History", "Verlauf";
        withdrawal: "Withdrawal by the customer", "Widerruf";
        restocked: "Returned copies are for sale again", "Zurückgegebene Exemplare sind wieder im Bestand";
        mail_sent(subject): "Mail sent: {subject}", "E-Mail versandt: {subject}";
        mail_refused(subject): "Mail refused: {subject}", "E-Mail abgewiesen: {subject}";
        mail_skipped(subject): "Mail not sent, no mail server: {subject}",
            "E-Mail nicht versandt, kein Mailserver: {subject}";
        resend: "Send the missing mails again", "Fehlende E-Mails erneut senden";
        customer: "Customer", "Kundschaft";
        handover: "Handover", "Übergabe";
        collection: "Collected in the shop", "Abholung im Laden";
        on_receipt: "On receipt", "Bei Erhalt";
        phone: "Phone", "Telefon";
        erased: "The data are erased.", "Die Daten sind gelöscht.";
        address_erased: "The address on the invoice is erased.", "Die Anschrift der Rechnung ist gelöscht.";
        data_missing: "The customer’s data can’t be read: a part of the shop is down, or the shop’s secrets were lost.",
            "Die Kundendaten sind nicht lesbar: Ein Teil des Shops ist ausgefallen, oder seine Schlüssel gingen verloren.";
        all_withdrawn: "The customer has withdrawn from all books of this order. Cancel it: its copies are then for sale again.",
            "Alle Bücher dieser Bestellung sind widerrufen. Stornieren Sie sie: Die Exemplare sind dann wieder zu verkaufen.";
        despite_withdrawal: "Only if the customer has told you that they want the books after all.",
            "Nur wenn die Bücher trotz des Widerrufs ausdrücklich gewünscht sind.";
        erase: "Erase the customer’s data", "Kundendaten löschen";
        erase_title(number): "Erase the customer of order {number}?", "Kundendaten der Bestellung {number} löschen?";
        erase_effect: "Name, address and messages are erased on all replicas. An invoice keeps its address. This can’t be undone.",
            "Name, Anschrift und Nachrichten werden auf allen Replikaten gelöscht. Eine Rechnung behält ihre Anschrift. Das lässt sich nicht rückgängig machen.";
        erase_open: "This order is still open. Afterwards it can't be delivered, and gets no more mail.",
            "Diese Bestellung ist noch offen. Danach lässt sie sich nicht liefern und erhält keine E-Mails mehr.";
        erase_yes: "Yes, erase the data", "Ja, Daten löschen";
        erase_no: "Keep the data", "Daten behalten";
        slip: "Packing slip", "Lieferschein";
        label: "Address label", "Adressetikett";
        by_number(number): "Collected by number {number}", "Abholung mit Nummer {number}";
        pick: "Picking list", "Pickliste";
        pick_summary(copies, orders): "Copies: {copies}. Orders: {orders}.",
            "Exemplare: {copies}. Bestellungen: {orders}.";
        pick_withdrawn: "Books that customers have withdrawn are left out. Cancel them in these orders:",
            "Widerrufene Bücher fehlen in dieser Liste. Stornieren Sie sie in diesen Bestellungen:";
        pick_more: "More orders are open: print the next list after these are packed.",
            "Weitere Bestellungen sind offen: Drucken Sie die nächste Liste, wenn diese gepackt sind.";

        find_book: "ISBN, number, title or author", "ISBN, Nummer, Titel oder Autor";
        no_books: "No book was found.", "Kein Buch gefunden.";
        more_books: "More books", "Weitere Bücher";
        title: "Title", "Titel";
        authors: "Authors", "Autoren";
        authors_hint: "Separate names with a semicolon.", "Trennen Sie Namen mit einem Semikolon.";
        price: "Price", "Preis";
        units: "Units", "Exemplare";
        all_units: "For sale", "Zu verkaufen";
        ordered_copies: "Ordered, not packed", "Bestellt, nicht gepackt";
        shelf_copies: "Should be on the shelf", "Sollbestand im Regal";
        new_price: "New price", "Neuer Preis";
        set_price: "Set the price", "Preis setzen";
        price_set: "The price is set.", "Der Preis ist gesetzt.";
        wrong_price: "A price is a number with at most two decimals, such as 12.50.",
            "Ein Preis ist eine Zahl mit höchstens zwei Nachkommastellen, etwa 12,50.";
        price_jump(old, new): "From {old} to {new} is a factor of ten or more. Nothing was changed: set the price again to confirm it.",
            "Von {old} auf {new} ist ein Faktor von zehn oder mehr. Nichts wurde geändert: Setzen Sie den Preis zur Bestätigung noch einmal.";
        difference: "More or less", "Zu- und Abgang";
        difference_label: "Units received, or removed with a minus", "Zugang, oder Abgang mit einem Minus";
        change_stock: "Change the stock", "Bestand ändern";
        stock_changed: "The stock is changed.", "Der Bestand ist geändert.";
        wrong_difference: "A difference is a whole number such as 5 or -2, at most 1000000 up or down.",
            "Eine Änderung ist eine ganze Zahl wie 5 oder -2, höchstens 1000000.";
        answer_lost: "The first change was saved, but its answer was lost. Check the stock, and send the remaining difference.",
            "Die erste Eingabe wurde ausgeführt, nur die Antwort ging verloren. Prüfen Sie den Bestand und senden Sie, was noch fehlt.";
        count: "Stock-take", "Inventur";
        count_label: "Copies on the shelf, with those of orders that are not marked as packed",
            "Exemplare im Regal, samt bestellten, die noch nicht als gepackt markiert sind";
        count_force: "Also if a catalog that holds some of them does not answer. Its sales in the meantime are then counted wrong.",
            "Auch wenn ein Katalog mit Exemplaren nicht antwortet. Seine Verkäufe in dieser Zeit werden dann falsch gezählt.";
        set_stock: "Set the stock", "Bestand setzen";
        count_result(counted, ordered, for_sale): "{counted} counted, {ordered} ordered, {for_sale} for sale.",
            "{counted} gezählt, {ordered} bestellt, {for_sale} zu verkaufen.";
        ordered_copies_missing(missing): "Missing for orders: {missing}. The picking list names these orders. If you cancel an order, count the book again.",
            "Für Bestellungen fehlen: {missing}. Die Pickliste nennt diese Bestellungen. Wenn Sie eine Bestellung stornieren, zählen Sie das Buch noch einmal.";
        counted_before: "This count was saved before. Nothing was changed.",
            "Diese Zählung wurde schon gespeichert. Nichts wurde geändert.";
        count_outdated: "Copies were packed, added or removed after you opened this page. Nothing was changed: check your count, and set the stock again.",
            "Seit Sie die Seite geöffnet haben, wurden Exemplare gepackt, zu- oder abgebucht. Nichts wurde geändert: Prüfen Sie Ihre Zählung und setzen Sie den Bestand noch einmal.";
        wrong_count: "The number that was counted is a whole number from 0 to 1000000.",
            "Die gezählte Menge ist eine ganze Zahl von 0 bis 1000000.";
        cover: "Cover", "Umschlag";
        cover_now: "The cover as it is now", "Der jetzige Umschlag";
        cover_file: "Picture (PNG, JPEG or WebP, up to 512 KiB)", "Bild (PNG, JPEG oder WebP, bis 512 KiB)";
        use_cover: "Use this picture", "Dieses Bild verwenden";
        remove_cover: "Take the cover away", "Umschlag entfernen";
        cover_set: "The book has this cover now.", "Das Buch hat jetzt diesen Umschlag.";
        cover_removed: "The cover was removed; a generated one replaces it.",
            "Der Umschlag ist entfernt; ein gezeichneter ersetzt ihn.";
        watch: "Watch its copies", "Exemplare beobachten";
        who_changed: "Who changed it", "Änderungen";
        as_customer: "As customers see it", "Im Laden ansehen";
        new_book: "Enter a book", "Buch erfassen";
        edit_book: "Correct the details", "Angaben korrigieren";
        edit_hint: "An empty field keeps its value.", "Ein leeres Feld behält seinen Wert.";
        isbn: "ISBN", "ISBN";
        wrong_isbn: "This is not an ISBN: check its digits.", "Das ist keine ISBN: Prüfen Sie die Ziffern.";
        sku: "The shop's own number", "Eigene Artikelnummer";
        sku_hint: "For used copies and books without an ISBN.", "Für gebrauchte Exemplare und Bücher ohne ISBN.";
        no_key: "Enter an ISBN or a number of your own.", "Geben Sie eine ISBN oder eine eigene Nummer ein.";
        book_exists: "The shop has this book already. Nothing was changed.",
            "Dieses Buch gibt es schon. Nichts wurde geändert.";
        topic: "Topic", "Thema";
        publisher: "Publisher", "Verlag";
        year: "Year of first publication", "Jahr der Erstausgabe";
        wrong_year: "A year is a whole number, such as 1813.", "Ein Jahr ist eine ganze Zahl, etwa 1813.";
        language: "Language, such as en", "Sprache, etwa de";
        description: "Description", "Beschreibung";
        required: "Please fill this in.", "Bitte ausfüllen.";

        staff_hint: "Staff sign in with their name and password. Saving an existing name replaces its password and role.",
            "Das Personal meldet sich mit Name und Passwort an. Ein vorhandener Name erhält beim Speichern das neue Passwort und die neue Rolle.";
        role: "Role", "Rolle";
        seller: "Sell and pack", "Verkaufen und packen";
        administrator: "Administer", "Verwalten";

        shop_name: "Name of the shop", "Name des Ladens";
        address: "Address", "Anschrift";
        address_hint: "Pages and invoices show it, and customers collect their books there.",
            "Seiten und Rechnungen zeigen sie, und dort werden Bücher abgeholt.";
        hours: "Opening hours", "Öffnungszeiten";
        email_hint: "The sender of all mails.", "Der Absender aller E-Mails.";
        country_hint: "Its two capital letters, such as DE. The VAT rate of collected books depends on it.",
            "Zwei Großbuchstaben, etwa DE. Davon hängt der Steuersatz abgeholter Bücher ab.";
        delivery: "Prices of deliveries", "Versandkosten";
        delivery_hint: "A line for each country, such as “DE 3.90”, or “DE 3.90; 0 from 30” if larger orders cost less. Without a line, the shop does not deliver.",
            "Eine Zeile je Land, etwa „DE 3,90“, oder „DE 3,90; 0 from 30“ für freien Versand ab 30. Ohne Zeile liefert der Laden nicht.";
        vat: "VAT rates of books", "Umsatzsteuersätze für Bücher";
        vat_hint: "A line for each country, such as “DE 7”. For a change, add “DE 9 from 2027-01-01”. All prices include the tax.",
            "Eine Zeile je Land, etwa „DE 7“. Für eine Änderung ergänzen Sie „DE 9 from 2027-01-01“. Alle Preise enthalten die Steuer.";
        tax_number: "VAT or tax number", "USt-IdNr. oder Steuernummer";
        bank: "Payment of invoices", "Zahlung von Rechnungen";
        bank_hint: "The bank account, and the time to pay.", "Bankverbindung und Zahlungsziel.";
        url: "Web address", "Webadresse";
        url_hint: "Links in mails begin with it, such as https://shop.example.",
            "Links in E-Mails beginnen damit, etwa https://shop.example.";
        smtp: "Mail server (SMTP)", "Mailserver (SMTP)";
        smtp_hint: "Host and port, such as mail.example:587.", "Host und Port, etwa mail.example:587.";
        smtp_user: "User at the mail server", "Benutzername am Mailserver";
        smtp_password: "Password at the mail server", "Passwort am Mailserver";
        smtp_password_hint: "Leave it empty to keep it.", "Leer lassen, um es zu behalten.";
        has_password: "A password is saved.", "Ein Passwort ist gespeichert.";
        no_password: "No password is saved.", "Kein Passwort ist gespeichert.";
        remove_password: "Remove the password", "Passwort entfernen";
        retype_password: "Please type it again.", "Bitte geben Sie es noch einmal ein.";
        password_forgotten: "The password of the former mail server was removed. If the new one needs a password, enter it.",
            "Das Passwort des bisherigen Mailservers wurde entfernt. Braucht der neue eines, geben Sie es ein.";
        password_conflict: "Somebody else has changed the password. To replace it, type yours again.",
            "Jemand anderes hat das Passwort geändert. Um es zu ersetzen, geben Sie Ihres noch einmal ein.";
        conflicts(fields): "Nothing was saved, because somebody else has changed this since you opened the page: {fields}. Compare the texts below, and save again.",
            "Nichts wurde gespeichert, denn seit Sie die Seite geöffnet haben, hat jemand anderes dies geändert: {fields}. Vergleichen Sie unten die Texte und speichern Sie erneut.";
        conflict: "Somebody else has changed this too. If you save again, the text in this field counts.",
            "Jemand anderes hat dies ebenfalls geändert. Wenn Sie erneut speichern, gilt der Text in diesem Feld.";
        stored_text: "Saved meanwhile:", "Inzwischen gespeichert:";
        empty_text: "nothing", "nichts";
        mails: "Your own texts in mails", "Eigene Texte in E-Mails";
        mails_hint(names): "Begin each text with a line such as “# ready en” or “# ready de”. The mails are: {names}.",
            "Beginnen Sie jeden Text mit einer Zeile wie „# ready de“ oder „# ready en“. Die E-Mails heißen: {names}.";
        page_hint: "Lines that start with # become headings.", "Zeilen, die mit # beginnen, werden Überschriften.";
        test_mail: "Save and send a test mail", "Speichern und Test-E-Mail senden";
        test_subject: "Test mail", "Test-E-Mail";
        test_sent: "Saved. The mail server accepted a test mail to the shop's address.",
            "Gespeichert. Der Mailserver hat eine Test-E-Mail an die Adresse des Ladens angenommen.";
    }
}
