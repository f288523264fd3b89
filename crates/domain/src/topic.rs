//! Topics as trees: a topic is a path such as `fiction / crime`. A topic without a parent is the root of its own tree.
//!
//! A topic stays one text, so code that does not know trees can still read and write it. A slash without blanks around it is
//! part of a name: `TCP/IP` is one topic.
//!
//! The tree is not stored, because concurrent changes to it would need merging. A book has one topic, as in the classic API.
//!
//! Capitals make no difference: `Fiction` and `fiction` are one topic. Each book keeps its own spelling.

use crate::fold::folded;
use std::borrow::Cow;
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// The separator between a topic and its child.
pub const SEPARATOR: &str = " / ";

/// The topic of a title that staff have entered for one customer's order. Customers see no such category.
pub const SPECIAL_ORDER: &str = "special-order";

/// The name of a topic without its parents: `crime`.
pub fn name(topic: &str) -> &str {
    topic.rsplit(SEPARATOR).next().unwrap_or(topic)
}

/// The parents of a topic, starting at the root: `fiction`, `fiction / crime` for `fiction / crime / cosy`.
pub fn above(topic: &str) -> impl Iterator<Item = &str> {
    topic.match_indices(SEPARATOR).map(|(end, _)| &topic[..end])
}

/// The root of the tree, which may be the topic itself: `fiction`.
pub fn root(topic: &str) -> &str {
    above(topic).next().unwrap_or(topic)
}

/// The child of `topic` that is `below` or contains it; `None` if `below` is not below `topic`. For `fiction` and `fiction /
/// crime / cosy` it is `fiction / crime`.
pub fn child<'a>(topic: &str, below: &'a str) -> Option<&'a str> {
    let own = above(below).find(|parent| is_same(parent, topic))?;
    let rest = &below[own.len() + SEPARATOR.len()..];
    let length = rest.find(SEPARATOR).unwrap_or(rest.len());
    Some(&below[..below.len() - rest.len() + length])
}

/// Whether `other` is this topic or below it.
pub fn holds(topic: &str, other: &str) -> bool {
    is_same(other, topic) || child(topic, other).is_some()
}

/// Returns what all spellings of a topic have in common.
pub fn key(topic: &str) -> Cow<'_, str> {
    if topic.contains(char::is_uppercase) { topic.chars().flat_map(char::to_lowercase).collect() } else { topic.into() }
}

pub fn is_same(one: &str, other: &str) -> bool {
    one == other || one.chars().flat_map(char::to_lowercase).eq(other.chars().flat_map(char::to_lowercase))
}

/// Adds up the titles of each topic, and sorts the topics as a dictionary would: `Ägypten` is under A.
///
/// A topic gets the spelling with the most titles. `Fiction` wins a tie with `fiction` and `FICTION`.
pub fn merged<'a>(counts: impl IntoIterator<Item = (&'a str, u64)>) -> Vec<(&'a str, u64)> {
    let mut by_spelling: BTreeMap<&str, u64> = BTreeMap::new();
    for (topic, titles) in counts {
        *by_spelling.entry(topic).or_default() += titles;
    }
    let order = |(topic, titles): (&'a str, u64)| {
        let has_only_capitals = !topic.contains(char::is_lowercase);
        (folded(topic), key(topic), Reverse(titles), has_only_capitals, topic)
    };
    let mut spellings: Vec<_> = by_spelling.into_iter().map(order).collect();
    spellings.sort_unstable();
    let topics = spellings.chunk_by(|one, other| one.1 == other.1);
    topics.map(|same| (same[0].4, same.iter().map(|(_, _, Reverse(titles), ..)| titles).sum())).collect()
}

/// Returns these topics and their parents, [`merged`]. Each number includes the titles of the topics below.
pub fn with_parents<'a>(counts: impl IntoIterator<Item = (&'a str, u64)>) -> Vec<(&'a str, u64)> {
    merged(counts.into_iter().flat_map(|(topic, titles)| above(topic).chain([topic]).map(move |topic| (topic, titles))))
}

/// Whether each part of the path has a name.
pub fn is_whole(topic: &str) -> bool {
    // A part that begins or ends with a slash and a blank contains half a separator.
    let half = |part: &str| part == "/" || part.starts_with("/ ") || part.ends_with(" /");
    topic.split(SEPARATOR).all(|part| !part.is_empty() && part.trim() == part && !half(part))
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn a_path_has_parents_and_a_name() {
        let topic = "fiction / crime / cosy";
        assert_eq!(above(topic).collect::<Vec<_>>(), ["fiction", "fiction / crime"]);
        assert_eq!((name(topic), root(topic)), ("cosy", "fiction"));
        assert_eq!(child("fiction", topic), Some("fiction / crime"));
        assert_eq!(child("fiction / crime", topic), Some(topic));
        assert_eq!((child(topic, topic), child("fic", topic), child("crime", topic)), (None, None, None));
        assert!(holds("fiction", topic) && holds(topic, topic) && !holds(topic, "fiction") && !holds("fic", topic));
    }

    #[test]
    fn a_topic_without_a_parent_is_a_root_even_if_its_name_has_a_slash() {
        for topic in ["distributed systems", "TCP/IP", "", "/", "a /b", "öffentlich"] {
            assert_eq!((above(topic).count(), name(topic), root(topic)), (0, topic, topic));
        }
        assert!(is_whole("TCP/IP") && is_whole("fiction / crime"));
        for broken in ["", "/", "a /  / b", " / a", "/ a", "a / ", "a /", "a /  b", "a / / / b"] {
            assert!(!is_whole(broken), "{broken}");
        }
    }

    proptest! {
        #[test]
        fn only_a_topic_below_has_a_child(topic in "[ab!]{1,3}", other in "[ab/! ]{1,9}") {
            let is_below = other.starts_with(&format!("{topic}{SEPARATOR}"));
            prop_assert_eq!(child(&topic, &other).is_some(), is_below);
        }
    }

    #[test]
    fn spellings_are_one_topic_in_the_order_of_a_dictionary() {
        let topics = ["Zoology", "nature writing", "NATURE WRITING / Birds", "Ökologie", "Nature Writing"];
        let all = with_parents(topics.map(|topic| (topic, 1)));
        assert_eq!(all, [("Nature Writing", 3), ("NATURE WRITING / Birds", 1), ("Ökologie", 1), ("Zoology", 1)]);
        assert_eq!(child("ökologie", "Ökologie / Wald / Moos"), Some("Ökologie / Wald"));
    }
}
