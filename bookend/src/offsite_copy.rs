//! Sends one file of the off-site copy. A frontend starts this process for each, so that neither its memory nor its faults affect
//! customers.

mod recovery_file;
mod sender;
mod sent_chain;
mod status;

pub(crate) use recovery_file::write_recovery_file;

use crate::data_checks::blocking;
use crate::out::say;
use crate::shop::{Shop, failed};
use offsite::job::{Job, Message, Request};
use sender::Sender;
use serve::command_line::Fatal;

/// Reads a request from the input, does its job, and writes its progress and its result.
pub(crate) async fn run_job(shop: Shop) -> Result<(), Fatal> {
    let mut line = String::new();
    std::io::stdin().read_line(&mut line).map_err(failed)?;
    let Request { job, target } = serde_json::from_str(&line).map_err(failed)?;
    launch::end_with_parent();
    blocking(move || {
        let result = Sender::new(shop, target).and_then(|sender| match job {
            Job::Increment => sender.send_increment(),
            Job::Base => sender.send_base(),
        });
        report(&result.map_or_else(Message::Failed, Message::Done));
        Ok(())
    })
    .await
}

fn report(message: &Message) {
    say(serde_json::to_string(message).expect("texts and numbers have a JSON form"));
}
