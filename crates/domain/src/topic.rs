//! Topics as trees: a topic is a path such as `fiction / crime`. A topic without a parent is the root of its own tree.
//!
//! A topic stays one text, so code that does not know trees can still read and write it. A slash without blanks around it is
//! part of a name: `TCP/IP` is one topic.
//!
//! The tree is not stored, because concurrent changes to it would need merging. A book has one topic, as in the classic API.

/// The separator between a topic and its child.
pub const SEPARATOR: &str = " / ";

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
    let rest = below.strip_prefix(topic)?.strip_prefix(SEPARATOR)?;
    let length = rest.find(SEPARATOR).unwrap_or(rest.len());
    Some(&below[..below.len() - rest.len() + length])
}

/// Whether `other` is this topic or below it.
pub fn holds(topic: &str, other: &str) -> bool {
    other == topic || child(topic, other).is_some()
}

/// The range of all topics below `topic`: from the first text, inclusive, to the second, exclusive.
pub fn below(topic: &str) -> (String, String) {
    // `!` is the character after the blank, so all texts that start with the topic and the separator sort before this one.
    (format!("{topic}{SEPARATOR}"), format!("{topic} /!"))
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
        fn the_range_has_exactly_the_topics_below(topic in "[ab/! ]{1,5}", other in "[ab/! ]{1,9}") {
            let (from, to) = below(&topic);
            let is_below = other.starts_with(&format!("{topic}{SEPARATOR}"));
            prop_assert_eq!((from.as_str()..to.as_str()).contains(&other.as_str()), is_below);
            prop_assert_eq!(child(&topic, &other).is_some(), is_below);
        }
    }
}
