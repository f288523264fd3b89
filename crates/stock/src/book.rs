//! One book in a batch: its shown state, and which actors own its units.

use crate::command::Holder;
use crate::{Account, Accounts, Fields};
use domain::{ItemId, ItemState, Part, Register, Stamp};
use journal::ActorId;
use std::collections::{BTreeMap, BTreeSet};

/// Maximum characters of a long text in the record of a change. The entry that wrote it has the whole text.
const MAX_RECORDED_CHARS: usize = 200;

/// A book, as computed from all journal entries that were read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Book {
    /// The state that is sent to other replicas. Its parts are computed from the accounts.
    pub state: ItemState,
    /// The account of each actor.
    pub accounts: Accounts,
    /// The total of units that the first actor has given to the second.
    pub gives: BTreeMap<(ActorId, ActorId), u64>,
    /// The accounts that changed since the book was loaded.
    pub changed_accounts: BTreeSet<ActorId>,
    /// The transfer totals that changed since the book was loaded.
    pub changed_gives: BTreeSet<(ActorId, ActorId)>,
    /// The actors whose entries changed the shown state since the book was loaded.
    pub changed_by: BTreeSet<ActorId>,
    /// Whether anything but the stock changed since then, or the book was not loaded.
    pub changed_fields: bool,
    /// Whether no row of this book was loaded.
    pub is_new: bool,
}

impl Book {
    /// A book without any data.
    pub fn absent(id: ItemId) -> Self {
        let state = ItemState::unknown(id);
        Self { changed_fields: true, is_new: true, ..Self::loaded(state, Accounts::new(), BTreeMap::new()) }
    }

    /// A book from its stored row.
    pub fn loaded(state: ItemState, accounts: Accounts, gives: BTreeMap<(ActorId, ActorId), u64>) -> Self {
        Self {
            state,
            accounts,
            gives,
            changed_accounts: BTreeSet::new(),
            changed_gives: BTreeSet::new(),
            changed_by: BTreeSet::new(),
            changed_fields: false,
            is_new: false,
        }
    }

    /// Whether the book has a title. Its units may arrive here before the title does.
    pub fn exists(&self) -> bool {
        !self.state.title.is_unset()
    }

    /// Whether the book exists and is not archived.
    pub fn is_offered(&self) -> bool {
        self.exists() && !self.state.is_archived()
    }

    /// The number of units that `actor` may sell, as far as known here.
    pub fn units_of(&self, actor: ActorId) -> u64 {
        self.accounts.get(&actor).map_or(0, Account::units)
    }

    /// The number of units in the whole shop, as far as known here.
    pub fn total(&self) -> u64 {
        self.state.count()
    }

    /// The total of units that `from` has given to `to`.
    pub fn given(&self, from: ActorId, to: ActorId) -> u64 {
        self.gives.get(&(from, to)).copied().unwrap_or(0)
    }

    /// The other actors that hold units, as far as known here; the one with most units first.
    pub fn holders(&self, me: Option<ActorId>) -> Vec<Holder> {
        let others = self.accounts.iter().filter(|(actor, account)| Some(**actor) != me && account.units() > 0);
        let mut holders: Vec<_> = others
            .map(|(actor, account)| Holder {
                actor: *actor,
                units: account.units(),
                given: me.map_or(0, |me| self.given(*actor, me)),
            })
            .collect();
        holders.sort_by_key(|holder| std::cmp::Reverse(holder.units));
        holders
    }

    /// Changes the account of `actor` by its entry `seq`, and the shown state with it.
    pub(crate) fn post(&mut self, actor: ActorId, seq: u64, change: impl FnOnce(&mut Account)) {
        let account = self.accounts.entry(actor).or_default();
        change(account);
        account.seq = seq;
        self.state.parts.insert(actor, Part { seq, net: account.net() });
        self.changed_accounts.insert(actor);
        self.changed_by.insert(actor);
    }

    /// Records that `from` has given `cum` units to `to` in total.
    pub(crate) fn give(&mut self, from: ActorId, to: ActorId, cum: u64) {
        let before = self.given(from, to);
        if from == to || cum <= before {
            return;
        }
        self.gives.insert((from, to), cum);
        self.changed_gives.insert((from, to));
        let giver = self.accounts.entry(from).or_default();
        giver.gave = giver.gave.saturating_add(cum - before);
        let taker = self.accounts.entry(to).or_default();
        taker.got = taker.got.saturating_add(cum - before);
        self.changed_accounts.extend([from, to]);
    }

