//! `proof`: the command line of the model checker and the simulator.

use clap::{Args, Parser, Subcommand};
use parking_lot::Mutex;
use proof::balances;
use proof::catalog::Fault;
use proof::checker::{Explored, Limits, explore_balance, explore_payment, explore_shop};
use proof::explore::{Budget, Model};
use proof::payments::{self, Rule, Scenario, Story};
use proof::simulation::{Lives, live, live_many};
use std::process::ExitCode;
use std::time::{Duration, Instant};

/// Verify the shop's protocol with a model checker or random simulations.
#[derive(Parser)]
struct Arguments {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    /// Simulate many shops, one for each seed. Exit status 1 if a check fails.
    Simulate {
        /// Number of simulations.
        #[arg(long, default_value_t = 1000)]
        lives: u64,
        /// First seed; the others follow it.
        #[arg(long, default_value_t = 0)]
        from: u64,
        /// Repeat the simulation of this seed and print each step.
        #[arg(long, conflicts_with_all = ["lives", "from"])]
        seed: Option<u64>,
    },
    /// Check every state of a small shop within a time limit. Exit status 1 if a check fails.
    #[command(args_conflicts_with_subcommands = true)]
    Explore {
        #[command(subcommand)]
        subject: Option<Subject>,
        /// Number of catalogs.
        #[arg(long, default_value_t = 3, value_parser = clap::value_parser!(u8).range(2..=3))]
        replicas: u8,
        /// Units of the one book.
        #[arg(long, default_value_t = 2)]
        units: u64,
        /// Number of orders.
        #[arg(long, default_value_t = 3)]
        orders: usize,
        /// How many of the orders wait for their copy.
        #[arg(long, default_value_t = 0)]
        waiting: usize,
        /// Time limit in seconds.
        #[arg(long, default_value_t = 90)]
        seconds: u64,
    },
}

#[derive(Subcommand)]
enum Subject {
    /// Check every state of an order that is paid online. Exit status 1 if a check fails.
    Payments(PaymentArguments),
    /// Check every state of orders that use a gift card or a single-use code. Exit status 1 if a check fails.
    Balances(BalanceArguments),
}

#[derive(Args)]
struct BalanceArguments {
    /// The stories to check. Default: those of the tests in which all properties hold.
    stories: Vec<balances::Story>,
    /// Number of attempts at one time, instead of the story's.
    #[arg(long, value_parser = clap::value_parser!(u8).range(1..=4))]
    attempts: Option<u8>,
    /// Number of order replicas, instead of the story's.
    #[arg(long, value_parser = clap::value_parser!(u8).range(1..=3))]
    replicas: Option<u8>,
    /// Number of catalogs that decide, instead of the story's.
    #[arg(long, value_parser = clap::value_parser!(u8).range(1..=2))]
    deciders: Option<u8>,
    /// The tier that may lose a disk, instead of the story's.
    #[arg(long)]
    lost_disk: Option<balances::Tier>,
    /// Leave out this rule, and show what breaks.
    #[arg(long)]
    without: Option<balances::Rule>,
    /// Time limit for each story, in seconds.
    #[arg(long, default_value_t = 90)]
    seconds: u64,
}

impl BalanceArguments {
    fn scenario(&self, story: balances::Story) -> balances::Scenario {
        let mut scenario = story.scenario();
        scenario.attempts = self.attempts.map_or(scenario.attempts, usize::from);
        scenario.replicas = self.replicas.map_or(scenario.replicas, usize::from);
        scenario.deciders = self.deciders.map_or(scenario.deciders, usize::from);
        scenario.lost_disk = self.lost_disk.or(scenario.lost_disk);
        scenario.without = self.without;
        scenario
    }
}

#[derive(Args)]
struct PaymentArguments {
    /// The stories to check. Default: those of the tests in which all properties hold.
    stories: Vec<Story>,
    /// Number of frontends, instead of the story's.
    #[arg(long, value_parser = clap::value_parser!(u8).range(1..=3))]
    frontends: Option<u8>,
    /// Number of order replicas, instead of the story's.
    #[arg(long, value_parser = clap::value_parser!(u8).range(1..=3))]
    replicas: Option<u8>,
    /// Number of lost disks, instead of the story's.
    #[arg(long)]
    lost_disks: Option<u8>,
    /// Number of the provider's errors, instead of the story's.
    #[arg(long)]
    errors: Option<u8>,
    /// Number of requests that arrive after their timeout, instead of the story's.
    #[arg(long)]
    late_requests: Option<u8>,
    /// Leave out this rule, and show what breaks.
    #[arg(long)]
    without: Option<Rule>,
    /// Time limit for each story, in seconds.
    #[arg(long, default_value_t = 90)]
    seconds: u64,
}

impl PaymentArguments {
    fn scenario(&self, story: Story) -> Scenario {
        let mut scenario = story.scenario();
        scenario.frontends = self.frontends.map_or(scenario.frontends, usize::from);
        scenario.replicas = self.replicas.map_or(scenario.replicas, usize::from);
        scenario.faults.lost_disks = self.lost_disks.unwrap_or(scenario.faults.lost_disks);
        scenario.faults.errors = self.errors.unwrap_or(scenario.faults.errors);
        scenario.faults.late_requests = self.late_requests.unwrap_or(scenario.faults.late_requests);
        scenario.without = self.without;
        scenario
    }
}

