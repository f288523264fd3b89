//! The notes in the record of changes.

use super::{Wording, wording};
use crate::Language;
use domain::note::{ImportName, ImportTotals, Note};

wording! {
    Note {
        Setting(name, was, now): de "Einstellung {name} geändert.";
        AdministratorAdded(name): de "Konto für {name} angelegt (Verwaltung).";
        SellerAdded(name): de "Konto für {name} angelegt (Verkauf).";
        MadeAdministrator(name): de "Rolle von {name} geändert: Verwaltung.";
        MadeSeller(name): de "Rolle von {name} geändert: Verkauf.";
        PasswordChanged(name): de "Neues Passwort für {name} gesetzt.";
        AccountRemoved(name): de "Konto von {name} entfernt.";
        ReaderTokenCreated(name): de "API-Token {name} erstellt, das Bestellungen liest.";
        SellerTokenCreated(name): de "API-Token {name} erstellt, das verkauft.";
        AccountantTokenCreated(name): de "API-Token {name} erstellt, das verkauft und Rechnungen korrigiert.";
    TokenRevoked(name): de "API-Token {name} widerrufen.";
        MemberExported: de "Personenbezogene Daten eines Kundenkontos heruntergeladen.";
        MemberDeleted: de "Ein Kundenkonto gelöscht.";
        CustomerExported(order): de "Personenbezogene Daten der Bestellung {order} heruntergeladen.";
    CustomerErased(order): de "Kundendaten der Bestellung {order} gelöscht.";
        ErasedByCustomer(order): de "Die Kundschaft hat ihre Daten zur Bestellung {order} gelöscht.";
        BackupDownloaded(name): de "Sicherung {name} heruntergeladen.";
        PageChanged(title): de "Seite „{title}“ geändert.";
        PagePublished(title): de "Seite „{title}“ veröffentlicht.";
        PageUnpublished(title): de "Seite „{title}“ wieder zum Entwurf gemacht.";
        PageDeleted(title): de "Seite „{title}“ gelöscht.";
        PageRestored(title): de "Seite „{title}“ zurückgeholt.";
        ClockConfirmed: de "Datum nach einem Sprung der Uhr bestätigt.";
        RestoreDismissed: de "Hinweis zur Wiederherstellung ausgeblendet.";
        Restored(number):
            de "Die Daten wurden aus einer Sicherung wiederhergestellt. Die Bestellnummern gehen nach {number} weiter.";
        SamplesArchived(n): de "Beispielbücher archiviert: {n}.";
        SamplesBroughtBack(n): de "Beispielbücher zurückgeholt: {n}.";
        Shortage(counted, ordered, missing):
            de "{counted} gezählt, {ordered} bestellt. Für Bestellungen fehlen: {missing}.";
        CartAdded(epoch, name):
            en "The server {name} was added for carts and lists.",
            de "Der Server {name} kam für Warenkörbe und Listen hinzu.";
        CartGivenUp(epoch, name): en "The server {name} is given up.", de "Der Server {name} wurde aufgegeben.";
        CartLeaving(epoch, name):
            en "The server {name} hands its carts and lists to the others.",
            de "Der Server {name} gibt seine Warenkörbe und Listen an die anderen ab.";
        ImportBegan(name, n): de "{name} begonnen. Bücher: {n}.";
        ImportUndone(name, n): de "{name} zurückgenommen. Bücher mit ihren früheren Werten: {n}.";
        ImportEnded(name, result): de "{name}: {result}";
        ImportCancelled(name, result): de "{name} abgebrochen: {result}";
        ImportStopped(name, result): de "{name} vorzeitig beendet: {result}";
        FormEntered: de "Ein Buch wurde im Formular erfasst.";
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
            de "{added} neu, {changed} geändert, {counted} neu gezählt, {bad} fehlerhafte Zeilen ausgelassen.";
        PartlyCounted(added, changed, counted, failed, bad):
            de "{added} neu, {changed} geändert, {counted} neu gezählt, {failed} nicht zählbar, {bad} fehlerhafte Zeilen ausgelassen.";
    }
}
