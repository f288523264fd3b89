//! The history of changes, as the journals have it, and notes for changes that no other entry describes.

use super::AppState;
use crate::field_changes::field_changes;
use crate::store::{NamedChanges, WantedEntry};
use actix_web::web::Data;
use domain::change::{Change, Changed};
use domain::note::Note;
use domain::{Cause, ItemId, OrderId, OrderNumber, Problem, ProblemKind};
use journal::ActorId;
use serve::{CallResult, Refusal};
use std::collections::BTreeMap;
use stock::command::{Command, Reply};
use stock::{Fields, Op, Text};
use wire::calls::ReadWriters;
use wire::change::{ChangeQuery, NoteRequest};

/// Maximum changes in one answer.
const MAX_CHANGES: u32 = 500;

/// Lists changes, the latest first, as far as this replica has read the journals.
pub(super) async fn read(app: Data<AppState>, query: ChangeQuery) -> CallResult<ChangeQuery> {
    let query = ChangeQuery { limit: query.limit.min(MAX_CHANGES), ..query };
    let NamedChanges { entries, titles, numbers, replicas } = app.store.changes(query).await?;
    let names = Names { titles, numbers, replicas };
    Ok(entries.into_iter().map(|entry| describe_entry(entry, &names)).collect())
}

pub(super) async fn writers(app: Data<AppState>, ReadWriters(items): ReadWriters) -> CallResult<ReadWriters> {
    Ok(app.store.writers(items).await?)
}

/// Readable names for the ids in changes.
struct Names {
    titles: BTreeMap<ItemId, String>,
    numbers: BTreeMap<OrderId, OrderNumber>,
    replicas: BTreeMap<ActorId, String>,
}

fn describe_entry(entry: WantedEntry, Names { titles, numbers, replicas }: &Names) -> Change {
    let WantedEntry { place, item, op } = entry;
    let named = |actor: ActorId| replicas.get(&actor).cloned().unwrap_or_else(|| actor.to_string());
    // Every entry in the index of changes has a cause.
    let provenance = op.provenance().cloned();
    let (before, cause) = provenance
        .map_or((None, None), |provenance| (Some((provenance.units, provenance.fields)), Some(provenance.cause)));
    let (units, fields) = before.unwrap_or_default();
    let was = units.unwrap_or(0);
    let note = match &op {
        Op::Note { note, text, .. } => note.clone().or_else(|| Note::from_stored_text(text.as_str())),
        _ => None,
    };
    let what = match op {
        Op::Mint { n, .. } => Changed::Units { was, now: was.saturating_add(n) },
        Op::Burn { n, .. } => Changed::Units { was, now: was.saturating_sub(n) },
        Op::Set { fields: now, .. } => describe_set(fields.as_ref(), &now),
        Op::Advance { order, to, .. } => Changed::Order { number: numbers.get(&order).copied(), to },
        Op::Retire { actor, end, .. } => Changed::Retired { replica: named(actor), end: end.seq },
        Op::Note { text, .. } => Changed::Note(text.into()),
        Op::Open { .. }
        | Op::Give { .. }
        | Op::HandOver(_)
        | Op::After { .. }
        | Op::Sell(_)
        | Op::Void { .. }
        | Op::CancelLine { .. }
        | Op::Fill { .. }
        | Op::Release { .. }
        | Op::Shortage { .. }
        | Op::Skip { .. }
        | Op::Check(_)
        | Op::Balance(_)
        | Op::Inherit { .. } => Changed::Note("An entry of another kind.".into()),
    };
    let title = item.and_then(|item| titles.get(&item).cloned()).unwrap_or_default();
    let cause = cause.unwrap_or(Cause { by: domain::OperatorName::default(), way: domain::ChangeKind::Other });
    Change { place, replica: named(place.actor), cause, item, title, what, note }
}

/// Describes a `Set` entry. `was` are the old values; `None` for a new book.
fn describe_set(was: Option<&Fields>, now: &Fields) -> Changed {
    let Some(was) = was else { return Changed::Added { title: now.title.clone().unwrap_or_default() } };
    if let (Some(was), Some(now)) = (was.cost, now.cost.filter(|cost| *now == price_alone(*cost))) {
        return Changed::Price { was, now };
    }
    Changed::Fields(field_changes(was, now))
}

fn price_alone(cost: domain::Money) -> Fields {
    Fields { cost: Some(cost), ..Fields::default() }
}

/// Writes a note into this replica's journal.
pub(super) async fn note(app: Data<AppState>, note: NoteRequest) -> CallResult<NoteRequest> {
    let NoteRequest { cause, item, text, note } = note;
    let text = Text::try_from(text).map_err(|error| Problem::invalid("text", error.to_string()))?;
    let noted = app.peers.replica.execute(Command::Note { item, text, note }.caused(cause)).await.map(Reply::adjusted);
    noted?.map_err(|error| Refusal(not_noted(&error)))?;
    Ok(())
}

fn not_noted(error: &stock::AdjustError) -> Problem {
    Problem::definite(ProblemKind::NoteRejected, error.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;
    use domain::Money;
    use std::assert_matches;

    fn priced(cents: u64) -> Fields {
        price_alone(Money::from_cents(cents).expect("small"))
    }

    #[test]
    fn a_price_change_is_shown_as_such_and_other_changes_by_field_names() {
        let (was, now) = (priced(1000), priced(1250));
        let changes = describe_set(Some(&was), &now);
        assert_matches!(changes, Changed::Price { was, now } if (was.cents(), now.cents()) == (1000, 1250),
            "{changes:?}");
        let now = Fields { description: Some("x".repeat(4000)), ..now };
        let Changed::Fields(fields) = describe_set(Some(&was), &now) else { panic!("fields") };
        let changes: Vec<_> = fields.iter().map(|one| (one.field.name(), one.was.as_str(), one.now.len())).collect();
        assert_eq!(changes, [("description", "", 200), ("price", "10.00", 5)]);
        let new = Fields { title: Some("Emma".into()), ..now };
        assert_eq!(describe_set(None, &new), Changed::Added { title: "Emma".into() });
    }
}
