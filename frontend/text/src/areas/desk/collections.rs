//! The texts of the desk about orders that nobody collects.

use crate::macros::texts;

texts! {
    desk_collections: DeskCollectionTexts {
        to_reshelve: en "To put back on the shelf", de "Zurück ins Regal";
        lapsed: en "Cancelled: not collected in time", de "Storniert: nicht rechtzeitig abgeholt";
        lapses:
            en "After that, the order will be cancelled automatically.",
            de "Danach wird die Bestellung automatisch storniert.";
        keep: en "Keep until collected", de "Bis zur Abholung zurücklegen";
        keep_hint:
            en "The customer won’t get a reminder, and the order won’t be cancelled automatically. You can still cancel it yourself.",
            de "Es wird keine Erinnerung versandt, und die Bestellung wird nicht automatisch storniert. Sie können sie weiterhin selbst stornieren.";
        kept: en "The books will be kept until they’re collected.", de "Bis zur Abholung zurückgelegt.";
        reshelve_hint:
            en "This order wasn’t collected, and its copies are back on sale. Unpack them and put them back on the shelf.",
            de "Diese Bestellung wurde nicht abgeholt, die Exemplare sind wieder im Verkauf. Packen Sie sie aus und stellen Sie sie zurück ins Regal.";
        reshelve: en "The books are back on the shelf", de "Die Bücher stehen wieder im Regal";
        reshelved: en "Put back on the shelf.", de "Zurück ins Regal gestellt.";
    }
}
