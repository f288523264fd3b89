//! Decides when alarms begin and end, and what is to be announced. Pure; times are Unix milliseconds.
//!
//! An *episode* is an alarm from its beginning to its end. The record has the last episode of each fault, and what each channel
//! was told last. Two records always merge, so any frontend can continue the work of another.

use super::fault::Fault;
use super::timers::Timers;
use domain::DAY_MS;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The shortest and the longest time without its fault that ends an episode. A frontend that starts needs the shortest to see all.
const QUIET_MS: (u64, u64) = (3000, DAY_MS / 2);
/// The factor by which that time grows whenever a fault returns within a day.
const QUIET_FACTOR: u64 = 4;
/// The shortest and the longest wait for further changes, so that the replicas of one machine are in one notice.
const GATHER_MS: (u64, u64) = (1500, 15_000);
/// Maximum number of such waits in a row.
const MAX_GATHERINGS: u64 = 4;

/// A way to the owner.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Channel {
    Mail,
    Url,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
struct Start {
    since_ms: u64,
    /// When the fault became an alarm.
    raised_ms: u64,
    /// The episodes before this one that followed each other within a day.
    relapses: u32,
    fault: Fault,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
struct End {
    until_ms: u64,
    /// When the fault had stayed away for long enough.
    closed_ms: u64,
}

/// What a channel was told. A later announcement is the greater one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
struct Announcement {
    episode: u64,
    is_end: bool,
    /// Counts the announcements on the channel, because the clock may have been set back between two.
    #[serde(default)]
    serial: u64,
    at_ms: u64,
}

/// The last episode of a fault.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Episode {
    number: u64,
    start: Start,
    end: Option<End>,
    /// When it was last announced, and with which details. Its end names the same.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    announced: Option<(u64, Fault)>,
    /// They may be about earlier episodes.
    announcements: BTreeMap<Channel, Announcement>,
}

/// The episodes by the keys of their faults. Those that have ended stay, so that an old record can't open them again.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Record(BTreeMap<String, Episode>);

/// What a notice says about an alarm.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Phase {
    Beginning,
    Reminder { previous_ms: u64 },
    End { until_ms: u64 },
}

/// An alarm in a notice.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct News {
    pub(super) fault: Fault,
    pub(super) since_ms: u64,
    pub(super) phase: Phase,
    episode: u64,
}

/// One message to a channel.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Notice {
    pub(super) news: Vec<News>,
    /// When its oldest news arose.
    pub(super) arose_ms: u64,
}

impl Notice {
    /// Returns a text that is the same for this notice at every frontend, and differs from that of all others.
    pub(super) fn identity(&self) -> String {
        let line = |news: &News| format!("{} {} {} {:?}", news.fault.key(), news.episode, news.since_ms, news.phase);
        self.news.iter().map(line).collect::<Vec<_>>().join("\n")
    }
}

impl Episode {
    fn merge(&mut self, other: Self) {
        for (channel, announcement) in other.announcements {
            self.announce(channel, announcement);
        }
        if other.number > self.number {
            (self.number, self.start, self.end) = (other.number, other.start, other.end);
            self.announced = other.announced;
        } else if other.number == self.number {
            self.start = other.start.min(self.start.clone());
            self.end = self.end.max(other.end);
            self.announced = self.announced.take().max(other.announced);
        }
    }

    fn announce(&mut self, channel: Channel, announcement: Announcement) {
        let last = self.announcements.entry(channel).or_insert(announcement);
        *last = announcement.max(*last);
    }

    /// Returns how long its fault has to stay away. The time grows, so that a fault that comes and goes is one alarm.
    fn quiet_ms(&self, after_ms: u64) -> u64 {
        after_ms.saturating_mul(QUIET_FACTOR.saturating_pow(self.start.relapses)).clamp(QUIET_MS.0, QUIET_MS.1)
    }