fn main() -> ExitCode {
    match Arguments::parse().command {
        Command::Simulate { seed: Some(seed), .. } => print_life(seed),
        Command::Simulate { lives, from, seed: None } => simulate(from, lives),
        Command::Explore { subject: Some(Subject::Payments(arguments)), .. } => check_payments(&arguments),
        Command::Explore { subject: Some(Subject::Balances(arguments)), .. } => check_balances(&arguments),
        Command::Explore { subject: None, replicas, units, orders, waiting, seconds } => {
            let budget = Budget {
                gives: 2,
                kills: 1,
                put_backs: 1,
                losses: 1,
                retirements: 1,
                deliveries: 2,
                cancellations: 1,
                stops: 1,
                restocks: 0,
            };
            let model = Model {
                replicas: replicas.into(),
                units,
                orders,
                waiting: waiting.min(orders),
                budget,
                ..Model::default()
            };
            run_checker(model, Duration::from_secs(seconds))
        }
    }
}

fn print_life(seed: u64) -> ExitCode {
    let life = live(seed, Fault::None, true);
    for line in &life.trace {
        println!("{line}");
    }
    println!("\nseed {seed}: {} steps, {} confirmed orders", life.steps, life.orders);
    for breach in &life.breaches {
        println!("BROKEN: {breach}");
    }
    if life.breaches.is_empty() { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

fn simulate(from: u64, lives: u64) -> ExitCode {
    let began = Instant::now();
    let last_report = Mutex::new(began);
    println!("{lives} lives, seeds {from} to {}", from + lives.saturating_sub(1));
    let report_progress = |done: u64, _| {
        let mut last_report = last_report.lock();
        if last_report.elapsed() > Duration::from_secs(2) {
            *last_report = Instant::now();
            println!("{done} of {lives} lives, {:.0} a minute", lives_per_minute(done, began));
        }
    };
    let all = live_many(from..from + lives, Fault::None, report_progress);
    report(&all, began);
    if all.broken.is_empty() && all.unreached().is_empty() { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

#[expect(clippy::cast_precision_loss, reason = "a rate for people to read")]
fn lives_per_minute(lives: u64, began: Instant) -> f64 {
    lives as f64 * 60.0 / began.elapsed().as_secs_f64().max(0.001)
}

fn report(lived: &Lives, began: Instant) {
    for (what, lives) in &lived.reached {
        println!("{lives:7} lives reached: {what}");
    }
    for what in lived.unreached() {
        println!("  NEVER reached: {what}");
    }
    let rate = lives_per_minute(lived.lives, began);
    println!(
        "{} lives, {} steps audited, {} confirmed orders, {rate:.0} lives a minute",
        lived.lives, lived.steps, lived.orders
    );
    for life in &lived.broken {
        println!("BROKEN, seed {}: {}", life.seed, life.breaches.join("; "));
        println!("  to repeat it: ./runme.sh simulate --seed {}", life.seed);
    }
    if let Some(first) = lived.broken.first() {
        let trace = live(first.seed, Fault::None, true).trace;
        println!("\nThe end of seed {}:\n{}", first.seed, trace[trace.len().saturating_sub(40)..].join("\n"));
    }
}

fn run_checker(model: Model, within: Duration) -> ExitCode {
    println!("{model:?}");
    let explored = explore_shop(model, Limits::within(within), None);
    print_coverage(&explored);
    for (property, steps) in &explored.breaches {
        println!("BROKEN: {property}, by");
        for step in steps {
            println!("  {step:?}");
        }
    }
    if explored.breaches.is_empty() { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

fn check_payments(arguments: &PaymentArguments) -> ExitCode {
    let stories = if arguments.stories.is_empty() { &Story::TESTED[..] } else { &arguments.stories[..] };
    let limits = Limits { within: Duration::from_secs(arguments.seconds), states: payments::MAX_STATES };
    let mut status = ExitCode::SUCCESS;
    for story in stories {
        let scenario = arguments.scenario(*story);
        println!("{story:?}: {scenario:?}");
        let explored = explore_payment(payments::Model::new(scenario), limits, None);
        print_coverage(&explored);
        for (property, steps) in &explored.breaches {
            status = ExitCode::FAILURE;
            // The checker keeps the last path that it finds, so a run that stops at the first has a shorter one.
            let repetition = explore_payment(payments::Model::new(scenario), limits, Some(*property));
            let shorter = repetition.breaches.iter().find(|(name, _)| name == property);
            let steps = shorter.map_or(steps, |(_, steps)| steps);
            println!("BROKEN: {property}, by\n{}", payments::Model::new(scenario).trace(steps));
        }
    }
    status
}

fn check_balances(arguments: &BalanceArguments) -> ExitCode {
    let stories = if arguments.stories.is_empty() { &balances::Story::TESTED[..] } else { &arguments.stories[..] };
    let limits = Limits { within: Duration::from_secs(arguments.seconds), states: balances::MAX_STATES };
    let mut status = ExitCode::SUCCESS;
    for story in stories {
        let scenario = arguments.scenario(*story);
        println!("{story:?}: {scenario:?}");
        let model = || balances::Model::new(scenario);
        let explored = explore_balance(model(), limits, None);
        print_coverage(&explored);
        for (property, steps) in &explored.breaches {
            status = ExitCode::FAILURE;
            // As above, a run that stops at the first path has a shorter one.
            let repetition = explore_balance(model(), limits, Some(*property));
            let shorter = repetition.breaches.iter().find(|(name, _)| name == property);
            println!("BROKEN: {property}, by\n{}", model().trace(shorter.map_or(steps, |(_, steps)| steps)));
        }
    }
    status
}

fn print_coverage<Action>(explored: &Explored<Action>) {
    println!("{} states{}", explored.states, if explored.exhausted { " (all)" } else { " (stopped at a limit)" });
    for what in &explored.unreached {
        println!("never reached: {what}");
    }
}
