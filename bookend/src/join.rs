//! `bookend host`: another machine joins the shop, over SSH or with a one-time code.
//!
//! The code has the address of this machine and a key. Both ends derive a certificate authority from the key, as replicas do
//! from the cluster's token, so only a machine with the code gets the files.

use crate::machine_files::MachineFiles;
use crate::out::say;
use crate::shop::{Shop, failed};
use crate::signals::Signals;
use actix_web::web::{self, Data, Json};
use config::{Host, Member, ReplicaName, Secrets, Tier};
use derive_more::Display;
use peers::Caller;
use serde_json::Value;
use serve::command_line::Fatal;
use serve::{Insider, Limits, Readiness, Server};
use std::str::FromStr;
use std::time::Duration;
use tokio::sync::Notify;
use wire::call::Call as _;

/// How long a code can be used.
const VALID_FOR: Duration = Duration::from_mins(10);

wire::calls! {
    struct ReadFiles -> MachineFiles = get("/files").timeout(Duration::from_secs(10));
}

/// A one-time code, such as `192.0.2.10:40123/0f3a…`.
#[derive(Clone, Debug, PartialEq, Eq, Display)]
#[display("{}/{}", self.host.with_port(self.port), self.key)]
pub(crate) struct Code {
    host: Host,
    port: u16,
    key: String,
}

impl FromStr for Code {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let (address, key) = text.trim().split_once('/').ok_or("a code consists of an address, a slash and a key")?;
        let parse = |(host, port): (&str, &str)| host.trim_matches(['[', ']']).parse().ok().zip(port.parse().ok());
        let (host, port) =
            address.rsplit_once(':').and_then(parse).ok_or("the part before the slash is not an address")?;
        let is_key = key.len() == 32 && key.bytes().all(|byte| byte.is_ascii_hexdigit());
        if is_key { Ok(Self { host, port, key: key.to_owned() }) } else { Err("the key after the slash is incomplete") }
    }
}

/// Lets commands start replicas without data on this machine, over SSH.
pub(crate) async fn add(shop: &Shop, host: &Host) -> Result<(), Fatal> {
    let roster = shop.roster()?;
    let machine = shop.other_machines(&roster).into_iter().find(|machine| machine.host == *host);
    let machine = machine.ok_or_else(|| {
        Fatal::Usage(format!("{} has no replica on another machine with the address {host}", shop.env_cfg.display()))
    })?;
    machine.add().await?;
    say(format_args!(
        "{host} was added: `bookend up` starts its replicas, and `bookend reload` tells the other replicas about them."
    ));
    Ok(())
}

/// Offers the files of the shop, and ends when another machine has them.
pub(crate) async fn invite(shop: &Shop, port: u16) -> Result<(), Fatal> {
    let roster = shop.roster()?;
    let here = roster.members().iter().find(|member| shop.is_on_this_machine(member) && !member.host.is_local_only());
    let here = here.ok_or_else(|| {
        let env_cfg = shop.env_cfg.display();
        Fatal::Usage(format!("{env_cfg} has no replica on this machine with an address that other machines can reach"))
    })?;
    let files = serde_json::to_value(MachineFiles::read(shop, &roster)?).map_err(failed)?;
    let key = Secrets::new_code().map_err(failed)?;
    let member = Member { port, ..here.clone() };
    let readiness = Readiness::new(&member.name);
    let limits = Limits { workers: 1, ..Limits::default() };
    let (host, secrets) = (member.host.clone(), Secrets::of_code(&key));
    let offered = Data::new((files, Notify::new()));
    let offer = offered.clone();
    let bound = Server { member, secrets, certificate: None, readiness, limits }.bind(move |config| {
        config.app_data(offer.clone()).route(ReadFiles::ROUTE.path, web::get().to(hand_over));
    })?;
    let code = Code { host, port: bound.address().port(), key };
    say(format_args!("Run this on the other machine within {} minutes:\n", VALID_FOR.as_secs() / 60));
    say(format_args!("  bookend host join {code}\n"));
    say("Leave this command running until that machine has joined.");
    let mut signals = Signals::listen()?;
    let stopper = bound.stopper();
    let served = tokio::spawn(bound.run());
    let outcome = tokio::select! {
        () = offered.1.notified() => {
            say("The other machine has received the shop's files.");
            Ok(())
        }
        () = tokio::time::sleep(VALID_FOR) => Err(Fatal::Failed("no machine has joined: the code has expired".into())),
        _ = signals.next() => Err(Fatal::Failed("no machine has joined".into())),
    };
    stopper.stop();
    drop(served.await);
    outcome
}

/// Sends the files once.
async fn hand_over(_: Insider, offered: Data<(Value, Notify)>) -> Json<Value> {
    offered.1.notify_one();
    Json(offered.0.clone())
}

/// Fetches the files of the shop.
pub(crate) async fn join(shop: &mut Shop, code: &Code) -> Result<(), Fatal> {
    let name: ReplicaName = Tier::Frontend.first();
    let (tier, letter) = (name.tier(), name.letter());
    let from = Member { tier, letter, name: name.clone(), host: code.host.clone(), port: code.port };
    let caller = Caller::new(&Secrets::of_code(&code.key), &name);
    let files = caller.call(&from, &ReadFiles).await.map_err(|error| {
        Fatal::Failed(format!(
            "the shop's files can't be fetched: {error}. A code works once and expires after ten minutes"
        ))
    })?;
    store(shop, &files)?;
    say(format_args!("This machine has joined the shop. The replicas are listed in {}.", shop.env_cfg.display()));
    say("Run `bookend up --here` to start this machine's replicas.");
    Ok(())
}

/// Stores the files that another machine has sent.
pub(crate) fn store(shop: &mut Shop, files: &MachineFiles) -> Result<(), Fatal> {
    files.admit(shop)?;
    // The machine gets its data from the others, so a restore that was given up no longer counts.
    drop(std::fs::remove_file(shop.paths.unfinished_restore()));
    files.store(shop)
}

#[cfg(test)]
mod tests {
    use super::Code;

    #[test]
    fn a_code_is_equal_after_formatting_and_parsing() {
        let key = "0123456789abcdef0123456789abcdef";
        for address in ["192.0.2.10:40123", "[2001:db8::1]:1"] {
            let text = format!("{address}/{key}");
            assert_eq!(text.parse::<Code>().expect("a code").to_string(), text);
        }
        for wrong in ["", "192.0.2.10:40123", "192.0.2.10/0123", &format!("192.0.2.10/{key}"), "shop:1/0123"] {
            assert!(wrong.parse::<Code>().is_err(), "{wrong}");
        }
    }
}
