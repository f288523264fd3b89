//! What the name of a column and its words say about a row. All words are in lower case, and have no accents.
//!
//! No list can be complete. So these only propose an answer: an unknown word in a column of statuses becomes a question.

use super::Subject;
use domain::fold::folded;

/// The beginnings of words that can only mean that a row is void, in whatever column they stand.
const VOID: &[&str] =
    &["void", "cancel", "storni", "annul", "anula", "geannul", "makuler", "deleted", "geloscht", "supprim"];
/// The same, except in a sale, where they would be about its customer or its article.
const INACTIVE: &[&str] = &[
    "blocked",
    "gesperrt",
    "bloque",
    "geblokk",
    "bloccat",
    "disabled",
    "deactiv",
    "deaktiv",
    "desactiv",
    "inactiv",
    "inaktiv",
    "expired",
    "abgelaufen",
    "revoked",
    "suspended",
];
/// The beginnings of words that mean so as a status.
const FAILED: &[&str] = &[
    "invalid",
    "ungultig",
    "frozen",
    "locked",
    "lost",
    "stolen",
    "declin",
    "fail",
    "fehl",
    "error",
    "reject",
    "abort",
    "abgebroch",
    "draft",
    "parked",
    "saved",
    "quote",
    "test",
    "training",
];
const REFUNDED: &[&str] =
    &["refunded", "returned", "erstattet", "ruckerstattet", "rembourse", "reembolsado", "rimborsato", "terugbetaald"];
const RETURN: &[&str] = &[
    "refund",
    "return",
    "retour",
    "retoure",
    "retur",
    "erstattung",
    "ruckerstattung",
    "ruckgabe",
    "remboursement",
    "reembolso",
    "devolucion",
    "rimborso",
    "reso",
    "terugbetaling",
];
const SALE: &[&str] = &["sale", "sales", "sold", "verkauf", "vente", "venta", "venda", "vendita", "verkoop", "payment"];
const SPENT: &[&str] = &["redeemed", "used", "spent", "eingelost", "verbraucht"];
const PARTLY: &[&str] = &["partial", "partially", "partly", "teilweise", "partiellement"];
const YES: &[&str] = &["1", "x", "y", "j", "yes", "true", "on", "ja", "wahr", "oui", "vrai", "si"];
const NO: &[&str] = &["0", "n", "no", "false", "off", "nein", "falsch", "non", "faux", "nee", "nej"];
const NEGATIONS: &[&str] =
    &["no", "not", "non", "none", "never", "null", "nicht", "kein", "keine", "nie", "sans", "ohne"];
const VALID: &[&str] = &[
    "ok",
    "active",
    "aktiv",
    "actif",
    "activo",
    "attivo",
    "enabled",
    "valid",
    "gultig",
    "complete",
    "completed",
    "done",
    "success",
    "successful",
    "succeeded",
    "paid",
    "bezahlt",
    "paye",
    "approved",
    "confirmed",
    "normal",
];
const VALID_SALE: &[&str] = &[
    "closed",
    "abgeschlossen",
    "cerrado",
    "cloture",
    "chiuso",
    "settled",
    "captured",
    "authorized",
    "pending",
    "onaccount",
    "finalized",
    "posted",
    "invoiced",
    "fulfilled",
    "purchase",
    "order",
    "line",
    "item",
    "exchange",
    "discount",
    "tip",
];
const VALID_CARD: &[&str] = &["publish", "open", "offen", "issued", "new", "unused", "available", "activated"];
const VALID_PARCEL: &[&str] = &[
    "purchased",
    "printed",
    "created",
    "generated",
    "applied",
    "manifested",
    "ready",
    "processed",
    "accepted",
    "despatched",
    "dispatched",
    "shipped",
    "sent",
    "transit",
    "delivery",
    "delivered",
    "gedruckt",
    "versendet",
    "zugestellt",
];

/// What a value says about its row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Hint {
    Valid,
    /// Also shows that its column tells sales from other rows.
    Sale,
    Void,
    /// It was a sale, and has been refunded since.
    Refunded,
    Return,
}

/// What a column is about, by its name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ColumnKind {
    /// A filled cell says this, as under `Cancelled at`.
    Flag(Hint),
    /// It says yes for a row that counts, as under `Active`.
    Switch,
    Status,
    Type,
    FirstDay,
    LastDay,
    Other,
}

pub(crate) fn words(text: &str) -> Vec<String> {
    folded(text).split(|letter: char| !letter.is_alphabetic()).filter(|word| !word.is_empty()).map(Into::into).collect()
}

fn has(words: &[String], list: &[&str]) -> bool {
    words.iter().any(|word| list.contains(&word.as_str()))
}

fn has_start(words: &[String], starts: &[&str]) -> bool {
    words.iter().any(|word| starts.iter().any(|start| word.starts_with(start)))
}

