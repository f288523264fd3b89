//! Waits for the host names in `env.cfg`, which may get their addresses only after the machine has booted.

use crate::opener::Opener;
use crate::out::{say, warn};
use crate::shop::Shop;
use config::{Member, Roster};
use serve::command_line::{Fatal, LOOKUP_INTERVAL};
use std::time::Instant;

impl Shop {
    /// Waits for the names that may be this machine's. Others are only mentioned: the shop has to open while a machine is missing.
    pub(crate) async fn wait_for_names(&self, opener: Opener) -> Result<(), Fatal> {
        // The start reports a missing file and its mistakes.
        let Ok(roster) = self.roster() else { return Ok(()) };
        let began = Instant::now();
        let mut has_said = false;
        loop {
            let unknown = roster.look_up_names();
            if unknown.is_empty() {
                return Ok(());
            }
            let names = list(&unknown);
            if !self.may_be_among(&roster, &unknown) {
                warn(format_args!("No address was found for {names}. If that machine exists, check the spelling."));
                return Ok(());
            }
            if opener.start_timeout().is_some_and(|timeout| began.elapsed() > timeout) {
                let file = self.env_cfg.display();
                return Err(Fatal::Failed(format!(
                    "no address was found for {names}. Check the spelling in {file}, and your DNS or /etc/hosts"
                )));
            }
            if !std::mem::replace(&mut has_said, true) {
                say(format_args!("Waiting for the address of {names}."));
            }
            tokio::time::sleep(LOOKUP_INTERVAL).await;
        }
    }

    /// Whether this machine may be one of those whose address is `unknown`.
    fn may_be_among(&self, roster: &Roster, unknown: &[&Member]) -> bool {
        let members = roster.members();
        let is_on_one_machine = members.iter().any(|member| member.host.is_local_only());
        let has_replica = members.iter().any(|member| self.is_on_this_machine(member));
        // Without --here, this may be a machine that only controls the others.
        is_on_one_machine || !has_replica && (self.only_here || unknown.len() == members.len())
    }
}

/// Returns a list such as `shop1 (catalogA_ip), shop2 (catalogB_ip)`, with each name once.
fn list(members: &[&Member]) -> String {
    let is_first = |at: usize| members[..at].iter().all(|earlier| earlier.host != members[at].host);
    let firsts = members.iter().enumerate().filter(|(at, _)| is_first(*at));
    firsts.map(|(_, member)| format!("{} ({}_ip)", member.host, member.name)).collect::<Vec<_>>().join(", ")
}
