//! The texts of the desk's error pages.

use crate::macros::texts;

texts! {
    desk_failures: DeskFailureTexts {
        signed_out:
            en (
                "You’re signed out",
                "Nothing was changed. Sign in, then submit the form again.",
            ),
            de (
                "Sie sind abgemeldet",
                "Es wurde nichts geändert. Melden Sie sich an, und senden Sie das Formular noch einmal.",
            );
        needs_administrator:
            en (
                "Only an administrator can do this",
                "Your account can work on orders and sell at the counter. Nothing was changed. Ask an administrator to do this for you, or to change your role.",
            ),
            de (
                "Dafür brauchen Sie die Rolle „Administration“",
                "Mit Ihrem Konto können Sie Bestellungen bearbeiten und an der Theke verkaufen. Es wurde nichts geändert. Bitten Sie einen Administrator, das zu erledigen oder Ihre Rolle zu ändern.",
            );
        old_form:
            en (
                "This form is out of date",
                "It was opened before you last signed in, or came from another site, so nothing was changed. Reopen the page and try again.",
            ),
            de (
                "Dieses Formular ist veraltet",
                "Es stammt von einer früheren Anmeldung oder einer fremden Website, darum wurde nichts geändert. Öffnen Sie die Seite neu und versuchen Sie es noch einmal.",
            );
        order_not_found:
            en ("Order not found", "There’s no order with this number. You can also search for orders by customer name or book title."),
            de (
                "Bestellung nicht gefunden",
                "Es gibt keine Bestellung mit dieser Nummer. Sie können Bestellungen auch nach Kundenname oder Buchtitel suchen.",
            );
        book_not_found:
            en ("Book not found", "There’s no book with this item number. You can also search for books by ISBN or title."),
            de (
                "Buch nicht gefunden",
                "Es gibt kein Buch mit dieser Artikelnummer. Sie können Bücher auch nach ISBN oder Titel suchen.",
            );
        page_not_found:
            en ("Page not found", "The link may be out of date or mistyped."),
            de ("Seite nicht gefunden", "Vielleicht ist der Link veraltet oder enthält einen Tippfehler.");
        no_storage:
            en (
                "This shop can’t save that",
                "The shop was started without the part that stores settings and accounts. Ask the person who runs your server to add cart replicas to env.cfg.",
            ),
            de (
                "Dieser Shop kann das nicht speichern",
                "Der Shop wurde ohne den Teil gestartet, der Einstellungen und Konten speichert. Bitten Sie Ihre Serverbetreuung, in env.cfg Warenkorb-Programme einzutragen.",
            );
        invalid:
            en (
                "That didn’t work",
                "Something in the link or form is missing or invalid, so nothing was changed. Reopen the page and try again.",
            ),
            de (
                "Das hat nicht geklappt",
                "Im Link oder Formular fehlt eine Angabe, oder sie ist ungültig. Es wurde nichts geändert. Öffnen Sie die Seite neu und versuchen Sie es noch einmal.",
            );
        conflict:
            en ("That can’t be done right now", "A colleague may have got there first. Reopen the page to see how things stand."),
            de (
                "Das ist gerade nicht möglich",
                "Vielleicht war jemand aus dem Team schneller. Öffnen Sie die Seite neu, um den aktuellen Stand zu sehen.",
            );
        unavailable:
            en ("The shop isn’t responding", "Nothing was changed. Try again in a moment."),
            de ("Der Shop antwortet nicht", "Es wurde nichts geändert. Versuchen Sie es gleich noch einmal.");
        uncertain:
            en (
                "The shop didn’t respond in time",
                "Your change may still have been saved. Reopen the page and check before you try again.",
            ),
            de (
                "Der Shop hat nicht rechtzeitig geantwortet",
                "Vielleicht wurde Ihre Änderung trotzdem gespeichert. Öffnen Sie die Seite neu und sehen Sie nach, bevor Sie sie wiederholen.",
            );
        to_desk: en "Back to the desk", de "Zur Verwaltung";

        disk_full:
            en ("The shop’s disk is full", "Nothing was changed. Try again when space has been freed up on the shop’s disk."),
            de ("Die Festplatte des Shops ist voll", "Es wurde nichts geändert. Versuchen Sie es erneut, sobald auf der Festplatte wieder Platz ist.");
    }
}
