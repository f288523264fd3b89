//! The German error texts: what happened, and what the customer can do now.

use crate::say::{Failures, Wrong};

/// The texts of error pages.
pub(super) const FAILURES: Failures = Failures {
    incomplete: (
        "Das hat nicht geklappt",
        "In der Anfrage fehlte etwas. Meist hilft es, zurückzugehen und es noch einmal zu versuchen.",
    ),
    not_of_list: (
        "Bitte beginnen Sie auf der Liste",
        "Zu Ihrer Sicherheit lässt sich eine Liste nur auf einer Seite dieses Ladens ändern, die Sie geöffnet haben.",
    ),
    not_of_page: (
        "Bitte beginnen Sie auf einer Seite des Ladens",
        "Zu Ihrer Sicherheit funktioniert ein Formular nur auf einer Seite dieses Ladens, die Sie geöffnet haben.",
    ),
    no_carts: (
        "Nicht in diesem Laden",
        "Dieser Laden hat keine Warenkörbe, keine Listen und keine Konten. Kaufen Sie ein Buch nach dem anderen, mit „Jetzt kaufen“ auf seiner Seite.",
    ),
    no_order: (
        "Bestellung nicht gefunden",
        "Prüfen Sie, ob Sie den ganzen Link kopiert haben. Er ist lang, weil er geheim ist.",
    ),
    no_list: (
        "Liste nicht gefunden",
        "Prüfen Sie, ob Sie den ganzen Link kopiert haben. Er ist lang, weil er geheim ist.",
    ),
    not_here: (
        "Seite nicht gefunden",
        "Vielleicht ist die Seite umgezogen, oder im Link ist ein Tippfehler. Das Suchfeld oben findet jedes Buch, das wir haben.",
    ),
    not_like_that: ("Das geht hier nicht", "Diese Adresse nimmt solche Anfragen nicht an."),
    gone: ("Nicht mehr da", "Diese Seite wurde mit Absicht entfernt."),
    too_large: ("Zu viel auf einmal", "Sie haben mehr gesendet, als dieser Laden annimmt."),
    other_form: ("Falsches Format", "Diese Seite kann nicht lesen, was gesendet wurde."),
    wrong: ("Etwas stimmt nicht", "Einer der Werte ist ungültig."),
    slower: ("Etwas langsamer, bitte", "Zu viele Versuche in kurzer Zeit. Es ist nichts geschehen."),
    no_catalog: (
        "Die Bücher sind gerade nicht verfügbar",
        "Unser Katalog antwortet gerade nicht. Meist ist er in Sekunden wieder da: Laden Sie diese Seite neu.",
    ),
    no_search: (
        "Die Suche wird eingerichtet",
        "Das dauert höchstens ein paar Minuten: Laden Sie diese Seite neu. Bis dahin finden Sie jedes Buch über die Themen.",
    ),
    orders_out_of_reach: (
        "Bestellungen sind gerade nicht verfügbar",
        "Die Bestellannahmen antworten gerade nicht. Ihre Bestellungen sind sicher; versuchen Sie es gleich noch einmal.",
    ),
    list_unsure: (
        "Es kam keine rechtzeitige Antwort",
        "Vielleicht wurde Ihre Änderung gespeichert: Sehen Sie auf der Liste nach, bevor Sie es noch einmal versuchen.",
    ),
    lists_out_of_reach: (
        "Listen sind gerade nicht verfügbar",
        "Es wurde nichts geändert. Was auf Ihrem Gerät ist, ist sicher; laden Sie diese Seite gleich noch einmal.",
    ),
    copy_out_of_reach: (
        "Dieses Exemplar ist gerade nicht verfügbar",
        "Der Katalog mit dem letzten Exemplar antwortet gerade nicht. Es wurde nichts gekauft; meist ist er in Sekunden wieder da.",
    ),
    copy_stranded: (
        "Zurzeit nicht zu kaufen",
        "Der Laden muss erst seinen Bestand in Ordnung bringen, bevor er die übrigen Exemplare dieses Buches verkaufen kann, und das kann dauern. Es wurde nichts gekauft.",
    ),
    carts_out_of_reach: (
        "Warenkörbe sind gerade nicht verfügbar",
        "Ihr Warenkorb ist sicher, und nichts wurde geändert. Sie können sich weiter umsehen und ohne Warenkorb kaufen: mit „Jetzt kaufen“ auf der Seite eines Buches.",
    ),
    cart_unsure: (
        "Es kam keine rechtzeitige Antwort",
        "Vielleicht wurde Ihre Änderung gespeichert. Sehen Sie in Ihren Warenkorb, bevor Sie es noch einmal versuchen.",
    ),
    checkout_unsure: (
        "Das wissen wir noch nicht",
        "Vielleicht wurde Ihre Bestellung aufgegeben, aber wir können das gerade nicht prüfen. Verloren ist nichts: Versuchen Sie es noch einmal, dann sehen Sie diese Bestellung, oder sie wird jetzt aufgegeben.",
    ),
    accounts_out_of_reach: (
        "Konten sind gerade nicht verfügbar",
        "Es ist nichts geschehen. Sie können weiterhin ohne Konto kaufen.",
    ),
    order_unsure: (
        "Es kam keine rechtzeitige Antwort",
        "Vielleicht ist Ihre Bestellung durchgegangen. Drücken Sie den Knopf, um es zu erfahren.",
    ),
    not_bought: (
        "Die Kasse macht Pause",
        "Umsehen können Sie sich weiter, und nichts, was Sie gewählt haben, ist verloren. Es wurde nichts gekauft.",
    ),
    paused: (
        "Die Kasse macht Pause",
        "Umsehen können Sie sich weiter, und nichts, was Sie gewählt haben, ist verloren.",
    ),
    broken: (
        "Hier ist etwas kaputtgegangen",
        "Das war unser Fehler, nicht Ihrer. Er ist vermerkt; vielleicht hilft es, es noch einmal zu versuchen.",
    ),
    lists_work: ["Ihre ", "Listen", " funktionieren weiterhin."],
    buys_once: "Sie können es gefahrlos noch einmal versuchen: Es wird nicht doppelt gekauft.",
    nothing_changed: "Noch wurde nichts geändert.",
    back: "Zurück zur vorigen Seite",
    back_to_list: "Zurück zur Liste",
    back_to_lists: "Zurück zu den Listen",
    report: ["Wenn Sie das melden, nennen Sie ", "."],
};

