//! The colours and drawings that suit a category: a ghost story is dark, and a children's book is bright.

use crate::colour::Cloth::{self, Dark, Light, Night};
use crate::patterns::{
    BALLOONS, BATS, CIRCLES, COBWEB, LATTICE, MAGNIFIER, PLANET, Pattern, RAILINGS, REEDS, RINGS, ROOFS, SPINES, STARS,
    SUNRISE, TEMPLE, WAVES,
};

/// What the covers of some categories choose from.
pub(super) struct Genre {
    /// Beginnings of the words that name it, in English and German.
    words: &'static [&'static str],
    /// Hues in degrees of Oklch: 25 is red, 145 green and 260 blue.
    pub(super) hues: &'static [u16],
    pub(super) cloths: &'static [Cloth],
    pub(super) patterns: &'static [Pattern],
}

/// The first that fits counts, so science fiction comes before science, and natural history before history.
pub(super) const GENRES: [Genre; 9] = [
    Genre {
        words: &["child", "kids", "juvenile", "picture", "kinder", "bilderb"],
        hues: &[60, 95, 145, 195, 240],
        cloths: &[Light],
        patterns: &[BALLOONS, SUNRISE, WAVES],
    },
    Genre {
        words: &["ghost", "horror", "gothic", "vampir", "grusel", "schauer"],
        hues: &[25, 160, 215, 270, 315],
        cloths: &[Night],
        patterns: &[BATS, RAILINGS, COBWEB],
    },
    Genre {
        words: &["crime", "myster", "thriller", "detective", "krimi"],
        hues: &[25, 70, 165, 250, 300],
        cloths: &[Dark, Night],
        patterns: &[MAGNIFIER, ROOFS, LATTICE],
    },
    Genre {
        words: &["science fiction", "sci fi", "fantasy", "astronom", "physi"],
        hues: &[195, 230, 265, 300, 335],
        cloths: &[Dark, Night],
        patterns: &[PLANET, STARS, RINGS],
    },
    Genre {
        words: &["natur", "garden", "cook", "food", "garten", "koch"],
        hues: &[70, 115, 145, 175],
        cloths: &[Dark, Light],
        patterns: &[REEDS, SUNRISE, RINGS],
    },
    Genre {
        words: &["travel", "adventure", "reise", "abenteuer"],
        hues: &[45, 80, 195, 240],
        cloths: &[Dark, Light],
        patterns: &[WAVES, SUNRISE, ROOFS],
    },
    Genre {
        words: &["histor", "philosoph", "econom", "politi", "drama", "geschichte", "wirtschaft"],
        hues: &[25, 65, 150, 255, 330],
        cloths: &[Dark, Dark, Light],
        patterns: &[TEMPLE, LATTICE, SPINES],
    },
    Genre {
        words: &["math", "science", "comput", "techn", "systems", "informatik"],
        hues: &[60, 165, 205, 245, 285],
        cloths: &[Dark, Light],
        patterns: &[CIRCLES, LATTICE, RINGS],
    },
    Genre {
        words: &["poe", "romance", "lyrik", "gedicht", "liebe"],
        hues: &[5, 150, 230, 310],
        cloths: &[Dark, Light, Light],
        patterns: &[REEDS, WAVES, RINGS],
    },
];

/// For novels, and for every category that names no genre.
pub(super) const GENERAL: Genre = Genre {
    words: &[],
    hues: &[25, 55, 85, 135, 165, 200, 235, 265, 300, 345],
    cloths: &[Dark, Dark, Light],
    patterns: &[WAVES, RINGS, LATTICE, REEDS, SPINES],
};

impl Genre {
    /// Returns the genre of a topic. The last part that names one decides: `fiction / crime / cosy` is crime.
    pub(super) fn from_topic(topic: &str) -> &'static Self {
        let named = |part: &str| {
            let words = format!(" {}", part.to_lowercase().replace(|letter: char| !letter.is_alphabetic(), " "));
            GENRES.iter().find(|genre| genre.words.iter().any(|word| words.contains(&format!(" {word}"))))
        };
        topic.rsplit('/').find_map(named).unwrap_or(&GENERAL)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_category_has_the_genre_of_its_last_telling_part() {
        for (topic, first_word) in [
            ("Ghost stories", Some("ghost")),
            ("FICTION / Mystery & Detective / Cozy", Some("crime")),
            ("History / Sci-Fi", Some("science fiction")),
            ("natural history", Some("natur")),
            ("Kinderbücher", Some("child")),
            ("Prehistory", None),
            ("", None),
        ] {
            assert_eq!(Genre::from_topic(topic).words.first().copied(), first_word, "{topic}");
        }
    }
}
