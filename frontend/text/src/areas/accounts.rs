//! The texts of signing in and up, passwords, and the account page.

use crate::macros::texts;

texts! {
    accounts: AccountTexts {
        sign_up_title: en "Create an account", de "Konto anlegen";
        sign_up_button: en "Create account", de "Konto anlegen";
        account_optional: en "You don’t need an account to order.", de "Sie können auch ohne Konto bestellen.";
        sign_up_benefit:
            en "With an account, you’ll see your basket and orders on any device you sign in on.",
            de "Mit einem Konto haben Sie Ihren Warenkorb und Ihre Bestellungen auf jedem Gerät zur Hand.";
        sign_in_benefit:
            en "If you have one, sign in to see your basket and orders on any device.",
            de "Wenn Sie sich anmelden, haben Sie Ihren Warenkorb und Ihre Bestellungen auf jedem Gerät zur Hand.";
        cart_is_kept: en "We’ll keep what’s in your basket.", de "Ihr Warenkorb bleibt erhalten.";
        email: en "Email address", de "E-Mail-Adresse";
        password: en "Password", de "Passwort";
        password_hint:
            en "At least 8 characters. A few words are easier to remember than symbols.",
            de "Mindestens 8 Zeichen. Ein paar Wörter merkt man sich leichter als Sonderzeichen.";
        have_account: en "Already have an account?", de "Sie haben schon ein Konto?";
        no_account: en "No account yet?", de "Noch kein Konto?";
        signed_out: en "You’ve been signed out.", de "Sie wurden abgemeldet.";
        title: en "Your account", de "Ihr Konto";
        signed_in_as:
            en { before: "You’re signed in as ", after: "." },
            de { before: "Sie sind angemeldet als ", after: "." };
        recent_orders: en "Recent orders", de "Letzte Bestellungen";
        all_orders: en "All your orders", de "Alle Bestellungen";
        sign_out: en "Sign out", de "Abmelden";
        change_password_title: en "Change password", de "Passwort ändern";
        current_password: en "Current password", de "Aktuelles Passwort";
        current_password_hint:
            en "Leave this blank if you haven’t set a password yet.",
            de "Lassen Sie das Feld leer, wenn Sie noch kein Passwort festgelegt haben.";
        new_password: en "New password", de "Neues Passwort";
        new_password_hint:
            en "At least 8 characters. You’ll be signed out on all other devices.",
            de "Mindestens 8 Zeichen. Auf allen anderen Geräten werden Sie abgemeldet.";
        change_password_button: en "Change password", de "Passwort ändern";
        password_changed:
            en "Your password has been changed. You’ll be signed out on all other devices within 30 seconds.",
            de "Ihr Passwort wurde geändert. Auf allen anderen Geräten werden Sie innerhalb von 30 Sekunden abgemeldet.";
        wrong_password:
            en "That isn’t your current password. Nothing has been changed.",
            de "Das ist nicht Ihr aktuelles Passwort. Es wurde nichts geändert.";
        invalid_email:
            en "Enter an email address, such as ada@example.org.",
            de "Geben Sie eine E-Mail-Adresse ein, etwa ada@example.org.";
        common_password:
            en "This password is too easy to guess. Choose a different one, such as three unrelated words.",
            de "Dieses Passwort ist zu leicht zu erraten. Wählen Sie ein anderes, etwa drei Wörter ohne Zusammenhang.";
        invalid_password:
            en "Your password must be between 8 and 200 characters long.",
            de "Das Passwort muss zwischen 8 und 200 Zeichen lang sein.";
        email_taken:
            en "There’s already an account with this email address. Please sign in, or use a different address.",
            de "Mit dieser E-Mail-Adresse gibt es bereits ein Konto. Bitte melden Sie sich an oder verwenden Sie eine andere Adresse.";
        wrong_credentials:
            en "The email address or password is incorrect.",
            de "Die E-Mail-Adresse oder das Passwort ist falsch.";
        not_signed_in: en "You’re no longer signed in.", de "Sie sind nicht mehr angemeldet.";
        rate_limited_for_minutes(minutes):
            en "There have been too many attempts, so this one didn’t go through. Please wait {minutes} minutes and try again.",
            de "Es gab zu viele Versuche, deshalb wurde dieser nicht ausgeführt. Bitte warten Sie {minutes} Minuten und versuchen Sie es dann erneut.";
        rate_limited(seconds):
            en {
                One: "There have been too many attempts, so this one didn’t go through. Please wait a second and try again.",
                Other: "There have been too many attempts, so this one didn’t go through. Please wait {seconds} seconds and try again.",
            },
            de {
                One: "Es gab zu viele Versuche, deshalb wurde dieser nicht ausgeführt. Bitte versuchen Sie es in einer Sekunde erneut.",
                Other: "Es gab zu viele Versuche, deshalb wurde dieser nicht ausgeführt. Bitte versuchen Sie es in {seconds} Sekunden erneut.",
            };
        busy:
            en "A lot of people are signing in right now, so that didn’t go through. Please try again.",
            de "Gerade melden sich sehr viele Personen an, deshalb hat es nicht geklappt. Bitte versuchen Sie es noch einmal.";
        unavailable:
            en "Accounts are unavailable at the moment, so that didn’t go through. You can order as a guest, or try again shortly.",
            de "Kundenkonten sind gerade nicht verfügbar, deshalb hat es nicht geklappt. Sie können als Gast bestellen oder es gleich noch einmal versuchen.";
        uncertain:
            en "That took too long, and we can’t tell whether it worked. Please check by signing in before you try again.",
            de "Das hat zu lange gedauert, und wir wissen nicht, ob es geklappt hat. Bitte versuchen Sie zuerst, sich anzumelden, bevor Sie den Vorgang wiederholen.";

        forgot_password: en "Forgot your password?", de "Passwort vergessen?";
        forgot_password_hint:
            en "We’ll email you a link so that you can choose a new password.",
            de "Wir senden Ihnen einen Link, mit dem Sie ein neues Passwort wählen können.";
        send_reset_link: en "Send link", de "Link senden";
        reset_link_sent:
            en "If there’s an account with this address, we’ll email you the link. If it doesn’t arrive within a few minutes, please try again.",
            de "Wenn es ein Konto mit dieser Adresse gibt, senden wir Ihnen den Link per E-Mail. Sollte in den nächsten Minuten nichts ankommen, versuchen Sie es bitte erneut.";
        no_mail_server:
            en "Sorry, our shop doesn’t send emails, so we can’t send you a link. You can still order as a guest.",
            de "Unser Shop versendet keine E-Mails, daher können wir Ihnen leider keinen Link senden. Sie können aber als Gast bestellen.";
        reset_password: en "Choose a new password", de "Neues Passwort wählen";
        reset_link_expired:
            en "This link has expired or has already been used. Please request a new one.",
            de "Dieser Link ist abgelaufen oder wurde bereits verwendet. Bitte fordern Sie einen neuen an.";

        your_data: en "Your data", de "Ihre Daten";
        export: en "Download my data", de "Meine Daten herunterladen";
        delete: en "Delete my account", de "Mein Konto löschen";
        delete_hint:
            en "This will delete your account and your basket, and remove your name and address from the orders placed with this account. It can’t be undone.",
            de "Damit löschen Sie Ihr Konto und Ihren Warenkorb. Ihr Name und Ihre Anschrift werden aus den Bestellungen dieses Kontos entfernt. Das lässt sich nicht rückgängig machen.";
        delete_keeps_invoices(years):
            en {
                One: "Your name and address will stay on invoices, in encrypted form. We keep new invoices for one year.",
                Other: "Your name and address will stay on invoices, in encrypted form. We keep new invoices for {years} years.",
            },
            de {
                One: "Auf Rechnungen bleiben Ihr Name und Ihre Anschrift verschlüsselt gespeichert. Neue Rechnungen bewahren wir ein Jahr auf.",
                Other: "Auf Rechnungen bleiben Ihr Name und Ihre Anschrift verschlüsselt gespeichert. Neue Rechnungen bewahren wir {years} Jahre auf.",
            };
        delete_lists:
            en "Also empty the lists I’ve made, including for anyone I’ve shared them with",
            de "Auch die von mir angelegten Listen leeren (gilt für alle, die den Link haben)";
        delete_button: en "Permanently delete account", de "Konto endgültig löschen";
        delete_open_order(number):
            en "Order {number} is still open. Please cancel it, or wait until it’s complete. Nothing has been deleted.",
            de "Bestellung {number} ist noch offen. Bitte stornieren Sie sie oder warten Sie, bis sie abgeschlossen ist. Es wurde nichts gelöscht.";
        deleted: en "Your account has been deleted.", de "Ihr Konto wurde gelöscht.";
    }
}