    /// Returns what a channel has yet to learn, and since when.
    fn phase(&self, channel: Channel, is_present: bool, now_ms: u64) -> Option<(Phase, u64)> {
        let last = self.announcements.get(&channel);
        if let Some(End { until_ms, closed_ms }) = self.end {
            let is_due = match last {
                Some(last) if !last.is_end => true,
                Some(last) if last.episode == self.number => false,
                // The channel has missed the whole episode. One that is set up later gets no old news.
                _ => now_ms < closed_ms.saturating_add(DAY_MS),
            };
            return is_due.then_some((Phase::End { until_ms }, closed_ms));
        }
        if channel == Channel::Mail && matches!(self.start.fault, Fault::Mail(_)) {
            return None;
        }
        let Some(last) = last.filter(|last| last.episode == self.number) else {
            return Some((Phase::Beginning, self.start.raised_ms));
        };
        let due_ms = last.at_ms.saturating_add(DAY_MS);
        // A clock that was set back must not put reminders off. But that is just how its own alarm ends.
        let was_set_back = last.at_ms > now_ms + DAY_MS && !matches!(self.start.fault, Fault::Clock { .. });
        (is_present && (now_ms >= due_ms || was_set_back))
            .then_some((Phase::Reminder { previous_ms: last.at_ms }, due_ms))
    }
}

impl Record {
    /// Adds the record of another frontend.
    pub(super) fn merge(&mut self, other: Self) {
        for (key, episode) in other.0 {
            match self.0.get_mut(&key) {
                Some(own) => own.merge(episode),
                None => drop(self.0.insert(key, episode)),
            }
        }
    }

    /// Returns the faults whose episodes have not ended.
    pub(super) fn open_faults(&self) -> impl Iterator<Item = &Fault> {
        self.0.values().filter(|episode| episode.end.is_none()).map(|episode| &episode.start.fault)
    }

    /// Returns since when a fault is there, if its episode has not ended.
    pub(super) fn open_since_ms(&self, key: &str) -> Option<u64> {
        self.0.get(key).filter(|episode| episode.end.is_none()).map(|episode| episode.start.since_ms)
    }

    /// Begins and ends episodes. Only the first frontend does, because two may see different things.
    pub(super) fn update(&mut self, timers: &Timers, after_ms: u64, now_ms: u64) {
        for (fault, since_ms) in timers.expired(after_ms) {
            let start = Start { since_ms, raised_ms: now_ms, relapses: 0, fault: fault.clone() };
            let first =
                Episode { number: 1, start: start.clone(), end: None, announced: None, announcements: BTreeMap::new() };
            let episode = self.0.entry(fault.key()).or_insert(first);
            if let Some(end) = episode.end.take() {
                let is_recent = now_ms < end.closed_ms.saturating_add(DAY_MS);
                let relapses = if is_recent { episode.start.relapses.saturating_add(1) } else { 0 };
                episode.number = episode.number.saturating_add(1);
                episode.start = Start { relapses, ..start };
                episode.announced = None;
            }
        }
        for (key, episode) in self.0.iter_mut().filter(|(_, episode)| episode.end.is_none()) {
            let until_ms = timers.last_seen_ms(key);
            if now_ms.saturating_sub(until_ms) >= episode.quiet_ms(after_ms) {
                episode.end = Some(End { until_ms, closed_ms: now_ms });
            }
        }
    }

    /// Returns the notice that is due on a channel.
    pub(super) fn notice(&self, channel: Channel, timers: &Timers, after_ms: u64, now_ms: u64) -> Option<Notice> {
        let due = self.0.iter().filter_map(|(key, episode)| {
            let present = timers.present(key).map(|(fault, _)| fault);
            let (phase, arose_ms) = episode.phase(channel, present.is_some(), now_ms)?;
            let announced = episode.announced.as_ref().map(|(_, fault)| fault);
            let fault = present.filter(|_| episode.end.is_none()).or(announced).unwrap_or(&episode.start.fault).clone();
            Some((News { fault, since_ms: episode.start.since_ms, phase, episode: episode.number }, arose_ms))
        });
        let (news, moments): (Vec<News>, Vec<u64>) = due.unzip();
        let oldest_ms = *moments.iter().min()?;
        let newest_ms = *moments.iter().max()?;
        let gather_ms = (after_ms / 8).clamp(GATHER_MS.0, GATHER_MS.1);
        // The distance, because the clock of another frontend may be far ahead.
        let is_complete =
            now_ms.abs_diff(newest_ms) >= gather_ms || now_ms.abs_diff(oldest_ms) >= MAX_GATHERINGS * gather_ms;
        is_complete.then_some(Notice { news, arose_ms: oldest_ms })
    }

