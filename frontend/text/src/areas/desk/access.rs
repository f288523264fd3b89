//! The texts of who gets into the desk: the first administrator, signing in, staff accounts and API tokens.

use crate::macros::texts;

texts! {
    desk_access: DeskAccessTexts {
        welcome: en "Welcome to your shop", de "Willkommen in Ihrem Shop";
        welcome_hint:
            en "Choose a name and a password. You’ll be the shop’s administrator, and a checklist will guide you through the rest.",
            de "Wählen Sie einen Namen und ein Passwort. Damit übernehmen Sie die Administration des Shops. Eine Checkliste führt Sie durch die weiteren Schritte.";
        name_hint:
            en "You’ll sign in with this name, and it’s recorded with every change you make.",
            de "Mit diesem Namen melden Sie sich an. Er wird bei Ihren Änderungen vermerkt.";
        repeat_password: en "Confirm password", de "Passwort wiederholen";
        passwords_differ:
            en "The passwords don’t match. Enter both again.",
            de "Die Passwörter stimmen nicht überein. Geben Sie beide noch einmal ein.";
        create_account: en "Create my account", de "Mein Konto anlegen";
        link_invalid:
            en (
                "This link doesn’t work",
                "Check that you copied the whole link. Links are valid for 24 hours. To get a new one, run “bookend up” again in the shop’s folder.",
            ),
            de (
                "Dieser Link funktioniert nicht",
                "Prüfen Sie, ob Sie den Link vollständig kopiert haben. Er ist 24 Stunden gültig. Einen neuen erhalten Sie, wenn Sie im Ordner des Shops noch einmal „bookend up“ ausführen.",
            );
        link_used:
            en (
                "This link has already been used",
                "It can only be used to create the first administrator. Sign in, or ask your administrator for an account. If the shop has no administrator, run “bookend up” to get a new link.",
            ),
            de (
                "Dieser Link wurde bereits verwendet",
                "Mit ihm lässt sich nur das erste Administrationskonto anlegen. Melden Sie sich an oder bitten Sie die Administration um ein Konto. Hat der Shop kein Administrationskonto, erhalten Sie mit „bookend up“ einen neuen Link.",
            );

        sign_in_title: en "Sign in to the desk", de "Bei der Verwaltung anmelden";
        your_name: en "Your name", de "Ihr Name";
        no_password: en "No password, or forgotten it?", de "Kein Passwort oder Passwort vergessen?";
        ask_administrator:
            en "An administrator can set up an account for you or give you a new password under Settings › Staff.",
            de "Die Administration kann Ihnen unter Einstellungen › Personal ein Konto anlegen oder ein neues Passwort geben.";
        token_hint:
            en "If you run the shop’s server, enter your name and use the operator token as your password. You’ll find it in the file operator.token in the shop’s data directory.",
            de "Wenn Sie den Server des Shops betreuen, geben Sie Ihren Namen und als Passwort das Betreiber-Token ein. Sie finden es in der Datei operator.token im Datenverzeichnis.";
        name_missing: en "Enter a name.", de "Geben Sie einen Namen ein.";
        name_too_long(most):
            en "The name can be up to {most} characters long and must be on one line.",
            de "Der Name darf höchstens {most} Zeichen lang sein und keinen Zeilenumbruch enthalten.";
        wrong_credentials: en "Incorrect name or password.", de "Name oder Passwort ist falsch.";
        rate_limited(seconds):
            en { One: "Too many attempts. Try again in a second.", Other: "Too many attempts. Try again in {seconds} seconds." },
            de {
                One: "Zu viele Versuche. Versuchen Sie es in einer Sekunde erneut.",
                Other: "Zu viele Versuche. Versuchen Sie es in {seconds} Sekunden erneut.",
            };

        staff_hint:
            en "Each member of staff signs in with their own name and password, so the change log shows who did what.",
            de "Alle melden sich mit eigenem Namen und Passwort an. So zeigt das Änderungsprotokoll, wer was getan hat.";
        no_staff:
            en "There are no staff accounts yet. Start by adding yourself as an administrator.",
            de "Es gibt noch keine Konten. Legen Sie zuerst Ihr eigenes mit der Rolle „Administration“ an.";
        you: en "You", de "Sie";
        name: en "Name", de "Name";
        change: en "Edit", de "Bearbeiten";
        add_person: en "Add a staff member", de "Person hinzufügen";
        add_person_hint:
            en "Give them their name and password yourself. The shop won’t email them.",
            de "Teilen Sie der Person Namen und Passwort selbst mit. Der Shop verschickt dazu keine E-Mail.";
        change_person(name): en "{name}’s account", de "Konto von {name}";
        change_person_hint:
            en "Any change signs this person out on other devices. Their past activity stays on record.",
            de "Nach einer Änderung wird die Person auf anderen Geräten abgemeldet. Ihre bisherigen Vorgänge bleiben protokolliert.";
        keep_password:
            en "Leave this blank to keep the current password.",
            de "Lassen Sie das Feld leer, um das bisherige Passwort zu behalten.";
        role: en "Role", de "Rolle";
        seller: en "Seller", de "Verkauf";
        seller_hint:
            en "Can handle orders, sell at the counter, receive deliveries and look up books.",
            de "Darf Bestellungen bearbeiten, an der Theke verkaufen, Wareneingänge erfassen und Bücher nachschlagen.";
        administrator: en "Administrator", de "Administration";
        administrator_hint:
            en "Has full access, including prices, stock counts, reports, settings and staff.",
            de "Hat Zugriff auf alles, auch auf Preise, Inventur, Berichte, Einstellungen und Personal.";
        save_account: en "Save account", de "Konto speichern";
        remove_account: en "Remove account", de "Konto entfernen";
        cancel: en "Cancel", de "Abbrechen";
        account_saved: en "The account has been saved.", de "Das Konto wurde gespeichert.";
        account_removed:
            en "The account has been removed, and its owner has been signed out.",
            de "Das Konto wurde entfernt und die Person abgemeldet.";
        name_taken(name):
            en "The name “{name}” is already taken. Choose a different one.",
            de "Der Name „{name}“ ist schon vergeben. Wählen Sie einen anderen.";

        tokens: en "API tokens", de "API-Tokens";
        tokens_hint:
            en "A token lets other software work with your orders, such as a till, a shipping tool or your accountant’s script.",
            de "Mit einem Token kann andere Software auf Ihre Bestellungen zugreifen, etwa eine Kasse, ein Versandprogramm oder ein Skript Ihrer Buchhaltung.";
        api_description: en "API documentation", de "API-Dokumentation (englisch)";
        no_tokens: en "You don’t have any API tokens.", de "Sie haben keine API-Tokens.";
        token_created(day, name): en "Created on {day} by {name}", de "Angelegt am {day} von {name}";
        token_taken_over_by(created, name): en "{created}, taken over by {name}", de "{created}, übernommen von {name}";
        token_ended(name): en "Ended: {name} is no longer an administrator", de "Erloschen: {name} hat keine Verwaltungsrechte mehr";
        take_over: en "Take over", de "Übernehmen";
        take_over_hint(name):
            en "The token will then work for as long as you’re an administrator. If {name} may have kept a copy, create a new token instead.",
            de "Das Token gilt dann, solange Sie Ihre Verwaltungsrechte haben. Falls {name} eine Kopie behalten haben könnte, legen Sie besser ein neues an.";
        take_over_token(name): en "Take over {name}", de "{name} übernehmen";
        token_taken_over: en "The token is yours now, and it works.", de "Das Token gehört jetzt Ihnen und ist gültig.";
        former_owner(name):
            en "{name} is no longer an administrator, so tokens can’t belong to that name. Sign in under another name.",
            de "{name} hat keine Verwaltungsrechte mehr, deshalb kann diesem Namen kein Token gehören. Melden Sie sich unter einem anderen Namen an.";
        new_token: en "New token", de "Neues Token";
        new_token_hint:
            en "Give each program its own token, so you can revoke one without affecting the others.",
            de "Geben Sie jedem Programm ein eigenes Token. So können Sie eines widerrufen, ohne dass die anderen betroffen sind.";
        token_name_hint:
            en "For example, “Till”. Changes made by the program are recorded under this name.",
            de "Zum Beispiel „Kasse“. Die Änderungen des Programms werden unter diesem Namen gespeichert.";
        token_seller_hint:
            en "Can also pack, ship and cancel orders, record payments, sell copies and receive deliveries.",
            de "Darf außerdem Bestellungen packen, versenden und stornieren, Exemplare verkaufen sowie Zahlungen und Wareneingänge erfassen.";
        reader: en "Read orders", de "Bestellungen lesen";
        reader_hint:
            en "Can view orders, including customer details, payments and invoices, but can’t change anything.",
            de "Darf Bestellungen samt Kundendaten, Zahlungen und Rechnungen einsehen, aber nichts ändern.";
        create_token: en "Create token", de "Token anlegen";
        secret_title(name): en "Token for {name}", de "Token für {name}";
        secret_hint:
            en "Copy it into your program now, as it won’t be shown again. Keep it secret, like a password.",
            de "Kopieren Sie es jetzt in das Programm, denn es wird nur dieses eine Mal angezeigt. Halten Sie es geheim wie ein Passwort.";
        revoke: en "Revoke", de "Widerrufen";
        revoke_warning:
            en "The program will lose access within seconds. This can’t be undone, but you can create a new token.",
            de "Das Programm verliert innerhalb weniger Sekunden den Zugriff. Das lässt sich nicht rückgängig machen, Sie können aber ein neues Token anlegen.";
        revoke_token(name): en "Revoke “{name}” now", de "„{name}“ jetzt widerrufen";
        token_revoked: en "The token has been revoked.", de "Das Token wurde widerrufen.";
        too_many_tokens(most):
            en "You can have up to {most} tokens. Revoke one before creating another.",
            de "Sie können höchstens {most} Tokens anlegen. Widerrufen Sie zuerst eines.";

        only_token:
            en "Your password can’t be checked, because part of the shop isn’t responding. Try again later, or use the operator token as the password.",
            de "Ihr Passwort lässt sich nicht prüfen, weil ein Teil des Shops nicht antwortet. Versuchen Sie es später, oder geben Sie das Betreiber-Token als Passwort ein.";
        account_gone(name):
            en "Someone has removed the account of {name} in the meantime, so nothing was saved.",
            de "Das Konto von {name} wurde inzwischen entfernt, daher wurde nichts gespeichert.";
        maybe_outdated:
            en "Nothing was saved, because part of the shop isn’t responding and may know a newer state of this account. You can still add and remove accounts.",
            de "Es wurde nichts gespeichert: Ein Teil des Shops antwortet nicht und kennt vielleicht einen neueren Stand dieses Kontos. Konten anlegen und entfernen können Sie weiterhin.";
        last_administrator(name):
            en "{name} is the only administrator, so nothing was changed. Make a colleague an administrator first.",
            de "Nur {name} hat die Rolle „Administration“, daher wurde nichts geändert. Geben Sie diese Rolle zuerst einer weiteren Person.";
        leftovers(name): en "Tokens and backups of {name}", de "Tokens und Sicherungen von {name}";
        leftovers_hint:
            en "Check these when an administrator leaves.",
            de "Prüfen Sie Folgendes, wenn jemand mit Verwaltungsrechten ausscheidet.";
        no_leftovers: en "None.", de "Keine.";
        leftover_tokens_action:
            en "These tokens end with the account. For programs that you still use, take the token over or create a new one.",
            de "Diese Tokens erlöschen mit dem Konto. Für Programme, die Sie weiter nutzen, übernehmen Sie das Token oder legen Sie ein neues an.";
        open_tokens: en "Go to API tokens", de "Zu den API-Tokens";
        downloaded_backups: en "Downloaded backups", de "Heruntergeladene Sicherungen";
        leftover_backups_text:
            en "A backup contains your customers’ data and secret keys that give access to this desk. An encrypted backup (.age) can only be opened with its key.",
            de "Eine Sicherung enthält Kundendaten und geheime Zugangsdaten für diese Verwaltung. Eine verschlüsselte Sicherung (.age) lässt sich nur mit ihrem Schlüssel öffnen.";
        leftover_backups_action:
            en "Ask for the files to be deleted. If they include a recovery file, set up the off-site copy again with a new access key, and delete the old key. Change the mail server password, the Stripe key and the passwords in env.cfg. Then run these commands in the shop’s folder. Staff and customers will need to sign in again afterwards.",
            de "Lassen Sie die Dateien löschen. Ist eine Wiederherstellungsdatei darunter, richten Sie die externe Sicherung mit einem neuen Zugangsschlüssel neu ein und löschen Sie den alten. Ändern Sie das Passwort des Mailservers, den Stripe-Schlüssel und die Passwörter in env.cfg. Führen Sie dann diese Befehle im Ordner des Shops aus. Personal und Kundschaft müssen sich danach neu anmelden.";
        downloads_unavailable:
            en "The list of downloads isn’t available right now. Reload the page in a moment.",
            de "Die Liste der Downloads ist gerade nicht verfügbar. Laden Sie die Seite gleich noch einmal.";
    }
}
