//! The off-site copy in the launcher. This file has the process that sends one file. A frontend starts it for each file, so that
//! neither its memory nor its faults affect customers.

mod accept_loss;
mod comparison;
pub(crate) mod folder;
mod loss;
mod recovery_file;
mod sender;
mod sent_chain;
mod status;

pub(crate) use accept_loss::accept_loss;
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
    let Request { job, target, env_cfg } = serde_json::from_str(&line).map_err(failed)?;
    launch::end_with_parent();
    blocking(move || {
        let result = Sender::new(shop, target, env_cfg).and_then(|sender| match job {
            Job::Resume => sender.resume(),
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