    /// Records that a channel has taken a notice.
    pub(super) fn announce(&mut self, channel: Channel, notice: &Notice, at_ms: u64) {
        for news in &notice.news {
            let is_end = matches!(news.phase, Phase::End { .. });
            if let Some(episode) = self.0.get_mut(&news.fault.key()) {
                let serial = episode.announcements.get(&channel).map_or(0, |last| last.serial.saturating_add(1));
                episode.announce(channel, Announcement { episode: news.episode, is_end, serial, at_ms });
                if !is_end && episode.number == news.episode {
                    episode.announced = Some((at_ms, news.fault.clone()));
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use domain::{DAY_S, MINUTE_S};

    const AFTER_MS: u64 = 120_000;

    /// A frontend with a clock that ticks in seconds.
    struct Frontend {
        timers: Timers,
        record: Record,
        now_ms: u64,
        channel: Option<Channel>,
    }

    impl Frontend {
        fn new() -> Self {
            Self { timers: Timers::new(0), record: Record::default(), now_ms: 0, channel: Some(Channel::Mail) }
        }

        /// Returns a frontend that starts now, with the record of this one.
        fn successor(&self) -> Self {
            let file = serde_json::to_string(&self.record).expect("JSON");
            let record = serde_json::from_str(&file).expect("a record");
            Self { timers: Timers::new(self.now_ms), record, ..*self }
        }

        /// Lets time pass with these faults, and returns the notices.
        fn run(&mut self, seconds: u64, faults: &[Fault]) -> Vec<String> {
            let mut notices = Vec::new();
            for _ in 0..seconds {
                self.now_ms += 1000;
                self.timers.advance(faults.to_vec(), AFTER_MS, self.now_ms);
                self.record.update(&self.timers, AFTER_MS, self.now_ms);
                let Some(channel) = self.channel else { continue };
                if let Some(notice) = self.record.notice(channel, &self.timers, AFTER_MS, self.now_ms) {
                    self.record.announce(channel, &notice, self.now_ms);
                    notices.push(notice.news.iter().map(summary).collect::<Vec<_>>().join(", "));
                }
            }
            notices
        }
    }

    fn summary(news: &News) -> String {
        let phase = match news.phase {
            Phase::Beginning => "begins",
            Phase::Reminder { .. } => "lasts",
            Phase::End { .. } => "ends",
        };
        format!("{} {phase}", news.fault.subject()).trim().to_owned()
    }

    fn down(name: &str) -> Fault {
        Fault::Replica { name: name.into(), machine: None, reason: None, stand_in: None }
    }

    const NONE: [&str; 0] = [];

    #[test]
    fn an_alarm_is_announced_when_it_begins_daily_and_when_it_ends() {
        let mut frontend = Frontend::new();
        assert_eq!(frontend.run(2 * MINUTE_S, &[down("cartA")]), NONE);
        assert_eq!(frontend.run(DAY_S, &[down("cartA")]), ["cartA begins"]);
        assert_eq!(frontend.run(DAY_S + MINUTE_S, &[down("cartA")]), ["cartA lasts", "cartA lasts"]);
        assert_eq!(frontend.run(2 * DAY_S, &[]), ["cartA ends"]);
    }

    #[test]
    fn restarts_are_no_alarm_but_a_crash_loop_is() {
        let notices = |down_s, up_s| {
            let mut frontend = Frontend::new();
            let cycle = |_| [frontend.run(down_s, &[down("cartA")]), frontend.run(up_s, &[])].concat();
            (0..50).flat_map(cycle).collect::<Vec<_>>()
        };
        assert_eq!(notices(100, 200), NONE);
        assert_eq!(notices(20, 2), ["cartA begins"]);
    }

    #[test]
    fn a_fault_that_comes_and_goes_does_not_flood() {
        let mut frontend = Frontend::new();
        let cycle = |_| [frontend.run(5 * MINUTE_S, &[down("cartA")]), frontend.run(10 * MINUTE_S, &[])].concat();
        let notices: Vec<_> = (0..90).flat_map(cycle).collect();
        assert_eq!(notices, ["cartA begins", "cartA ends", "cartA begins", "cartA ends", "cartA begins"]);
        assert_eq!(frontend.run(2 * DAY_S, &[]), ["cartA ends"]);

        frontend.run(5 * MINUTE_S, &[down("cartA")]);
        assert_eq!(frontend.run(3 * MINUTE_S, &[]), ["cartA ends"], "a quiet day forgives");
    }

    #[test]
    fn replicas_that_fail_together_share_a_notice() {
        let mut frontend = Frontend::new();
        frontend.run(5, &[down("orderB")]);
        assert_eq!(frontend.run(600, &[down("orderB"), down("cartB")]), ["cartB begins, orderB begins"]);
        frontend.run(10, &[down("orderB")]);
        assert_eq!(frontend.run(600, &[]), ["cartB ends, orderB ends"]);
    }

    #[test]
    fn another_frontend_continues_and_an_old_record_changes_nothing() {
        let mut first = Frontend::new();
        assert_eq!(first.run(600, &[down("cartA")]), ["cartA begins"]);
        let mut second = first.successor();
        assert_eq!(second.run(600, &[down("cartA")]), NONE);
        assert_eq!(second.run(600, &[]), ["cartA ends"]);

        let ended = second.record.clone();
        second.record.merge(first.record.clone());
        first.record.merge(ended.clone());
        assert_eq!([first.record, second.record], [ended.clone(), ended]);
    }

    #[test]
    fn the_sides_of_a_split_agree_afterwards() {
        let [mut one, mut other] = [Frontend::new(), Frontend::new()];
        other.run(30, &[]);
        assert_eq!(one.run(630, &[down("cartA")]), other.run(600, &[down("cartA")]));
        let before = one.record.clone();
        one.record.merge(other.record.clone());
        other.record.merge(before);
        assert_eq!(one.record, other.record);
        assert_eq!(one.run(600, &[]), ["cartA ends"]);
    }

    #[test]
    fn the_end_names_what_the_beginning_has_named() {
        let disk = |names: &[&str]| {
            let replicas = names.iter().map(ToString::to_string).collect();
            [Fault::Disk { machine: None, replicas, free_bytes: 0, is_limit: false, is_full: false }]
        };
        let mut frontend = Frontend::new();
        frontend.run(125, &disk(&["cartA"]));
        assert_eq!(frontend.run(600, &disk(&["cartA", "cartB"])), ["cartA, cartB begins"]);
        assert_eq!(frontend.successor().run(600, &[]), ["cartA, cartB ends"]);
    }

    #[test]
    fn a_hidden_fault_does_not_end() {
        let mut frontend = Frontend::new();
        frontend.run(600, &[down("cartA")]);
        for _ in 0..10 {
            assert_eq!(frontend.run(MINUTE_S, &[]), NONE);
            frontend.timers.hold(&down("cartA").key());
        }
        assert_eq!(frontend.run(600, &[]), ["cartA ends"]);
    }

    #[test]
    fn a_channel_that_has_failed_learns_the_news_of_the_last_day() {
        let mut frontend = Frontend { channel: None, ..Frontend::new() };
        frontend.run(600, &[down("cartA")]);
        frontend.run(DAY_S, &[down("cartB")]);
        frontend.run(600, &[down("cartC")]);
        for channel in [Channel::Url, Channel::Mail] {
            frontend.channel = Some(channel);
            assert_eq!(frontend.run(600, &[down("cartC")]), ["cartB ends, cartC begins"]);
        }
    }

    #[test]
    fn only_the_end_of_an_alarm_about_mail_is_mailed() {
        let mail = [Fault::Mail(BTreeMap::new())];
        let mut frontend = Frontend::new();
        assert_eq!(frontend.run(600, &mail), NONE);
        assert_eq!(Frontend { channel: Some(Channel::Url), ..frontend.successor() }.run(600, &mail), ["begins"]);
        assert_eq!(frontend.run(600, &[]), ["ends"]);
    }

    #[test]
    fn alarms_last_and_end_after_the_clock_was_set_back() {
        let mut frontend = Frontend { now_ms: 400 * DAY_MS, ..Frontend::new() };
        assert_eq!(frontend.run(5 * MINUTE_S, &[down("cartA"), down("cartB")]), ["cartA begins, cartB begins"]);
        frontend.now_ms = DAY_MS;
        assert_eq!(frontend.run(5 * MINUTE_S, &[down("cartA")]), ["cartA lasts", "cartB ends"]);
    }
}
