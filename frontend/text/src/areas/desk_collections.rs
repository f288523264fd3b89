//! The texts of the desk about orders that nobody collects.

use crate::macros::texts;

texts! {
    desk_collections: DeskCollectionTexts {
        to_reshelve: en "To put back on the shelf", de "Zurück ins Regal";
        lapsed: en "Cancelled: not collected in time", de "Storniert: nicht rechtzeitig abgeholt";
        lapses:
            en "After that day, the order is cancelled by itself.",
            de "Nach diesem Tag wird die Bestellung von selbst storniert.";
        keep: en "Keep until the customer comes", de "Bis zur Abholung zurücklegen";
        keep_hint:
            en "No reminder follows, and the order does not lapse. You can still cancel it.",
            de "Es folgt keine Erinnerung, und die Bestellung verfällt nicht. Stornieren können Sie sie weiterhin.";
        kept: en "Kept until the customer comes.", de "Bis zur Abholung zurückgelegt.";
        reshelve_hint:
            en "Nobody collected this order. Its copies are for sale again: unpack them, and put them back on the shelf.",
            de "Niemand hat diese Bestellung abgeholt. Die Exemplare sind wieder zu verkaufen: Packen Sie sie aus, und stellen Sie sie zurück ins Regal.";
        reshelve: en "The books are back on the shelf", de "Die Bücher stehen wieder im Regal";
        reshelved: en "Put back on the shelf.", de "Zurück ins Regal gestellt.";
    }
}
