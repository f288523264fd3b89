//! The notes in the record of changes.

use super::{Wording, wording};
use crate::Language;
use domain::note::{ImportName, ImportTotals, Note};

wording! {
    Note {
        Setting(name, was, now): de "Einstellung {name} geändert.";
        AdministratorAdded(name): de "Konto für {name} angelegt (Administration).";
        SellerAdded(name): de "Konto für {name} angelegt (Verkauf).";
        MadeAdministrator(name): de "Rolle von {name} geändert: Administration.";
        MadeSeller(name): de "Rolle von {name} geändert: Verkauf.";
        PasswordChanged(name): de "Neues Passwort für {name} gesetzt.";
        AccountRemoved(name): de "Konto von {name} entfernt.";
        ReaderTokenCreated(name):
            en "Created the API token {name} (Read orders).",
            de "API-Token {name} angelegt (Bestellungen lesen).";
        SellerTokenCreated(name):
            en "Created the API token {name} (Seller).",
            de "API-Token {name} angelegt (Verkauf).";
        ManagerTokenCreated(name):
            en "Created the API token {name} (Manager).",
            de "API-Token {name} angelegt (Verwaltung).";
        AccountantTokenCreated(name):
            en "Created the API token {name} (Seller with corrections).",
            de "API-Token {name} angelegt (Verkauf mit Korrekturen).";
    TokenRevoked(name): de "API-Token {name} widerrufen.";
    TokenTakenOver(name): de "API-Token {name} übernommen.";
        MemberExported:
            en "Downloaded the personal data for a customer account.",
            de "Personenbezogene Daten eines Kundenkontos heruntergeladen.";
        MemberDeleted: en "Deleted a customer account.", de "Ein Kundenkonto gelöscht.";
        CustomerExported(order):
            en "Downloaded the personal data for order {order}.",
            de "Personenbezogene Daten der Bestellung {order} heruntergeladen.";
        CustomerErased(order):
            en "Erased the customer’s details from order {order}.",
            de "Kundendaten der Bestellung {order} gelöscht.";
        ErasedByCustomer(order):
            en "The customer erased their details from order {order}.",
            de "Kundendaten der Bestellung {order} von der Kundin oder dem Kunden selbst gelöscht.";
        BackupDownloaded(name): de "Sicherung {name} heruntergeladen.";
        PageChanged(title): en "Edited the page “{title}”.", de "Seite „{title}“ geändert.";
        PagePublished(title): en "Published the page “{title}”.", de "Seite „{title}“ veröffentlicht.";
        PageUnpublished(title): en "Unpublished the page “{title}”.", de "Seite „{title}“ auf Entwurf zurückgesetzt.";
        PageDeleted(title): en "Deleted the page “{title}”.", de "Seite „{title}“ gelöscht.";
        PageRestored(title): en "Restored the page “{title}”.", de "Seite „{title}“ wiederhergestellt.";
        CodeSaved(code): en "Saved the discount code {code}.", de "Rabattcode {code} gespeichert.";
        CardIssued(ending, amount):
            en "Issued the gift card ending in {ending} for {amount}.",
            de "Gutschein mit der Endung {ending} über {amount} ausgestellt.";
        CardReplaced(old, new):
            en "Moved the balance of the gift card ending in {old} to the new card ending in {new}.",
            de "Guthaben des Gutscheins mit der Endung {old} auf den neuen mit der Endung {new} übertragen.";
        CardShown(ending):
            en "Showed the code of the gift card ending in {ending}.",
            de "Code des Gutscheins mit der Endung {ending} angezeigt.";
        CardRevoked(ending): en "Cancelled the gift card ending in {ending}.", de "Gutschein mit der Endung {ending} storniert.";
        CardsImported(count): en "Gift cards imported: {count}.", de "Importierte Gutscheine: {count}.";
        CodeDeleted(code): en "Deleted the discount code {code}.", de "Rabattcode {code} gelöscht.";
        BulkSaleSaved(books, percent): de "Angebot mit {percent} % Rabatt gespeichert für: {books}.";
        BulkSaleEnded(books): de "Angebote beendet für: {books}.";
        BulkSaleUndone(books): de "Änderung der Angebote rückgängig gemacht für: {books}.";
        SubscribersDownloaded(count): de "Verteiler heruntergeladen. Adressen: {count}.";
        SubscriberRemoved: de "Eine Adresse aus dem Verteiler entfernt.";
        SubscriberRestored: de "Eine entfernte Adresse wieder in den Verteiler aufgenommen.";
        SquareLinked(location): de "Token für den Square-Standort {location} gespeichert.";
        SquareUnlinked: de "Verbindung zu Square ausgeschaltet.";
        DiscountGiven(order): en "Gave a discount on order {order}.", de "Rabatt auf die Bestellung {order} gewährt.";
        ClockConfirmed:
            en "Confirmed the date after the server’s clock jumped.",
            de "Datum nach einem Zeitsprung der Serveruhr bestätigt.";
        RestoreDismissed: de "Hinweis zur Wiederherstellung ausgeblendet.";
        Restored(number):
            de "Die Daten wurden aus einer Sicherung wiederhergestellt. Die Bestellnummern gehen nach {number} weiter.";
        SamplesArchived(n): de "Beispielbücher archiviert: {n}.";
        SamplesBroughtBack(n): en "Sample books unarchived: {n}.", de "Beispielbücher wieder aufgenommen: {n}.";
        Shortage(counted, ordered, missing):
            en "{counted} counted, {ordered} ordered by customers: {missing} short.",
            de "{counted} gezählt, {ordered} bestellt. Fehlmenge für Bestellungen: {missing}.";
        CartAdded(epoch, name):
            en "The server {name} was added for baskets and lists.",
            de "Der Server {name} wurde für Warenkörbe und Listen hinzugefügt.";
        CartGivenUp(epoch, name):
            en "The server {name} was removed without its data.",
            de "Der Server {name} wurde ohne Datenübergabe entfernt.";
        CartLeaving(epoch, name):
            en "The server {name} is handing its baskets and lists over to the other servers.",
            de "Der Server {name} gibt seine Warenkörbe und Listen an die anderen ab.";
        ImportBegan(name, n): en "{name} started. Books: {n}.", de "{name} begonnen. Bücher: {n}.";
        ImportUndone(name, n):
            en "{name} was undone. Books restored to their previous values: {n}.",
            de "{name} zurückgenommen. Auf die früheren Werte zurückgesetzte Bücher: {n}.";
        ImportEnded(name, result): en "{name}: {result}", de "{name}: {result}";
        ImportCancelled(name, result): en "{name} was cancelled: {result}", de "{name} abgebrochen: {result}";
        ImportStopped(name, result): en "{name} stopped early: {result}", de "{name} vorzeitig beendet: {result}";
        FormEntered: en "A book was added by hand.", de "Ein Buch wurde von Hand angelegt.";
        FormSaved: de "Das Formular wurde gespeichert.";
    }
}

wording! {
    ImportName {
        File(file): de "Import von {file}";
        Nameless: de "Import";
    }
}

wording! {
    ImportTotals {
        Complete(added, changed, counted, bad):
            en "{added} added, {changed} changed, {counted} recounted, {bad} skipped because of errors.",
            de "{added} neu, {changed} geändert, {counted} neu gezählt, {bad} fehlerhafte Zeilen ausgelassen.";
        PartlyCounted(added, changed, counted, failed, bad):
            en "{added} added, {changed} changed, {counted} recounted, {failed} couldn’t be counted, {bad} skipped because of errors.",
            de "{added} neu, {changed} geändert, {counted} neu gezählt, {failed} nicht zählbar, {bad} fehlerhafte Zeilen ausgelassen.";
    }
}