fn says_void(words: &[String], subject: Subject) -> bool {
    // Stornoway is a town.
    has_start(words, VOID) || has(words, &["storno"]) || subject != Subject::Sales && has_start(words, INACTIVE)
}

/// Reads a yes or a no.
pub(crate) fn truth(cell: &str) -> Option<bool> {
    let cell = folded(cell);
    let cell = cell.strip_suffix(".0").unwrap_or(&cell);
    YES.contains(&cell).then_some(true).or(NO.contains(&cell).then_some(false))
}

pub(crate) fn is_negation(text: &str) -> bool {
    has(&words(text), NEGATIONS)
}

pub(super) fn column_kind(name: &str, subject: Subject) -> ColumnKind {
    let words = words(name);
    let whole = words.concat();
    let contains = |parts: &[&str]| parts.iter().any(|part| whole.contains(part));
    let ends = |endings: &[&str]| endings.iter().any(|ending| whole.ends_with(ending));
    // A till also says whether goods have left, and an address has a state too.
    let is_about_row = !contains(&["fulfil", "tax", "sync"])
        && (subject != Subject::Sales
            || !contains(&["ship", "deliver", "customer", "kunde", "member", "product", "stock"]));
    let is_state =
        ends(&["state"]) && (subject == Subject::Cards || has(&words, &["label", "sale", "order", "transaction"]));
    let is_status = contains(&["statu"]) || is_state || has(&words, &["zustand", "estado", "stato", "etat"]);
    let is_active = subject != Subject::Sales && has(&words, &["active", "isactive", "aktiv", "actif", "enabled"]);
    let by_status = || match () {
        () if is_status && is_about_row => ColumnKind::Status,
        () if is_active || has(&words, &["valid"]) => ColumnKind::Switch,
        () if ends(&["type", "typ", "kind", "belegart", "bonart"]) || has(&words, &["type", "tipo"]) => {
            ColumnKind::Type
        }
        () => ColumnKind::Other,
    };
    let has_period = matches!(subject, Subject::Cards | Subject::TaxRates);
    match () {
        // "Refundable" says nothing about what has happened.
        () if whole.ends_with("able") => ColumnKind::Other,
        () if contains(VOID) || contains(&["storno"]) => ColumnKind::Flag(Hint::Void),
        () if subject != Subject::Sales && (contains(INACTIVE) || contains(&["sperr", "block"])) => {
            ColumnKind::Flag(Hint::Void)
        }
        () if contains(&["refund", "erstatt", "rembours"]) => ColumnKind::Flag(Hint::Refunded),
        // A sale or a parcel is no less real for having an end.
        () if !has_period => by_status(),
        () if contains(&["expir", "ablauf", "verfall", "caduc", "scaden", "validit"]) => ColumnKind::LastDay,
        () if has(&words, &["until", "thru", "through", "end", "ends", "bis", "fin"]) => ColumnKind::LastDay,
        () if contains(&["validto", "validtill", "effectiveto", "enddate", "dateto", "useby"]) => ColumnKind::LastDay,
        () if contains(&["validfrom", "effective", "startdate", "gultigab"]) => ColumnKind::FirstDay,
        () => by_status(),
    }
}

/// Reads a word in a column of statuses or types.
pub(super) fn status_hint(cell: &str, subject: Subject) -> Option<Hint> {
    let words = words(cell);
    let is_valid = match subject {
        Subject::Sales => has(&words, VALID_SALE),
        Subject::Cards => has(&words, VALID_CARD) || has(&words, PARTLY),
        Subject::Parcels => has(&words, VALID_PARCEL),
        Subject::TaxRates => false,
    };
    let hint = match () {
        () if says_void(&words, subject) || has_start(&words, FAILED) => Hint::Void,
        () if subject == Subject::Cards && has(&words, SPENT) && !has(&words, PARTLY) => Hint::Void,
        () if has(&words, REFUNDED) => Hint::Refunded,
        () if has(&words, RETURN) => Hint::Return,
        () if has(&words, SALE) => Hint::Sale,
        () if is_valid || has(&words, VALID) => Hint::Valid,
        () => return None,
    };
    match hint {
        Hint::Valid | Hint::Sale => (!has(&words, NEGATIONS)).then_some(hint),
        Hint::Void | Hint::Refunded | Hint::Return if has(&words, NEGATIONS) => Some(Hint::Valid),
        // The file doesn't say which lines are meant.
        Hint::Void | Hint::Refunded | Hint::Return => (!has(&words, PARTLY)).then_some(hint),
    }
}

/// Reads a word in a column whose name says nothing. It has to stand alone, because "The Void" is a title.
pub(super) fn stray_hint(cell: &str, subject: Subject) -> Option<Hint> {
    let mut words = words(cell);
    words.retain(|word| word != "label");
    match () {
        () if words.len() != 1 => None,
        () if says_void(&words, subject) => Some(Hint::Void),
        () if has(&words, REFUNDED) => Some(Hint::Refunded),
        () => has(&words, RETURN).then_some(Hint::Return),
    }
}
