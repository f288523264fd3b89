//! Search queries as customers type them: words of a title or an author, some unfinished or misspelt.

use crate::error::{BenchError, While};
use rand::rngs::SmallRng;
use rand::{RngExt, SeedableRng};
use std::path::Path;
use std::sync::Arc;

/// Number of books that the queries are made from, taken from the whole file.
const BOOKS: u64 = 20_000;

/// The words of these books.
pub(crate) struct Questions {
    /// The words of the title and of the authors.
    books: Vec<(Vec<String>, Vec<String>)>,
}

/// The queries of one client, which depend only on its seed.
pub(crate) struct Typed {
    questions: Arc<Questions>,
    random: SmallRng,
}

impl Questions {
    /// Reads books from a file that has `titles` of them.
    pub(crate) fn from_file(file: &Path, titles: u64) -> Result<Self, BenchError> {
        let doing = "reading the titles";
        let mut reader = csv::Reader::from_path(file).during(doing)?;
        let names = reader.headers().during(doing)?.clone();
        let column = |name: &str| {
            let place = names.iter().position(|column| column == name);
            place.ok_or_else(|| BenchError::new(format!("the file has no column {name}")))
        };
        let (title, authors) = (column("title")?, column("authors")?);
        let words = |text: Option<&str>| search::text::words(text.unwrap_or_default());
        let mut books = Vec::new();
        let step = usize::try_from(titles / BOOKS).unwrap_or(1).max(1);
        for row in reader.into_records().step_by(step) {
            let row = row.during(doing)?;
            books.push((words(row.get(title)), words(row.get(authors))));
        }
        Ok(Self { books })
    }

    /// Returns the queries of the client with this seed.
    pub(crate) fn typed(questions: &Arc<Self>, seed: u64) -> Typed {
        Typed { questions: Arc::clone(questions), random: SmallRng::seed_from_u64(seed) }
    }
}

impl Typed {
    pub(crate) fn next(&mut self) -> String {
        let (title, authors) = &self.questions.books[self.random.random_range(0..self.questions.books.len())];
        let words = self.random.random_range(1..4);
        match self.random.random_range(0..10) {
            0..5 => consecutive_words(title, words, &mut self.random),
            5..8 => consecutive_words(authors, words, &mut self.random),
            8 => {
                let text = consecutive_words(title, 2, &mut self.random);
                let letters = text.chars().count().saturating_sub(2).max(3);
                text.chars().take(letters).collect()
            }
            _ => {
                let mut letters: Vec<char> = consecutive_words(authors, 1, &mut self.random).chars().collect();
                if !letters.is_empty() {
                    let place = self.random.random_range(0..letters.len());
                    letters[place] = 'q';
                }
                letters.into_iter().collect()
            }
        }
    }
}

/// Returns `number` consecutive words, or all if there are fewer.
fn consecutive_words(words: &[String], number: usize, random: &mut SmallRng) -> String {
    let first = random.random_range(0..=words.len().saturating_sub(number));
    words.iter().skip(first).take(number).map(String::as_str).collect::<Vec<_>>().join(" ")
}
