//! The texts of the links to the shop's legal pages.

use crate::macros::texts;

texts! {
    legal: LegalTexts {
        imprint: en "Legal notice", de "Impressum";
        terms: en "Terms of sale", de "AGB";
        privacy: en "Privacy", de "Datenschutz";
        shipping: en "Delivery and payment", de "Lieferung und Zahlung";
        withdrawal: en "Returns policy", de "Rückgabebedingungen";
        eu_withdrawal: en "Right of withdrawal", de "Widerrufsrecht";
    }
}
