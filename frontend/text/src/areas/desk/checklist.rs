//! The checklist of a new shop. A step has its title, and a sentence on why it matters.

use crate::macros::texts;

texts! {
    desk_checklist: DeskChecklistTexts {
        title: en "Set up your shop", de "Shop einrichten";
        progress(done, all): en "{done} of {all} done", de "{done} von {all} erledigt";
        done: en "Done:", de "Erledigt:";
        skipped: en "Skipped", de "Übersprungen";
        skip: en "Skip", de "Überspringen";
        resume: en "Restore", de "Wiederherstellen";
        hide: en "Hide this list", de "Liste ausblenden";
        show: en "Show this list on Today", de "Liste unter „Heute“ zeigen";
        is_hidden: en "This list is hidden from the Today page.", de "Diese Liste ist unter „Heute“ ausgeblendet.";
        is_finished: en "There’s nothing left to do.", de "Alles erledigt.";
        where_hidden: en "You can still find it under Settings.", de "Sie finden sie weiterhin in den Einstellungen.";

        name:
            en ("Name and address", "Shown on your pages, emails and invoices."),
            de ("Name und Anschrift", "Für Seiten, E-Mails und Rechnungen.");
        country:
            en ("Country, currency and time zone", "Choose them before your first order."),
            de ("Land, Währung und Zeitzone", "Wählen Sie sie vor der ersten Bestellung.");
        samples:
            en ("Remove the sample books", "Customers can see them until you do."),
            de ("Beispielbücher entfernen", "Die Kundschaft sieht sie noch.");
        books:
            en ("Add your books", "Import a file, or enter them one by one."),
            de ("Sortiment anlegen", "Importieren Sie eine Datei oder erfassen Sie die Bücher einzeln.");
        tax:
            en ("Delivery and tax", "Invoices need your tax number, and tax rates for books and for other goods."),
            de ("Versand und Steuer", "Für Rechnungen brauchen Sie Ihre Steuernummer und die Steuersätze für Bücher und andere Waren.");
        payment:
            en (
                "Payment methods",
                "Add your bank details for transfers. To take cards online, connect your Stripe account. Test mode doesn’t take real payments.",
            ),
            de (
                "Zahlungsarten",
                "Für Überweisungen brauchen Sie Ihre Bankverbindung. Für Online-Kartenzahlungen verbinden Sie Ihr Stripe-Konto. Im Testmodus fließt kein echtes Geld.",
            );
        mail:
            en ("Email", "Until email is set up, customers won’t get order confirmations."),
            de ("E-Mail", "Ohne Mailserver werden keine Bestellbestätigungen verschickt.");
        outside_mail:
            en (
                "Send a test email to an outside address",
                "Gmail and other providers may reject your emails or mark them as spam.",
            ),
            de (
                "Test-E-Mail an eine externe Adresse senden",
                "Gmail und andere Anbieter können Ihre E-Mails ablehnen oder als Spam einstufen.",
            );
        outside_reason:
            en "Large providers such as Gmail and Outlook only accept emails from senders they can verify. Send a test email to an address you have with one of them to see what your customers will get.",
            de "Große Anbieter nehmen nur E-Mails an, deren Absender sie prüfen können. Senden Sie eine an ein eigenes Postfach bei einem solchen Anbieter, etwa Gmail oder GMX, um zu sehen, was bei Ihrer Kundschaft ankommt.";
        outside_address:
            en "Your email address with another provider",
            de "Ihre E-Mail-Adresse bei einem anderen Anbieter";
        own_address:
            en "This is the shop’s own address. Enter an address with another provider.",
            de "Das ist die Adresse des Shops. Geben Sie eine Adresse bei einem anderen Anbieter ein.";
        send: en "Send test email", de "Test-E-Mail senden";
        sent(address):
            en "Your mail server has accepted a test email to {address}. Check that inbox now.",
            de "Ihr Mailserver hat eine Test-E-Mail an {address} angenommen. Sehen Sie jetzt in diesem Postfach nach.";
        if_it_fails:
            en "If the email lands in spam or hasn’t arrived after ten minutes, your domain is probably missing its SPF and DKIM records. Ask your email provider for both, add them where you manage your domain, and try again. The steps are on the “Email” page of the manual.",
            de "Landet die E-Mail im Spam-Ordner oder ist sie nach zehn Minuten noch nicht da, fehlen Ihrer Domain wahrscheinlich die SPF- und DKIM-Einträge. Fragen Sie Ihren E-Mail-Anbieter nach beiden, tragen Sie sie dort ein, wo Sie Ihre Domain verwalten, und versuchen Sie es erneut. Eine Anleitung finden Sie im Handbuch unter „Email“.";
        has_arrived: en "It arrived in my inbox", de "Sie ist im Posteingang angekommen";
        legal:
            en ("Terms and policies", "Legal notice, terms, privacy policy and returns policy."),
            de ("Rechtstexte", "Impressum, AGB, Datenschutz und Widerruf.");
        logo:
            en ("Add your logo", "Shown in the shop, in emails and on invoices."),
            de ("Logo hochladen", "Für Shop, E-Mails und Rechnungen.");
        purchases:
            en (
                "Block anonymous orders from other software",
                "At the moment, any program can reserve books without giving a customer’s name.",
            ),
            de (
                "Anonyme Bestellungen aus anderen Programmen sperren",
                "Derzeit kann jedes Programm Bücher reservieren, ohne einen Kundennamen anzugeben.",
            );
        backups:
            en (
                "Set up backups",
                "Keep a backup somewhere else, or a broken server could wipe out your orders and stock records.",
            ),
            de (
                "Datensicherung einrichten",
                "Bewahren Sie eine Sicherung an einem anderen Ort auf. Sonst können bei einem Serverschaden Ihre Bestellungen und Bestandsdaten verloren gehen.",
            );

        delivery_time:
            en ("Set your delivery times", "Customers must be told before they order, including those abroad."),
            de (
                "Lieferzeit angeben",
                "Ihre Kundschaft muss sie vor der Bestellung erfahren, auch bei Lieferungen ins Ausland.",
            );
        register:
            en (
                "Add your company details",
                "Your registration and directors must appear on invoices and emails. Skip this if you aren’t in a commercial register.",
            ),
            de (
                "Register und Geschäftsführung angeben",
                "Diese Angaben gehören auf Rechnungen und in E-Mails. Ohne Eintrag im Handelsregister können Sie den Schritt überspringen.",
            );
        guarantee:
            en ("Upload the legal guarantee notice", "Every shop in the EU must display the official notice."),
            de ("Mitteilung zur Gewährleistung hochladen", "Jeder Shop in der EU muss die amtliche Mitteilung zeigen.");
        manufacturer:
            en ("Add publishers’ addresses", "Each book’s page must show its manufacturer."),
            de ("Anschriften der Verlage eintragen", "Bei jedem Buch muss der Hersteller angegeben sein.");
        sold_out:
            en ("Let customers order sold-out books", "Name your main supplier, and the website offers new books that you don’t have in stock."),
            de ("Ausverkaufte Bücher bestellbar machen", "Tragen Sie Ihren Hauptlieferanten ein. Der Shop bietet dann auch neue Bücher an, die nicht vorrätig sind.");
    }
}
