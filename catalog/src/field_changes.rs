//! Describes changed fields, for the history and for the check of an import.

use domain::change::FieldChange;
use domain::{BookField, ItemState};
use stock::Fields;

/// Pairs each field of `now` with its former value, in the order of their names.
pub(crate) fn field_changes(was: &Fields, now: &Fields) -> Vec<FieldChange> {
    let change = |field| {
        Some(FieldChange { field, now: short_text(now, field)?, was: short_text(was, field).unwrap_or_default() })
    };
    let mut changes: Vec<_> = ItemState::FIELDS.iter().copied().filter_map(change).collect();
    changes.sort_by_key(|change| change.field.name());
    changes
}

fn short_text(fields: &Fields, field: BookField) -> Option<String> {
    let text = fields.text(field)?;
    Some(if field == BookField::Description { text.chars().take(200).collect() } else { text.into_owned() })
}
