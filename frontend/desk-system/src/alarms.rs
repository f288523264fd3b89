//! `/desk/alarms`: what is wrong and what to do, where alarms go, and the buttons for a test alarm and the date.

use actix_web::http::StatusCode;
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use desk::access::{Administrator, AdministratorForm, NoFields};
use desk::page::{DeskFrame, Notice, Section, frame};
use operations::Operations;
use operations::alarms::{Description, Overview, PAGE, Receiver, Receivers};
use serde::Deserialize;
use serve::clock::ClockJump;
use settings::Setting;
use shop::Shop;
use shop::people::staff_sessions::OperatorSession;
use text::Texts;
use web::failure::PageRefusal;
use web::page::{Frame, private_page, see_other};
use web::visitor;

#[derive(Template)]
#[template(path = "pages/desk/alarms.html")]
struct AlarmsPage {
    frame: Frame,
    desk: DeskFrame,
    /// Each fault with the time at which it began.
    faults: Vec<(Description, String)>,
    sales: String,
    /// How long a fault lasts before it is an alarm.
    after: String,
    receivers: [ReceiverRow; 3],
    /// The results of a test alarm.
    notices: Vec<Notice>,
}

struct ReceiverRow {
    name: &'static str,
    about: String,
    failure: Option<String>,
    state: &'static str,
    /// The CSS class of its badge.
    tone: &'static str,
}

impl ReceiverRow {
    fn new(texts: Texts, name: &'static str, receiver: Receiver, about_on: &str, about_off: &str) -> Self {
        let words = texts.alarms();
        let (about, failure, state, tone) = match receiver {
            Receiver::Off => (about_off, None, words.receiver_off(), ""),
            Receiver::On => (about_on, None, words.receiver_on(), "good"),
            Receiver::Failing(reason) => (about_on, Some(reason), words.receiver_failing(), "bad"),
        };
        Self { name, about: about.into(), failure, state, tone }
    }
}

impl AlarmsPage {
    const fn has_failing_heartbeat(&self) -> bool {
        let [.., heartbeat] = &self.receivers;
        heartbeat.failure.is_some()
    }

    fn new(
        shop: &Shop,
        operations: &Operations,
        request: &HttpRequest,
        session: &OperatorSession,
        receivers: Receivers,
    ) -> Self {
        let texts = visitor::texts(request);
        let words = texts.alarms();
        let settings = shop.settings.current();
        let Overview { faults, sales } = operations.alarms.overview(texts);
        let with_time = |fault: Description| {
            let since = texts.moment(fault.since_ms, settings.zone()).shown;
            (fault, since)
        };
        let Receivers { mail, url, heartbeat } = receivers;
        let mailbox = words.mail_on(settings.text(Setting::Email));
        Self {
            frame: frame(request, words.heading()),
            desk: DeskFrame::new(shop, session, Section::System),
            faults: faults.into_iter().map(with_time).collect(),
            sales,
            after: texts.duration(operations.alarms.after().as_secs()).replace(' ', "\u{a0}"),
            receivers: [
                ReceiverRow::new(texts, words.by_mail(), mail, &mailbox, words.mail_off()),
                ReceiverRow::new(texts, words.by_url(), url, words.url_on(), words.url_off()),
                ReceiverRow::new(texts, words.heartbeat(), heartbeat, words.heartbeat_on(), words.heartbeat_off()),
            ],
            notices: Vec::new(),
        }
    }
}

/// Says what has become of a test alarm.
fn test_notices(texts: Texts, mailbox: &str, results: &Receivers) -> Vec<Notice> {
    let words = texts.alarms();
    let mail = match &results.mail {
        Receiver::Off => None,
        Receiver::On => Some(Notice { text: words.test_mailed(mailbox), refused: false }),
        Receiver::Failing(reason) => Some(Notice { text: reason.clone(), refused: true }),
    };
    let url = match &results.url {
        Receiver::Off => None,
        Receiver::On => Some(Notice { text: words.test_posted().into(), refused: false }),
        Receiver::Failing(reason) => Some(Notice { text: words.test_not_posted(reason), refused: true }),
    };
    let notices: Vec<Notice> = mail.into_iter().chain(url).collect();
    if notices.is_empty() { vec![Notice { text: words.test_nowhere().into(), refused: true }] } else { notices }
}

pub(crate) async fn show(
    Administrator(session): Administrator,
    shop: Data<Shop>,
    operations: Data<Operations>,
    request: HttpRequest,
) -> HttpResponse {
    let receivers = operations.alarms.receivers(visitor::texts(&request));
    private_page(StatusCode::OK, &AlarmsPage::new(&shop, &operations, &request, &session, receivers))
}

pub(crate) async fn send_test(
    shop: Data<Shop>,
    operations: Data<Operations>,
    request: HttpRequest,
    AdministratorForm(session, _): AdministratorForm<NoFields>,
) -> Result<HttpResponse, PageRefusal> {
    let texts = visitor::texts(&request);
    let results = Box::pin(operations.alarms.send_test(texts, &session.who().to_string())).await;
    let notices = test_notices(texts, shop.settings.current().text(Setting::Email), &results);
    let page = AlarmsPage { notices, ..AlarmsPage::new(&shop, &operations, &request, &session, results) };
    Ok(private_page(StatusCode::OK, &page))
}

/// The confirmation of the jump that the page has shown.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct ClockForm {
    from_ms: u64,
    to_ms: u64,
}

pub(crate) async fn confirm_clock(
    operations: Data<Operations>,

    AdministratorForm(session, ClockForm { from_ms, to_ms }): AdministratorForm<ClockForm>,
) -> Result<HttpResponse, PageRefusal> {
    operations.alarms.confirm_clock(ClockJump { to_ms, from_ms }, session.who()).await?;
    Ok(see_other(PAGE))
}
