//! The texts of who gets into the desk: the first administrator, signing in, staff accounts and API tokens.

use crate::macros::texts;

texts! {
    desk_access: DeskAccessTexts {
        welcome: en "Welcome to your shop", de "Willkommen in Ihrem Laden";
        welcome_hint:
            en "Choose a name and a password. You become the shop’s administrator, and a checklist leads you through the rest.",
            de "Wählen Sie einen Namen und ein Passwort. Sie verwalten dann den Laden, und eine Checkliste führt Sie durch den Rest.";
        name_hint:
            en "You sign in with it, and it is recorded with what you change.",
            de "Damit melden Sie sich an, und er wird mit Ihren Änderungen gespeichert.";
        repeat_password: en "Password again", de "Passwort wiederholen";
        passwords_differ:
            en "The two passwords differ. Enter both again.",
            de "Die beiden Passwörter sind verschieden. Geben Sie beide noch einmal ein.";
        create_account: en "Create my account", de "Mein Konto anlegen";
        link_invalid:
            en (
                "This link does not work",
                "Check that you copied all of it. A link works for 24 hours. For a new one, run “bookend up” again in the shop’s folder.",
            ),
            de (
                "Dieser Link funktioniert nicht",
                "Prüfen Sie, ob Sie ihn ganz kopiert haben. Ein Link gilt 24 Stunden. Einen neuen erhalten Sie, wenn Sie im Ordner des Ladens noch einmal „bookend up“ ausführen.",
            );
        link_used:
            en (
                "This link is used up",
                "It only creates the first administrator. Sign in, or ask that person for an account. If the shop has no administrator, “bookend up” prints a new link.",
            ),
            de (
                "Dieser Link ist verbraucht",
                "Er legt nur das erste Konto zum Verwalten an. Melden Sie sich an, oder bitten Sie diese Person um ein Konto. Gibt es niemanden, der den Laden verwaltet, zeigt „bookend up“ einen neuen Link.",
            );

        sign_in_title: en "Sign in to the desk", de "Bei der Verwaltung anmelden";
        your_name: en "Your name", de "Ihr Name";
        no_password: en "No password, or forgotten it?", de "Kein Passwort, oder vergessen?";
        ask_administrator:
            en "An administrator can give you an account or a new password, under Settings, Staff.",
            de "Wer den Laden verwaltet, kann Ihnen unter Einstellungen, Personal ein Konto oder ein neues Passwort geben.";
        token_hint:
            en "If you run the shop’s server, enter your name, and the operator’s token as the password. It is in the file operator.token of the shop’s data directory.",
            de "Wenn Sie den Server des Ladens betreiben, geben Sie Ihren Namen ein und als Passwort das Betreiber-Token. Es steht in der Datei operator.token im Datenverzeichnis.";
        name_missing: en "Enter a name.", de "Geben Sie einen Namen ein.";
        name_too_long(most):
            en "A name has at most {most} characters, on one line.",
            de "Ein Name hat höchstens {most} Zeichen in einer Zeile.";
        wrong_credentials:
            en "The name or the password is wrong.",
            de "Der Name oder das Passwort ist falsch.";
        rate_limited(seconds):
            en "Tried too often. Try again in {seconds} s.",
            de "Zu viele Versuche. Versuchen Sie es in {seconds} s erneut.";

        staff_hint:
            en "Everybody signs in with a name and a password of their own, so the record of changes shows who did what.",
            de "Alle melden sich mit eigenem Namen und Passwort an. So zeigt das Änderungsprotokoll, wer was getan hat.";
        no_staff:
            en "Nobody has an account yet. Begin with your own, as an administrator.",
            de "Noch hat niemand ein Konto. Beginnen Sie mit Ihrem eigenen, mit der Rolle „Verwalten“.";
        you: en "You", de "Sie";
        name: en "Name", de "Name";
        change: en "Change", de "Ändern";
        add_person: en "Add a person", de "Person hinzufügen";
        add_person_hint:
            en "Tell them the name and the password yourself: the shop sends no e-mail.",
            de "Teilen Sie Name und Passwort selbst mit: Der Laden verschickt dazu keine E-Mail.";
        change_person(name): en "The account of {name}", de "Das Konto von {name}";
        change_person_hint:
            en "A change signs this person out on other devices. What they have done stays in the records.",
            de "Nach einer Änderung ist die Person auf anderen Geräten abgemeldet. Was sie getan hat, bleibt in den Protokollen.";
        keep_password: en "Leave it empty to keep the old one.", de "Lassen Sie es leer, um das alte zu behalten.";
        role: en "Role", de "Rolle";
        seller: en "Sell and pack", de "Verkaufen und packen";
        seller_hint:
            en "Works on orders and at the counter, receives and looks up books.",
            de "Bearbeitet Bestellungen, verkauft an der Theke, nimmt Bücher an und schlägt sie nach.";
        administrator: en "Administer", de "Verwalten";
        administrator_hint:
            en "May do everything: also prices, counts, reports, settings and staff.",
            de "Darf alles: auch Preise, Inventur, Berichte, Einstellungen und Personal.";
        save_account: en "Save the account", de "Konto speichern";
        remove_account: en "Remove the account", de "Konto entfernen";
        cancel: en "Cancel", de "Abbrechen";
        account_saved: en "The account is saved.", de "Das Konto ist gespeichert.";
        account_removed:
            en "The account is removed, and that person is signed out.",
            de "Das Konto ist entfernt, und die Person ist abgemeldet.";
        name_taken(name):
            en "The name “{name}” is in use already. Choose another.",
            de "Der Name „{name}“ ist schon vergeben. Wählen Sie einen anderen.";

        tokens: en "API tokens", de "API-Tokens";
        tokens_hint:
            en "A token lets a program work with your orders: a till, a shipping tool, your accountant’s script.",
            de "Mit einem Token arbeitet ein Programm mit Ihren Bestellungen: eine Kasse, ein Versandprogramm, das Skript Ihrer Buchhaltung.";
        api_description: en "The API’s description", de "Beschreibung der API (englisch)";
        no_tokens: en "No program has a token.", de "Kein Programm hat ein Token.";
        token_created(day, name): en "Created on {day} by {name}", de "Angelegt am {day} von {name}";
        new_token: en "New token", de "Neues Token";
        new_token_hint:
            en "Give each program its own, so that you can revoke one without stopping the others.",
            de "Geben Sie jedem Programm ein eigenes. So können Sie eines widerrufen, ohne die anderen anzuhalten.";
        token_name_hint:
            en "Such as “Till”. The program’s changes are recorded under this name.",
            de "Zum Beispiel „Kasse“. Die Änderungen des Programms werden unter diesem Namen gespeichert.";
        token_seller_hint:
            en "Also packs, ships and cancels orders, records payments, sells copies and receives books.",
            de "Packt, versendet und storniert auch Bestellungen, erfasst Zahlungen, verkauft Exemplare und nimmt Bücher an.";
        reader: en "Read orders", de "Bestellungen lesen";
        reader_hint:
            en "Sees orders with their customers, payments and invoices, and changes nothing.",
            de "Sieht Bestellungen mit Kundendaten, Zahlungen und Rechnungen, und ändert nichts.";
        create_token: en "Create the token", de "Token anlegen";
        secret_title(name): en "The token for {name}", de "Das Token für {name}";
        secret_hint:
            en "Copy it into the program now: it is shown only this once. Keep it as secret as a password.",
            de "Kopieren Sie es jetzt in das Programm: Es wird nur dieses eine Mal gezeigt. Halten Sie es geheim wie ein Passwort.";
        revoke: en "Revoke", de "Widerrufen";
        revoke_warning:
            en "The program loses its access within seconds. This can’t be undone, but you can create a new token.",
            de "Das Programm verliert in wenigen Sekunden den Zugang. Das lässt sich nicht zurücknehmen, aber Sie können ein neues Token anlegen.";
        revoke_token(name): en "Revoke “{name}” now", de "„{name}“ jetzt widerrufen";
        token_revoked: en "The token is revoked.", de "Das Token ist widerrufen.";
        too_many_tokens(most):
            en "A shop has at most {most} tokens. Revoke one first.",
            de "Ein Laden hat höchstens {most} Tokens. Widerrufen Sie erst eines.";

        common_password:
            en "This password is among the first that a stranger would try. Choose another, such as three unrelated words.",
            de "Dieses Passwort probieren Fremde als eines der ersten. Wählen Sie ein anderes, etwa drei Wörter ohne Zusammenhang.";
        last_administrator(name):
            en "{name} is the only administrator, so nothing was changed. Make another person an administrator first.",
            de "Nur {name} darf den Shop verwalten, daher wurde nichts geändert. Geben Sie diese Rolle zuerst einer weiteren Person.";
        leftovers(name): en "What {name} may still have", de "Was {name} noch haben kann";
        leftovers_hint:
            en "These keep working when an administrator’s account is removed.",
            de "Das bleibt nutzbar, auch wenn das Konto entfernt wird.";
        no_leftovers: en "None.", de "Keine.";
        leftover_tokens_action:
            en "Revoke them, and give new ones to the programs that you still use.",
            de "Widerrufen Sie sie, und geben Sie den Programmen, die Sie weiter nutzen, neue.";
        open_tokens: en "Go to the tokens", de "Zu den Tokens";
        downloaded_backups: en "Downloaded backups", de "Heruntergeladene Sicherungen";
        leftover_backups_text:
            en "A backup has your customers’ data, and secrets that open this desk. An encrypted one (.age) needs its key.",
            de "Eine Sicherung enthält Kundendaten und Geheimnisse, die diese Verwaltung öffnen. Eine verschlüsselte (.age) braucht ihren Schlüssel.";
        leftover_backups_action:
            en "Ask for the files to be deleted. If a recovery file is among them, set up the off-site copy again with a new access key, and delete the old key. Change the password of the mail server, the Stripe key and the passwords in env.cfg. Then run these commands in the shop’s folder; staff and customers sign in again afterwards.",
            de "Lassen Sie die Dateien löschen. Ist eine Wiederherstellungsdatei darunter, richten Sie die externe Sicherung mit einem neuen Zugangsschlüssel neu ein, und löschen Sie den alten. Ändern Sie das Passwort des Mailservers, den Stripe-Schlüssel und die Passwörter in env.cfg. Führen Sie dann diese Befehle im Ordner des Shops aus; Personal und Kundschaft melden sich danach neu an.";
        downloads_unavailable:
            en "The downloads can’t be listed at the moment. Reload the page shortly.",
            de "Die Downloads lassen sich gerade nicht auflisten. Laden Sie die Seite gleich noch einmal.";
    }
}
