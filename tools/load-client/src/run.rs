//! Runs a plan from the first request to the outcome.

use crate::drive::RunContext;
use crate::error::ClientError;
use crate::outcome::{Audit, Check, Load, Outcome};
use crate::plan::Plan;
use crate::progress::Progress;
use crate::script::Crowd;
use crate::shop::{Connection, Shop};
use crate::title_picker::{TitlePicker, stock};
use crate::{audit, experiment, faults};
use domain::ItemId;
use public_api::v1::Book;
use std::sync::Arc;
use std::time::{Instant, SystemTime, UNIX_EPOCH};

/// Runs `plan` until its end or until it is `interrupted`, and audits the orders.
///
/// # Errors
/// When the shop can't be reached or lists no books, or a planned fault fails. Failed requests are counted and are no
/// errors.
pub async fn run(
    plan: &Plan,
    progress: Progress,
    interrupted: impl Future<Output = ()>,
) -> Result<Outcome, ClientError> {
    if let Some(faults) = &plan.faults {
        faults.check().await?;
    }
    let shop = Arc::new(Shop::at(&plan.target).await?);
    progress.says("listing the shop's books");
    let mut books = Connection::new(&shop).books(plan.titles).await?;
    let before = stock(&books);
    if let Some(topic) = &plan.topic {
        books.retain(|book| book.topic.as_deref() == Some(topic));
    }
    let title_picker = TitlePicker::from_books(&books, plan.seed)
        .ok_or_else(|| ClientError::new("the shop has no books, or none with this topic"))?;
    let crowd = crowd(plan, &title_picker, &books)?;
    let began_ms = now_ms() + u64::try_from(plan.warm_up.as_millis()).unwrap_or(u64::MAX);
    let run_context = Arc::new(RunContext::new(shop, title_picker, crowd, plan.warm_up, plan.span));
    let customers = async {
        match plan.load {
            Load::Clients(clients) if plan.scenario.is_experiment() => {
                experiment::goes(&run_context, plan.scenario, clients).await;
            }
            load => run_context.fills(load).await,
        }
    };
    let faults = async {
        match &plan.faults {
            Some(faults) => faults.happen(&run_context).await,
            None => Ok(Vec::new()),
        }
    };
    let stopped = async {
        tokio::select! {
            () = interrupted => run_context.stop(),
            () = tokio::time::sleep_until(run_context.ends.into()) => {}
        }
        Instant::now()
    };
    let ((), faults, (), ended) = tokio::join!(customers, faults, progress.follow(&run_context), stopped);
    let faults = faults?;
    progress.says("auditing the orders");
    let audit = audit::audit(&run_context, &before, plan.titles).await.unwrap_or_else(|error| failed_audit(&error));
    let counted = ended.saturating_duration_since(run_context.starts).min(plan.span);
    let recorder = run_context.recorder();
    let (series, timeline) = (recorder.series(counted), recorder.timeline());
    let mut findings = experiment::findings(&series);
    findings.extend(faults::findings(&faults, &timeline));
    Ok(Outcome {
        scenario: plan.scenario.to_string(),
        target: plan.target.clone(),
        load: plan.load,
        seed: plan.seed,
        began_ms,
        seconds: counted.as_secs_f64(),
        series,
        timeline,
        faults,
        findings,
        audit,
    })
}

/// Returns the current time in Unix milliseconds.
#[expect(clippy::disallowed_methods, reason = "a run only records when it began")]
pub fn now_ms() -> u64 {
    let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    u64::try_from(now.as_millis()).unwrap_or(u64::MAX)
}

/// Returns the audit of a shop that can't be reached after the run: its check fails.
fn failed_audit(error: &ClientError) -> Audit {
    let says = "the stock can be read after the run".to_owned();
    Audit { checks: vec![Check { says, held: false, detail: error.to_string() }], ..Audit::default() }
}

/// Creates the customers of the plan, with the title and topic that the scenario needs.
fn crowd(plan: &Plan, title_picker: &TitlePicker, books: &[Book]) -> Result<Crowd, ClientError> {
    let title = match plan.title {
        Some(id) => {
            books.iter().find(|book| book.id.0 == id).map(|book| (book.id, book.topic.clone())).ok_or_else(|| {
                ClientError::new(format!("title {id}: it is not among the first {} titles of the shop", plan.titles))
            })?
        }
        None => (title_picker.fullest().id, title_picker.fullest().topic.as_deref().map(str::to_owned)),
    };
    let (title, topic): (ItemId, Option<String>) = title;
    let topic = plan.topic.clone().or(topic).unwrap_or_default();
    Ok(Crowd::new(plan.scenario, title, topic.into(), plan.seed, rand::random()))
}