/// The reasons why a field of a form or a part of an address is invalid.
pub(super) const WRONG: Wrong = Wrong {
    token: "Dieses Formular gehört zu einer anderen Sitzung, darum wurde nichts gekauft und nichts geändert. Vielleicht sind Cookies abgeschaltet, oder die Seite ist alt: Öffnen Sie sie neu und versuchen Sie es dort.",
    read_only: "Mit diesem Link können Sie die Liste lesen, aber nicht ändern.",
    topic: "Zu diesem Thema haben wir keine Bücher.",
    book: "Ein Buch mit dieser Nummer gibt es nicht.",
    copies: "Geben Sie die Zahl der Exemplare ein: eine ganze Zahl von 1 bis 100.",
    key: "Im Formular fehlt etwas: Öffnen Sie seine Seite neu und drücken Sie dort den Knopf.",
    form: "Das Formular ist nicht vollständig: Öffnen Sie seine Seite neu und versuchen Sie es dort.",
    query: "Das ist eine sehr lange Suche: Versuchen Sie es mit ein paar Worten daraus.",
    cursor: "Dieser Link ist ungültig: Beginnen Sie auf der ersten Seite.",
    price: "Ein Preis ist eine Zahl wie 12.50, und der höchste liegt nicht unter dem niedrigsten.",
    basket: "Mit diesem Formular wurde schon etwas anderes bestellt: Öffnen Sie seine Seite neu.",
    line: "Geben Sie den Titel oder die Nummer eines Buches ein, oder ein paar Worte: höchstens 120 Zeichen.",
    name: "Ein Name hat höchstens 80 Zeichen.",
    by: "Ihr Name hat hier höchstens 40 Zeichen.",
    note: "Eine Notiz hat höchstens 300 Zeichen.",
    kind: "Eine Liste ist eine Wunschliste, eine Leseliste oder eine Geschenkliste.",
    not_there: "Das steht nicht mehr auf der Liste.",
    full: "Die Liste ist voll: Entfernen Sie erst etwas.",
    link: "Das ist kein Link zu einer Liste dieses Ladens: Prüfen Sie, ob Sie ihn ganz kopiert haben.",
};
