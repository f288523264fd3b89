//! Why a change of books failed, in the words of the trade.

use domain::Problem;
use text::Texts;

/// Returns the message for a refusal of the catalogs, or for their silence.
pub(crate) fn refusal(texts: Texts, problem: &Problem) -> String {
    match problem.status {
        507 => texts.desk_books().disk_full().into(),
        500.. if problem.definite => texts.desk_books().not_available().into(),
        500.. => texts.desk_books().maybe_saved().into(),
        _ => texts.message(&problem.message()),
    }
}
