//! Applies the rules of an import to the opening stock of a new shop, in which every book is new.

use super::CheckedFile;
use super::preview::PreviewBuilder;
use book_files::{Books, FiledBook};
use wire::import::Question;

/// Completes the rows that have been read from `source`, and returns what an import of them would ask.
pub(crate) fn settle_opening_stock(rows: &mut [FiledBook], source: &Books) -> Vec<Question> {
    let mut file = CheckedFile::default();
    file.export = source.export();
    file.questions = source.questions();
    let mut preview = PreviewBuilder::new(&file, false);
    for row in rows {
        // Only an answer leaves a row out, and there are none.
        preview.doubts.settle(row, &file);
        preview.add_new(row);
    }
    preview.finish(&file, None).questions
}
