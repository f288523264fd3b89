//! The texts of signing in and up, passwords, and the account page.

use crate::macros::texts;

texts! {
    accounts: AccountTexts {
        sign_up_title: en "Create an account", de "Konto anlegen";
        sign_up_button: en "Create account", de "Konto anlegen";
        account_optional: en "You can buy without an account.", de "Sie können ohne Konto kaufen.";
        sign_up_benefit:
            en "With one, you see the same cart and orders wherever you sign in.",
            de "Mit einem Konto sehen Sie überall, wo Sie sich anmelden, denselben Warenkorb und dieselben Bestellungen.";
        sign_in_benefit:
            en "With yours, you see the same cart and orders wherever you sign in.",
            de "Mit Ihrem Konto sehen Sie überall, wo Sie sich anmelden, denselben Warenkorb und dieselben Bestellungen.";
        cart_is_kept: en "Your cart comes along.", de "Ihr Warenkorb kommt mit.";
        email: en "E-mail address", de "E-Mail-Adresse";
        password: en "Password", de "Passwort";
        password_hint:
            en "At least 8 characters. A few words are easier to remember than symbols.",
            de "Mindestens 8 Zeichen. Ein paar Worte merkt man sich leichter als Sonderzeichen.";
        have_account: en "Already have an account?", de "Sie haben schon ein Konto?";
        no_account: en "No account yet?", de "Noch kein Konto?";
        signed_out: en "You are signed out.", de "Sie sind abgemeldet.";
        title: en "Your account", de "Ihr Konto";
        signed_in_as: en ["You are signed in as ", "."], de ["Sie sind angemeldet als ", "."];
        sign_out: en "Sign out", de "Abmelden";
        change_password_title: en "Change password", de "Passwort ändern";
        current_password: en "Current password", de "Aktuelles Passwort";
        current_password_hint:
            en "Leave it empty if your account has none yet.",
            de "Lassen Sie es leer, wenn Ihr Konto noch keines hat.";
        new_password: en "New password", de "Neues Passwort";
        new_password_hint:
            en "At least 8 characters. You will be signed out everywhere else.",
            de "Mindestens 8 Zeichen. Überall sonst werden Sie abgemeldet.";
        change_password_button: en "Change the password", de "Passwort ändern";
        password_changed:
            en "Your password was changed. Everywhere else, you are signed out within half a minute.",
            de "Ihr Passwort wurde geändert. Überall sonst werden Sie innerhalb einer halben Minute abgemeldet.";
        wrong_password:
            en "That is not your current password. Nothing was changed.",
            de "Das ist nicht Ihr aktuelles Passwort. Nichts wurde geändert.";
        invalid_email:
            en "Enter an e-mail address, such as ada@example.org.",
            de "Geben Sie eine E-Mail-Adresse ein, etwa ada@example.org.";
        invalid_password:
            en "A password has at least 8 characters, and at most 200.",
            de "Ein Passwort hat mindestens 8 und höchstens 200 Zeichen.";
        email_taken:
            en "This e-mail address already has an account: sign in, or use another address.",
            de "Zu dieser Adresse gibt es schon ein Konto: Melden Sie sich an, oder nehmen Sie eine andere Adresse.";
        wrong_credentials:
            en "The e-mail address or the password is wrong.",
            de "Die E-Mail-Adresse oder das Passwort ist falsch.";
        not_signed_in: en "You are not signed in any more.", de "Sie sind nicht mehr angemeldet.";
        rate_limited(seconds):
            en "Too many attempts. Nothing was done; try again in {seconds} s.",
            de "Zu viele Versuche. Es ist nichts geschehen; versuchen Sie es in {seconds} s wieder.";
        busy:
            en "Too many people are signing in right now. Nothing was done; try again.",
            de "Gerade melden sich zu viele an. Es ist nichts geschehen; versuchen Sie es noch einmal.";
        unavailable:
            en "Accounts are unavailable at the moment. Nothing was done; you can buy as a guest, or try again in a moment.",
            de "Konten sind gerade nicht verfügbar. Es ist nichts geschehen; Sie können als Gast kaufen oder es gleich noch einmal versuchen.";
        uncertain:
            en "No answer came in time, so it may have worked. Try to sign in before you try again.",
            de "Es kam keine rechtzeitige Antwort, vielleicht hat es also geklappt. Versuchen Sie, sich anzumelden, bevor Sie es wiederholen.";

        forgot_password: en "Forgot your password?", de "Passwort vergessen?";
        forgot_password_hint:
            en "We send you a link with which you can choose a new password.",
            de "Wir senden Ihnen einen Link, mit dem Sie ein neues Passwort wählen können.";
        send_reset_link: en "Send the link", de "Link senden";
        reset_link_sent:
            en "If this address has an account, it gets a mail with the link. If none arrives within a few minutes, please try again.",
            de "Wenn es zu dieser Adresse ein Konto gibt, erhält sie eine E-Mail mit dem Link. Kommt in einigen Minuten keine an, versuchen Sie es bitte erneut.";
        no_mail_server:
            en "This shop sends no mail, so it can’t send you a link. You can order as a guest.",
            de "Dieser Laden versendet keine E-Mails und kann Ihnen keinen Link senden. Sie können als Gast bestellen.";
        reset_password: en "Choose a new password", de "Neues Passwort wählen";
        reset_link_expired:
            en "This link was used or has expired. Please ask for a new one.",
            de "Dieser Link wurde benutzt oder ist abgelaufen. Bitte fordern Sie einen neuen an.";

        your_data: en "Your data", de "Ihre Daten";
        export: en "Download my data", de "Meine Daten herunterladen";
        delete: en "Delete my account", de "Mein Konto löschen";
        delete_hint:
            en "This deletes your account, your cart, and your name and address in the orders of this account. It can’t be undone.",
            de "Das löscht Ihr Konto, Ihren Warenkorb und Ihren Namen und Ihre Anschrift in den Bestellungen dieses Kontos. Es lässt sich nicht rückgängig machen.";
        delete_keeps_invoices(years):
            en {
                One: "Invoices keep your name and address, encrypted. We keep new invoices for one year.",
                Other: "Invoices keep your name and address, encrypted. We keep new invoices for {years} years.",
            },
            de {
                One: "Rechnungen behalten Ihren Namen und Ihre Anschrift verschlüsselt. Neue Rechnungen bewahren wir ein Jahr auf.",
                Other: "Rechnungen behalten Ihren Namen und Ihre Anschrift verschlüsselt. Neue Rechnungen bewahren wir {years} Jahre auf.",
            };
        delete_lists:
            en "Also empty my lists, for all people who have their links",
            de "Auch meine Listen leeren, für alle, die ihre Links haben";
        delete_button: en "Delete the account for good", de "Konto endgültig löschen";
        delete_open_order(number):
            en "Order {number} is still open. Cancel it, or wait until it is completed. Nothing was deleted.",
            de "Bestellung {number} ist noch offen. Stornieren Sie sie, oder warten Sie, bis sie abgeschlossen ist. Nichts wurde gelöscht.";
        deleted: en "Your account is deleted.", de "Ihr Konto ist gelöscht.";
    }
}
