//! Takes the answers to questions about a till's sales, and undoes them.

use super::{Confirmation, Report, till_page};
use crate::orders::work_lists;
use actix_web::http::StatusCode;
use desk_frame::access::SellerForm;
use desk_frame::page::{Notice, PageResult};
use domain::Problem;
use domain::till::TillLine;
use serde::Deserialize;
use shop::order_reader::listing::Tab;
use shop::till::{Answer, AnswerOutcome, Ticket};
use text::{Link, Texts};
use web::page::status_of;

/// Maximum size of the form, in bytes. Undoing takes the lines of a whole page.
pub(crate) const FORM_BYTES: usize = 512 * 1024;

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct AnswerForm {
    /// [`form_value`]s, with commas between them.
    answer: String,
    /// The same, for answers that staff have yet to confirm.
    confirm: String,
    /// Tickets with their lines, as JSON.
    reopen: String,
}

pub(super) fn form_value(key: &str, answer: Answer) -> String {
    match answer {
        Answer::Dismiss => format!("{key} dismiss"),
        Answer::Record => format!("{key} record"),
        Answer::Book(item) => format!("{key} book {item}"),
        Answer::SameAs(order) => format!("{key} same {order}"),
        Answer::OwnSale => format!("{key} own"),
        Answer::SoldAfterCount(counted_ms) => format!("{key} after {counted_ms}"),
        Answer::OwnReceipt => format!("{key} own-receipt"),
        Answer::Gone => format!("{key} gone"),
        Answer::ReservedIsGone => format!("{key} reserved-gone"),
        Answer::Reshelve => format!("{key} reshelve"),
    }
}

fn parse_answer(value: &str) -> Option<(String, Answer)> {
    let words: Vec<&str> = value.split(' ').collect();
    let answer = match words[1..] {
        ["dismiss"] => Answer::Dismiss,
        ["record"] => Answer::Record,
        ["book", item] => Answer::Book(item.parse().ok()?),
        ["same", order] => Answer::SameAs(order.parse().ok()?),
        ["own"] => Answer::OwnSale,
        ["after", counted_ms] => Answer::SoldAfterCount(counted_ms.parse().ok()?),
        ["own-receipt"] => Answer::OwnReceipt,
        ["gone"] => Answer::Gone,
        ["reserved-gone"] => Answer::ReservedIsGone,
        ["reshelve"] => Answer::Reshelve,
        _ => return None,
    };
    Some((words[0].into(), answer))
}

fn parse_lines(json: &str) -> Option<Vec<(Ticket, TillLine)>> {
    let lines: Vec<(String, TillLine)> = serde_json::from_str(json).ok()?;
    let parse = |(ticket, line): (String, TillLine)| {
        let ticket: Ticket = ticket.parse().ok()?;
        ticket.is_for(&line).then_some((ticket, line))
    };
    lines.into_iter().map(parse).collect()
}

pub(crate) async fn submit(SellerForm(desk, form): SellerForm<AnswerForm>) -> PageResult {
    let (till, texts) = (&desk.shop.till, desk.texts);
    let invalid = || Problem::invalid("answer", texts.desk_books().unreadable_form());
    if !form.reopen.is_empty() {
        let lines = parse_lines(&form.reopen).ok_or_else(invalid)?;
        let (words, all) = (texts.desk_till(), lines.len());
        let part = till.reopen(lines, desk.who()).await?;
        let notice = match (all - part.done, part.kept) {
            (0, 0) => Notice::done(words.reopened()),
            (0, kept) => Notice::refusal(words.kept(kept as u64)),
            _ => Notice::refusal(words.interrupted()),
        };
        return till_page(&desk, StatusCode::OK, notice.into()).await;
    }
    if !form.confirm.is_empty() {
        let confirmation = confirmation(texts, form.confirm).ok_or_else(invalid)?;
        let report = Report { confirmation: Some(confirmation), ..Report::default() };
        return till_page(&desk, StatusCode::OK, report).await;
    }
    let answers: Vec<_> = form.answer.split(',').map(parse_answer).collect::<Option<_>>().ok_or_else(invalid)?;
    let outcomes = till.answer(&answers, desk.who()).await?;
    let status = outcomes.iter().find_map(|outcome| outcome.as_ref().err()).map_or(StatusCode::OK, status_of);
    till_page(&desk, status, report(texts, outcomes)).await
}

fn confirmation(texts: Texts, answer: String) -> Option<Confirmation> {
    let words = texts.desk_till();
    let answers: Vec<_> = answer.split(',').map(parse_answer).collect::<Option<_>>()?;
    let are_all = |expected: Answer| answers.iter().all(|(_, answer)| *answer == expected);
    if are_all(Answer::Reshelve) {
        Some(Confirmation { question: words.confirm_reshelve(answers.len()), label: words.reshelve_all(), answer })
    } else if are_all(Answer::Gone) {
        Some(Confirmation { question: words.confirm_gone(answers.len()), label: words.all_gone(), answer })
    } else {
        None
    }
}

fn report(texts: Texts, outcomes: Vec<Result<AnswerOutcome, Problem>>) -> Report {
    let words = texts.desk_till();
    let mut report = Report::default();
    let (mut settled, mut undoable, mut sentences) = (0, Vec::new(), Vec::<String>::new());
    for outcome in outcomes {
        let sentence = match outcome {
            Ok(AnswerOutcome::Settled(ticket, line)) => {
                settled += 1;
                undoable.push((ticket.to_string(), line));
                continue;
            }
            Ok(AnswerOutcome::OrderIsOpen(ticket, line, order)) => {
                undoable.push((ticket.to_string(), line));
                report.link = Some(Link::new(format!("/desk/orders/{order}"), words.open_order(order.short())));
                words.finish_order(order.short())
            }
            Ok(AnswerOutcome::Corrected) => words.corrected().into(),
            Ok(AnswerOutcome::OrderWaits) => {
                report.link = Some(Link::new(work_lists::href(Tab::Waiting), work_lists::heading(texts, Tab::Waiting)));
                words.order_waits().into()
            }
            Ok(AnswerOutcome::NeedsCount(item)) => {
                report.link = Some(Link::new(format!("/desk/books/{item}"), texts.desk_books().book()));
                words.needs_count().into()
            }
            Ok(AnswerOutcome::StillOpen) => words.another_question().into(),
            Ok(AnswerOutcome::AnsweredBefore) => words.answered_before().into(),
            Err(problem) => {
                report
                    .warnings
                    .push(if problem.status < 500 { words.not_recorded() } else { words.interrupted() }.into());
                continue;
            }
        };
        if !sentences.contains(&sentence) {
            sentences.push(sentence);
        }
    }
    if settled > 0 {
        sentences.insert(0, words.answered(settled));
    }
    report.notice = (!sentences.is_empty()).then(|| Notice::done(sentences.join(" ")));
    report.reopen = (!undoable.is_empty()).then(|| serde_json::json!(undoable).to_string());
    report
}
