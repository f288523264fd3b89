//! Runs the commands of tiers on threads of the test, for shops that need no second process.

use crate::online;
use cluster::Tier;
use futures::future::LocalBoxFuture;
use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
use std::collections::BTreeMap;
use std::ffi::OsString;
use std::panic;
use std::sync::Once;
use std::thread::{self, JoinHandle};
use tokio::sync::oneshot;

/// Executes a command line of a tier. A test program provides it, so that this crate and the other test programs are not compiled
/// again after each change of a tier.
pub type Tiers = fn(Tier, Vec<OsString>) -> LocalBoxFuture<'static, Result<(), String>>;

/// A command with a thread and a runtime of its own. Dropping it ends the command and its tasks.
#[derive(Debug)]
pub(crate) struct CommandThread {
    result: oneshot::Receiver<()>,
    thread: Option<JoinHandle<()>>,
}

impl CommandThread {
    pub(crate) fn start<'a>(tiers: Tiers, tier: Tier, arguments: impl Iterator<Item = &'a str>) -> Self {
        static PREPARATION: Once = Once::new();
        PREPARATION.call_once(prepare_process);
        let arguments = std::iter::once(tier.as_str()).chain(arguments).map(OsString::from).collect();
        let (mut sender, result) = oneshot::channel();
        let thread = thread::spawn(move || {
            let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(2).enable_all().build();
            runtime.expect("a runtime").block_on(async {
                tokio::select! {
                    result = tiers(tier, arguments) => result.unwrap_or_else(|error| panic!("{tier}: {error}")),
                    () = sender.closed() => (),
                }
            });
            // Nobody waits for a command that was dropped.
            let _ = sender.send(());
        });
        Self { result, thread: Some(thread) }
    }

    /// Waits until the command has succeeded.
    pub(crate) async fn wait(mut self) {
        (&mut self.result).await.expect("the command succeeds");
    }
}

impl Drop for CommandThread {
    fn drop(&mut self) {
        self.result.close();
        // A thread that has panicked has printed why.
        drop(self.thread.take().map(JoinHandle::join));
    }
}

/// Allows for replicas that are dropped instead of stopped. Some of their threads and files stay until the process ends.
fn prepare_process() {
    // Without cargo-nextest, all tests share one process, which then needs some thousand files. A system that refuses more keeps
    // its limit.
    let limit = getrlimit(Resource::Nofile);
    let _ = setrlimit(Resource::Nofile, Rlimit { current: limit.maximum, ..limit });
    // The thread of a search index ends with a panic when its runtime is gone. That would distract from the failure of a test.
    let report = panic::take_hook();
    panic::set_hook(Box::new(move |panic| {
        if !panic.payload_as_str().is_some_and(|message| message.ends_with("it is being shutdown.")) {
            report(panic);
        }
    }));
}

/// Returns the flags of a frontend that stand for these environment variables. Threads share one environment.
pub(crate) fn frontend_flags(variables: &[(String, String)]) -> Vec<String> {
    // No test reaches Stripe, whatever key it saves.
    let mut flags = BTreeMap::from([("--stripe-api-url", online::closed_url())]);
    for (name, value) in variables {
        let flag = match name.as_str() {
            online::API_URL => "--stripe-api-url",
            "SHOP_CURRENCY" => "--currency",
            _ => panic!("{name} needs a shop with processes: move this test to tests/tests/shop"),
        };
        flags.insert(flag, value.clone());
    }
    flags.into_iter().map(|(flag, value)| format!("{flag}={value}")).collect()
}
