//! Queries all cart replicas for the commands of an operator.

use config::Member;
use futures::future::join_all;
use peers::{CallError, Caller};
use serve::command_line::{Fatal, ReplicaConfig};
use wire::calls::{CountObjects, ReadLayout};
use wire::cart::{BucketCounts, Layouts};

/// All cart replicas in env.cfg.
pub(super) struct CartReplicas<'a> {
    pub(super) caller: Caller,
    pub(super) members: Vec<&'a Member>,
}

impl<'a> CartReplicas<'a> {
    pub(super) fn from_configs(configs: &'a [ReplicaConfig]) -> Result<Self, Fatal> {
        let first = configs.first().ok_or_else(|| Fatal::Usage("env.cfg has no cart replica".into()))?;
        let caller = Caller::new(&first.secrets, &first.member.name);
        Ok(Self { caller, members: configs.iter().map(|config| &config.member).collect() })
    }

    /// Returns the latest layouts that any answering replica knows, and that replica.
    pub(super) async fn layouts(&self) -> Result<(Layouts, &'a Member), Fatal> {
        let requests = self.members.iter().map(|member| self.caller.call(member, &ReadLayout));
        let answers = join_all(requests).await;
        let errors: Vec<String> =
            answers.iter().filter_map(|answer| answer.as_ref().err()).map(CallError::to_string).collect();
        let reported =
            self.members.iter().zip(answers).filter_map(|(member, answer)| Some((answer.ok()?.layouts, *member)));
        reported
            .max_by_key(|(layouts, _)| layouts.epoch())
            .ok_or_else(|| Fatal::Failed(format!("can't get the layout from any cart replica: {}", errors.join("; "))))
    }

    /// The objects per bucket of each replica, by name; `None` if it did not answer.
    pub(super) async fn bucket_counts(&self) -> Vec<(&'a str, Option<BucketCounts>)> {
        let requests = self.members.iter().map(async |member| {
            let counts = self.caller.call(member, &CountObjects).await;
            (member.name.as_str(), counts.ok())
        });
        join_all(requests).await
    }
}
