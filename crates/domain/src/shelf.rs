//! The sequence in which staff walk along the shelves.

/// A run of digits or of letters in the name of a shelf.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Part {
    /// The digits without leading zeros. A number with fewer digits is smaller.
    Number {
        length: usize,
        digits: String,
    },
    Word(String),
}

/// Sorts shelves as people count: `A2` before `A10`. Case and punctuation are ignored, and books without a shelf come last.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ShelfKey {
    is_missing: bool,
    parts: Vec<Part>,
}

impl ShelfKey {
    pub fn new(shelf: &str) -> Self {
        let letters: Vec<char> = shelf.to_lowercase().chars().collect();
        let kind = |letter: &char| (letter.is_ascii_digit(), letter.is_alphanumeric());
        let runs = letters.chunk_by(|one, other| kind(one) == kind(other)).filter(|run| run[0].is_alphanumeric());
        let part = |run: &[char]| {
            if run[0].is_ascii_digit() {
                let digits: String = run.iter().skip_while(|digit| **digit == '0').collect();
                Part::Number { length: digits.len(), digits }
            } else {
                Part::Word(run.iter().collect())
            }
        };
        Self { is_missing: shelf.is_empty(), parts: runs.map(part).collect() }
    }
}

#[cfg(test)]
mod tests {
    use super::ShelfKey;

    #[test]
    fn shelves_are_sorted_as_people_count() {
        let expected = ["2", "10", "A", "a 1", "A-2", "A2.9", "A2.10", "A03", "A10", "B1", "Window", ""];
        let mut shelves = expected;
        shelves.reverse();
        shelves.sort_by_key(|shelf| ShelfKey::new(shelf));
        assert_eq!(shelves, expected);
    }
}
