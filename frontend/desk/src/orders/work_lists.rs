//! The names and addresses of the lists that staff work off.

use domain::{Fulfilment, OrderNumber, Problem};
use order_rules::tasks::ToDo;
use order_rules::work_list::{WorkList, WorkPosition};
use text::Texts;

/// All lists, in the order of the desk.
pub(crate) fn all() -> impl Iterator<Item = WorkList> {
    let states = [Fulfilment::Placed, Fulfilment::Packed].map(WorkList::State);
    // Missing fonts have an alarm instead, which ends when they are installed.
    let to_dos = ToDo::ALL.into_iter().filter(|to_do| !matches!(to_do, ToDo::MissingFont));
    states.into_iter().chain(to_dos.map(WorkList::ToDo))
}

/// The heading of a list.
pub(crate) fn heading(texts: Texts, list: WorkList) -> &'static str {
    match list {
        WorkList::State(Fulfilment::Placed) => texts.desk_today().to_pack(),
        WorkList::State(Fulfilment::Packed) => texts.desk_today().to_hand_over(),
        WorkList::State(state) => super::state_name(texts, state),
        WorkList::ToDo(ToDo::Withdrawal) => texts.desk_today().withdrawals(),
        WorkList::ToDo(ToDo::Refund) => texts.desk_today().refunds(),
        WorkList::ToDo(ToDo::Payment) => texts.desk_today().unpaid(),
        WorkList::ToDo(ToDo::AdvancePayment) => texts.desk_payments().awaited(),
        WorkList::ToDo(ToDo::RefusedMail) => texts.desk_today().refused_mails(),
        WorkList::ToDo(ToDo::WaitingMail) => texts.desk_today().waiting_mails(),
        WorkList::ToDo(ToDo::DocumentAwaitsSettings) => texts.desk_documents().held_for_shop(),
        WorkList::ToDo(ToDo::DocumentAwaitsCustomer) => texts.desk_documents().held_for_customer(),
        WorkList::ToDo(ToDo::Reshelve) => texts.desk_collections().to_reshelve(),
        WorkList::ToDo(ToDo::MissingFont) => texts.desk_documents().lacked_font(),
    }
}

/// The address of the orders of a list after a position.
pub(crate) fn href(list: WorkList, after: WorkPosition) -> String {
    let after = format_position(after);
    match list {
        WorkList::State(state) => format!("/desk/orders?state={state}&after={after}"),
        WorkList::ToDo(to_do) => format!("/desk/orders?to_do={}&after={after}", to_do.queue()),
    }
}

/// Parses the parameter `to_do`.
pub(super) fn parse_to_do(name: &str) -> Result<ToDo, Problem> {
    let to_do = ToDo::ALL.into_iter().find(|to_do| to_do.queue() == name);
    to_do.ok_or_else(|| Problem::invalid("to_do", "There is no such list. Follow a link of /desk/today."))
}

pub(super) fn format_position(WorkPosition { since_ms, number }: WorkPosition) -> String {
    format!("{since_ms}-{}", number.0)
}

/// Parses the parameter `after`.
pub(super) fn parse_position(text: &str) -> Result<WorkPosition, Problem> {
    let position = text.split_once('-').and_then(|(since_ms, number)| {
        Some(WorkPosition { since_ms: since_ms.parse().ok()?, number: OrderNumber(number.parse().ok()?) })
    });
    position.ok_or_else(|| Problem::invalid("after", "This is no position in a list. Open the list's first page."))
}
