//! Topics for the codes of subject schemes. The longest matching prefix counts, so longer prefixes come first.
//!
//! All schemes map to the same few topics, so that similar books share a topic whatever scheme their publishers use.

/// Thema 1.5, the international scheme.
const THEMA: [(&str, &str); 37] = [
    ("FB", "fiction / general"),
    ("FF", "fiction / crime"),
    ("FH", "fiction / thrillers"),
    ("FK", "fiction / horror"),
    ("FL", "fiction / science fiction"),
    ("FM", "fiction / fantasy"),
    ("FR", "fiction / romance"),
    ("FV", "fiction / historical"),
    ("FX", "fiction / narrative themes"),
    ("XA", "comics"),
    ("YF", "children / fiction"),
    ("YN", "children / non-fiction"),
    ("NH", "history / general"),
    ("PB", "science / mathematics"),
    ("PH", "science / physics"),
    ("DC", "literature / poetry"),
    ("DN", "literature / biography and prose"),
    ("A", "arts"),
    ("C", "language"),
    ("D", "literature"),
    ("F", "fiction"),
    ("G", "reference"),
    ("J", "society"),
    ("K", "business"),
    ("L", "law"),
    ("M", "medicine"),
    ("N", "history"),
    ("P", "science"),
    ("Q", "philosophy and religion"),
    ("R", "earth and environment"),
    ("S", "sports"),
    ("T", "technology"),
    ("U", "computing"),
    ("V", "health"),
    ("W", "lifestyle"),
    ("X", "comics"),
    ("Y", "children"),
];

/// BISAC, of the Book Industry Study Group: three letters, and three digits for the subtopics.
const BISAC: [(&str, &str); 60] = [
    ("FIC009", "fiction / fantasy"),
    ("FIC014", "fiction / historical"),
    ("FIC015", "fiction / horror"),
    ("FIC022", "fiction / crime"),
    ("FIC027", "fiction / romance"),
    ("FIC028", "fiction / science fiction"),
    ("FIC031", "fiction / thrillers"),
    ("ANT", "lifestyle"),
    ("ARC", "arts"),
    ("ART", "arts"),
    ("BIB", "philosophy and religion"),
    ("BIO", "literature / biography and prose"),
    ("BUS", "business"),
    ("CGN", "comics"),
    ("CKB", "lifestyle"),
    ("COM", "computing"),
    ("CRA", "lifestyle"),
    ("DES", "arts"),
    ("DRA", "literature"),
    ("EDU", "society"),
    ("FAM", "health"),
    ("FIC", "fiction"),
    ("FOR", "language"),
    ("GAM", "lifestyle"),
    ("GAR", "lifestyle"),
    ("HEA", "health"),
    ("HIS", "history"),
    ("HOM", "lifestyle"),
    ("HUM", "lifestyle"),
    ("JNF", "children / non-fiction"),
    ("JUV", "children / fiction"),
    ("LAN", "language"),
    ("LAW", "law"),
    ("LCO", "literature"),
    ("LIT", "literature"),
    ("MAT", "science / mathematics"),
    ("MED", "medicine"),
    ("MUS", "arts"),
    ("NAT", "earth and environment"),
    ("OCC", "health"),
    ("PER", "arts"),
    ("PET", "lifestyle"),
    ("PHI", "philosophy and religion"),
    ("PHO", "arts"),
    ("POE", "literature / poetry"),
    ("POL", "society"),
    ("PSY", "society"),
    ("REF", "reference"),
    ("REL", "philosophy and religion"),
    ("SCI", "science"),
    ("SEL", "health"),
    ("SOC", "society"),
    ("SPO", "sports"),
    ("STU", "reference"),
    ("TEC", "technology"),
    ("TRA", "technology"),
    ("TRU", "society"),
    ("TRV", "lifestyle"),
    ("YAF", "children / fiction"),
    ("YAN", "children / non-fiction"),
];

/// BIC 2.1, the predecessor of Thema.
const BIC: [(&str, &str); 37] = [
    ("DC", "literature / poetry"),
    ("FF", "fiction / crime"),
    ("FH", "fiction / thrillers"),
    ("FK", "fiction / horror"),
    ("FL", "fiction / science fiction"),
    ("FM", "fiction / fantasy"),
    ("FR", "fiction / romance"),
    ("FV", "fiction / historical"),
    ("FX", "comics"),
    ("HB", "history"),
    ("HD", "history"),
    ("HP", "philosophy and religion"),
    ("HR", "philosophy and religion"),
    ("PB", "science / mathematics"),
    ("PH", "science / physics"),
    ("WS", "sports"),
    ("YF", "children / fiction"),
    ("YN", "children / non-fiction"),
    ("A", "arts"),
    ("B", "literature / biography and prose"),
    ("C", "language"),
    ("D", "literature"),
    ("E", "language"),
    ("F", "fiction"),
    ("G", "reference"),
    ("H", "society"),
    ("J", "society"),
    ("K", "business"),
    ("L", "law"),
    ("M", "medicine"),
    ("P", "science"),
    ("R", "earth and environment"),
    ("T", "technology"),
    ("U", "computing"),
    ("V", "health"),
    ("W", "lifestyle"),
    ("Y", "children"),
];

/// Returns the topic of a code in a scheme of list 27.
pub(super) fn words(scheme: &str, code: &str) -> Option<&'static str> {
    let list: &[(&str, &str)] = match scheme {
        "10" => &BISAC,
        "12" => &BIC,
        "93" => &THEMA,
        _ => return None,
    };
    list.iter().find(|(begins, _)| code.starts_with(begins)).map(|(_, topic)| *topic)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn longer_prefixes_come_before_shorter_ones() {
        for list in [&THEMA[..], &BISAC, &BIC] {
            for (at, (begins, topic)) in list.iter().enumerate() {
                let hidden = list[at + 1..].iter().find(|(later, _)| later.starts_with(begins));
                assert_eq!(hidden, None, "{begins}");
                assert!(domain::topic::is_whole(topic) && topic.to_lowercase() == *topic, "{topic}");
            }
        }
    }

    #[test]
    fn a_subject_has_the_same_topic_in_every_scheme() {
        for (topic, codes) in [
            ("fiction / crime", [("93", "FFC"), ("10", "FIC022000"), ("12", "FFC")]),
            ("computing", [("93", "UYQ"), ("10", "COM051000"), ("12", "UMX")]),
            ("children / fiction", [("93", "YFB"), ("10", "JUV001000"), ("12", "YFC")]),
        ] {
            for (scheme, code) in codes {
                assert_eq!(words(scheme, code), Some(topic), "{scheme} {code}");
            }
        }
        assert_eq!((words("20", "FFC"), words("93", "1KBB"), words("10", "")), (None, None, None));
    }
}
