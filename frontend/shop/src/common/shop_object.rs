//! A list that belongs to the whole shop, as the items of one object in the cart tier.
//!
//! Every process that writes to an object adds an actor to it, and an object has room for few. A list that is written daily, on a
//! computer that is switched on daily, would be full after three years. So a nearly full object passes its items on to a successor.

use crdt::{CounterMap, Limits, Line, Lines, MAX_ACTORS, Object};
use domain::{Problem, ProblemKind};
use std::collections::BTreeSet;
use tier_clients::objects::{Author, Objects, ObjectsError, counters, empty_map};
use wire::cart::Key;

/// The actors at which an object is no longer written. The rest is for writers that have not noticed yet.
const FULL: usize = MAX_ACTORS - 24;

const TEXTS: &str = "texts";

#[derive(Clone)]
pub(crate) struct ShopObject {
    objects: Objects,
    name: String,
}

impl ShopObject {
    pub(crate) fn new(objects: Objects, name: &str) -> Self {
        Self { objects, name: name.to_owned() }
    }

    /// Whether the shop has cart replicas to store it.
    pub(crate) fn is_possible(&self) -> bool {
        !self.objects.is_none()
    }

    pub(crate) async fn lines(&self) -> Result<Lines, Problem> {
        Ok(if self.is_possible() { self.current(false).await?.1 } else { Lines::new() })
    }

    /// Like [`Self::lines`], but fails unless a quorum answers.
    pub(crate) async fn certain_lines(&self) -> Result<Lines, Problem> {
        Ok(self.current(true).await?.1)
    }

    pub(crate) async fn change(&self, change: impl FnOnce(&mut Lines)) -> Result<(), Problem> {
        let (key, inherited) = self.current(false).await?;
        let edit = |object: &mut Object, Author { actor, stamp }: Author| {
            let map = counters(object)?;
            let mut lines = if *map == CounterMap::new() { inherited } else { map.lines() };
            change(&mut lines);
            map.put(actor, &map.context(), &lines, stamp).map_err(|_| ObjectsError::Unreachable)?;
            // The replicas would refuse it, and look as if they were down.
            object.fits(&Limits::default()).map_err(|error| {
                Problem::definite(413, ProblemKind::TooLarge, "This list of the shop is full.")
                    .because(error.to_string())
            })
        };
        self.objects.change(&key, empty_map, edit).await?;
        Ok(())
    }

    /// Reads the object as a set of short texts without commas, as a quorum knows it.
    pub(crate) async fn texts(&self) -> Result<BTreeSet<String>, Problem> {
        Ok(unpack(&self.certain_lines().await?))
    }

    /// Changes such a set. After concurrent changes it has the texts of both.
    pub(crate) async fn change_texts(&self, change: impl FnOnce(&mut BTreeSet<String>)) -> Result<(), Problem> {
        let edit = |lines: &mut Lines| {
            let mut texts = unpack(lines);
            change(&mut texts);
            *lines = pack(&texts);
        };
        self.change(edit).await
    }

    /// Returns the key that is to be written, and the items.
    async fn current(&self, needs_quorum: bool) -> Result<(Key, Lines), ObjectsError> {
        let (mut name, mut lines) = (self.name.clone(), Lines::new());
        loop {
            let key = Key::from_parts("shop", &name).expect("a valid key");
            let object = if needs_quorum { self.objects.certain(&key).await? } else { self.objects.read(&key).await? };
            let Some(Object::Counters(map)) = object else { return Ok((key, lines)) };
            lines = map.lines();
            if map.version().len() < FULL {
                return Ok((key, lines));
            }
            name.push('+');
        }
    }
}

fn unpack(lines: &Lines) -> BTreeSet<String> {
    lines
        .values()
        .filter_map(|line| line.fields.get(TEXTS))
        .flat_map(|texts| texts.split_terminator(','))
        .map(String::from)
        .collect()
}

/// An object has room for a thousand items, so each holds many texts. It is named after them, so that no writer overwrites another's.
fn pack(texts: &BTreeSet<String>) -> Lines {
    let mut values: Vec<String> = Vec::new();
    for text in texts {
        match values.last_mut().filter(|value| value.len() + text.len() < Limits::default().value) {
            Some(value) => value.extend([text, ","]),
            None => values.push(format!("{text},")),
        }
    }
    let item = |value: String| {
        (
            blake3::hash(value.as_bytes()).to_hex()[..32].to_owned(),
            Line { fields: [(TEXTS.into(), value)].into(), ..Line::from_count(1) },
        )
    };
    values.into_iter().map(item).collect()
}