    /// Applies the fields of a `Set` that `actor` wrote at `hlc`. A field with a later stamp stays.
    pub(crate) fn set(&mut self, actor: ActorId, seq: u64, hlc: u64, fields: Fields) {
        fn join<T>(register: &mut Register<T>, value: Option<T>, stamp: Stamp) {
            if let Some(value) = value {
                register.join(Register { value, stamp });
            }
        }
        self.changed_fields = true;
        let stamp = Stamp(hlc, actor);
        join(&mut self.state.title, fields.title, stamp);
        join(&mut self.state.subtitle, fields.subtitle, stamp);
        join(&mut self.state.series, fields.series, stamp);
        join(&mut self.state.volume, fields.volume, stamp);
        join(&mut self.state.authors, fields.authors, stamp);
        join(&mut self.state.year, fields.year.map(Some).or(fields.clears_year.then_some(None)), stamp);
        join(&mut self.state.language, fields.language, stamp);
        join(&mut self.state.topic, fields.topic, stamp);
        join(&mut self.state.cost, fields.cost, stamp);
        join(&mut self.state.isbn, fields.isbn.map(Some).or(fields.clears_isbn.then_some(None)), stamp);
        join(&mut self.state.publisher, fields.publisher, stamp);
        join(&mut self.state.published, fields.published.map(Some).or(fields.clears_published.then_some(None)), stamp);
        join(&mut self.state.format, fields.format.map(Some).or(fields.clears_format.then_some(None)), stamp);
        join(&mut self.state.description, fields.description, stamp);
        join(&mut self.state.cover, fields.cover, stamp);
        join(&mut self.state.sku, fields.sku, stamp);
        join(&mut self.state.tax_class, fields.tax_class, stamp);
        join(&mut self.state.shelf, fields.shelf, stamp);
        join(&mut self.state.archived, fields.archived, stamp);
        join(&mut self.state.condition, fields.condition, stamp);
        join(&mut self.state.condition_note, fields.condition_note, stamp);
        join(&mut self.state.manufacturer, fields.manufacturer, stamp);
        join(&mut self.state.handle, fields.handle, stamp);
        join(&mut self.state.supply, fields.supply, stamp);
        join(&mut self.state.expected, fields.expected, stamp);
        join(&mut self.state.on_sale, fields.on_sale, stamp);
        self.post(actor, seq, |_| ());
    }

    /// The fields whose new values differ from the book's.
    pub fn differing(&self, fields: &Fields) -> Fields {
        fields.differing_from(&self.state)
    }

    /// The current values of those fields that `fields` changes, for the record of the change. Long texts are cut.
    pub fn before(&self, fields: &Fields) -> Fields {
        fn had<T: Clone>(now: &Register<T>, named: bool) -> Option<T> {
            (named && !now.is_unset()).then(|| now.value.clone())
        }
        let state = &self.state;
        let description = had(&state.description, fields.description.is_some());
        Fields {
            title: had(&state.title, fields.title.is_some()),
            subtitle: had(&state.subtitle, fields.subtitle.is_some()),
            series: had(&state.series, fields.series.is_some()),
            volume: had(&state.volume, fields.volume.is_some()),
            authors: had(&state.authors, fields.authors.is_some()),
            year: had(&state.year, fields.year.is_some() || fields.clears_year).flatten(),
            language: had(&state.language, fields.language.is_some()),
            topic: had(&state.topic, fields.topic.is_some()),
            cost: had(&state.cost, fields.cost.is_some()),
            isbn: had(&state.isbn, fields.isbn.is_some() || fields.clears_isbn).flatten(),
            publisher: had(&state.publisher, fields.publisher.is_some()),
            published: had(&state.published, fields.published.is_some() || fields.clears_published).flatten(),
            format: had(&state.format, fields.format.is_some() || fields.clears_format).flatten(),
            description: description.map(|text| text.chars().take(MAX_RECORDED_CHARS).collect()),
            cover: had(&state.cover, fields.cover.is_some()),
            sku: had(&state.sku, fields.sku.is_some()),
            // A book whose class was never set has the default one.
            tax_class: fields.tax_class.is_some().then(|| state.tax_class.value.clone()),
            shelf: had(&state.shelf, fields.shelf.is_some()),
            archived: fields.archived.map(|_| state.is_archived()),
            condition: fields.condition.map(|_| state.condition.value),
            condition_note: had(&state.condition_note, fields.condition_note.is_some()),
            manufacturer: had(&state.manufacturer, fields.manufacturer.is_some()),
            handle: had(&state.handle, fields.handle.is_some()),
            supply: had(&state.supply, fields.supply.is_some()),
            expected: had(&state.expected, fields.expected.is_some()),
            on_sale: had(&state.on_sale, fields.on_sale.is_some()),
            ..Fields::default()
        }
    }
}
