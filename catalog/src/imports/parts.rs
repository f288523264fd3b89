//! Divides a file of books into batches. Each causes a few commits.

use book_files::FiledBook;

/// Maximum books in a batch for each replica: about as many as one call contains, which causes one commit.
pub(crate) const BATCH: usize = 1000;
/// Maximum bytes of texts in a batch. With the overhead of JSON, a call stays well below a replica's limit.
const MAX_BYTES: usize = 5 << 19;

/// Returns the next books, at most `most`.
pub(crate) fn part(books: &mut impl Iterator<Item = FiledBook>, most: usize) -> Vec<FiledBook> {
    let (mut part, mut bytes) = (Vec::with_capacity(most), 0);
    for book in books {
        let fields = &book.fields;
        let texts = [
            &fields.title,
            &fields.subtitle,
            &fields.series,
            &fields.authors,
            &fields.translator,
            &fields.illustrator,
            &fields.topic,
            &fields.publisher,
            &fields.description,
        ];
        bytes += texts.into_iter().flatten().map(String::len).sum::<usize>();
        part.push(book);
        if part.len() == most || bytes > MAX_BYTES {
            break;
        }
    }
    part
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_part_is_limited_by_its_books_and_bytes() {
        let described = |bytes: usize| {
            let mut book = FiledBook::default();
            book.fields.description = Some("x".repeat(bytes));
            book
        };
        assert_eq!(part(&mut (0..10).map(|_| described(1)), 3).len(), 3);
        assert_eq!(part(&mut (0..2).map(|_| described(1)), 3).len(), 2);
        let long = 4000;
        let books = part(&mut (0..10_000).map(|_| described(long)), 100_000).len();
        assert!((books - 1) * long <= MAX_BYTES && books * long > MAX_BYTES, "{books}");
    }
}
