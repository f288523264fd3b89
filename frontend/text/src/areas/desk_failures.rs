//! The texts of the desk's error pages.

use crate::macros::texts;

texts! {
    desk_failures: DeskFailureTexts {
        signed_out:
            en (
                "You are signed out",
                "Nothing was changed. Sign in, and send the form again.",
            ),
            de (
                "Sie sind abgemeldet",
                "Es wurde nichts geändert. Melden Sie sich an, und senden Sie das Formular noch einmal.",
            );
        needs_administrator:
            en (
                "This needs an administrator",
                "Your account may work on orders and at the counter. Nothing was changed. Ask an administrator to do this, or to change your role.",
            ),
            de (
                "Dafür braucht es die Rolle „Verwalten“",
                "Ihr Konto darf Bestellungen bearbeiten und an der Theke verkaufen. Es wurde nichts geändert. Bitten Sie jemanden, der den Laden verwaltet, dies zu tun oder Ihre Rolle zu ändern.",
            );
        old_form:
            en (
                "This form is out of date",
                "It is from an earlier sign-in or from another site, so nothing was changed. Open its page again and try there.",
            ),
            de (
                "Dieses Formular ist veraltet",
                "Es stammt von einer früheren Anmeldung oder einer fremden Seite, darum wurde nichts geändert. Öffnen Sie seine Seite neu und versuchen Sie es dort.",
            );
        order_not_found:
            en ("Order not found", "No order has this number. The search box also finds orders by name or title."),
            de (
                "Bestellung nicht gefunden",
                "Keine Bestellung hat diese Nummer. Das Suchfeld findet Bestellungen auch nach Name oder Titel.",
            );
        book_not_found:
            en ("Book not found", "No book has this number. The search box also finds books by ISBN or title."),
            de (
                "Buch nicht gefunden",
                "Kein Buch hat diese Nummer. Das Suchfeld findet Bücher auch nach ISBN oder Titel.",
            );
        page_not_found:
            en ("Page not found", "The link may be old, or have a typing mistake."),
            de ("Seite nicht gefunden", "Vielleicht ist der Link alt, oder er hat einen Tippfehler.");
        no_storage:
            en (
                "This shop can’t save that",
                "It was started without the part that stores settings and accounts. Ask whoever runs its server to add cart replicas to env.cfg.",
            ),
            de (
                "Dieser Laden kann das nicht speichern",
                "Er wurde ohne den Teil gestartet, der Einstellungen und Konten speichert. Wer seinen Server betreibt, muss in env.cfg Warenkorb-Programme eintragen.",
            );
        invalid:
            en (
                "That did not work",
                "Something in the link or the form is missing or not valid, so nothing was changed. Open the page again and try there.",
            ),
            de (
                "Das hat nicht geklappt",
                "Im Link oder im Formular fehlt etwas oder ist ungültig, darum wurde nichts geändert. Öffnen Sie die Seite neu und versuchen Sie es dort.",
            );
        conflict:
            en ("That is not possible now", "Somebody may have been faster. Open the page again to see how things stand."),
            de (
                "Das geht jetzt nicht",
                "Vielleicht war jemand schneller. Öffnen Sie die Seite neu, um den aktuellen Stand zu sehen.",
            );
        unavailable:
            en ("The shop does not answer", "Nothing was changed. Try again in a moment."),
            de ("Der Laden antwortet nicht", "Es wurde nichts geändert. Versuchen Sie es gleich noch einmal.");
        uncertain:
            en (
                "The shop did not answer in time",
                "Your change may have been made. Open the page again and look, before you repeat it.",
            ),
            de (
                "Der Laden hat nicht rechtzeitig geantwortet",
                "Vielleicht wurde Ihre Änderung trotzdem gespeichert. Öffnen Sie die Seite neu und sehen Sie nach, bevor Sie sie wiederholen.",
            );
        to_desk: en "To the desk", de "Zur Verwaltung";

        disk_full:
            en ("The shop’s disk is full", "Nothing was changed. Try again once the shop’s disk has room."),
            de ("Die Festplatte des Shops ist voll", "Es wurde nichts geändert. Versuchen Sie es erneut, sobald die Festplatte wieder Platz hat.");
    }
}
