//! Finds the faults in what a frontend sees at one moment, and what they mean for customers. Pure.

use super::fault::{Fault, Machine, PaymentFault, Translations};
use super::unpaid_stock::UnpaidStock;
use super::webhook::CallFailure;
use crate::backups::BackupFault;
use crate::offsite_copy::OffsiteFault;
use backup::status::BackupStage;
use config::{ReplicaName, Tier};
use peers::State;
use serve::certificate::CertificateStatus;
use serve::clock::ClockJump;
use serve::disk::{DiskStatus, Space};
use std::collections::BTreeSet;
use std::net::IpAddr;
use wire::retirement::StrandedAlarm;

/// Replicas that store each cart, if the shop has that many.
const CART_COPIES: usize = 3;

/// What a frontend sees.
#[derive(Debug, Default)]
pub(super) struct Observation {
    /// All replicas, with this frontend.
    pub(super) replicas: Vec<Replica>,
    pub(super) shares_database: bool,
    pub(super) stranded: StrandedAlarm,
    pub(super) overdrawn_cards: u64,
    pub(super) mail: Option<Translations>,
    pub(super) backup: Option<BackupFault>,
    pub(super) offsite: Option<OffsiteFault>,
    /// Whether the off-site copy has not succeeded since this frontend's start.
    pub(super) is_offsite_unconfirmed: bool,
    pub(super) payment: Option<PaymentFault>,
    pub(super) webhook: Option<CallFailure>,
    pub(super) square: Option<shop::till::link::Failure>,
    /// `None` while it can't be measured.
    pub(super) unpaid_stock: Option<UnpaidStock>,
    pub(super) shared_address: Option<IpAddr>,
    pub(super) has_refused_visitor: bool,
    /// The frontends that can't accept connections.
    pub(super) exhausted_frontends: Vec<String>,
    pub(super) now_ms: u64,
}

/// A replica, with what it last reported.
#[derive(Debug)]
pub(super) struct Replica {
    pub(super) name: ReplicaName,
    pub(super) machine: Machine,
    pub(super) state: State,
    /// The catalog that does its work.
    pub(super) stand_in: Option<String>,
    pub(super) disk: Option<DiskStatus>,
    pub(super) certificate: Option<CertificateStatus>,
    pub(super) clock_jump: Option<ClockJump>,
}

/// What customers notice.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Effect {
    NoSales,
    SlowPages,
    BrowserWarning,
    FewerCopies,
    NoCarts,
    LostAddress,
}

impl Replica {
    const fn is_away(&self) -> bool {
        matches!(self.state, State::Down(_) | State::NotReady(_))
    }

    const fn answers(&self) -> bool {
        matches!(self.state, State::Ready | State::NotReady(_))
    }

    fn fault(&self) -> Option<Fault> {
        let reason = match &self.state {
            State::Unknown | State::Ready => return None,
            State::NotReady(reason) => Some(reason.clone()),
            State::Down(_) => None,
        };
        let (machine, stand_in) = (self.machine.clone(), self.stand_in.clone());
        Some(Fault::Replica { name: self.name.to_string(), machine, reason, stand_in })
    }
}

impl Observation {
    pub(super) fn faults(&self) -> Vec<Fault> {
        let mut faults: Vec<Fault> = self.replicas.iter().filter_map(Replica::fault).collect();
        let StrandedAlarm { units, command, settling } = self.stranded.clone();
        faults.extend((units > 0 && !settling).then_some(Fault::Stranded { units, command }));
        let machines: BTreeSet<&Machine> = self.replicas.iter().map(|replica| &replica.machine).collect();
        for machine in machines {
            faults.extend(self.disk_fault(machine.as_deref()));
            faults.extend(self.clock_fault(machine.as_deref()));
        }
        faults.extend(self.mail.clone().map(Fault::Mail));
        faults.extend(self.backup.clone().map(|fault| match fault {
            BackupFault::Failed { failure, .. } => {
                Fault::BackupFailed { is_command: failure.stage == BackupStage::Command, reason: failure.reason }
            }
            BackupFault::Overdue { last_ms } => Fault::BackupOverdue { last_ms },
        }));
        faults.extend(self.offsite.clone().map(Fault::Offsite));
        faults.extend(self.certificate_fault());
        faults.extend(self.payment.map(Fault::Payment));
        faults.extend(self.webhook.map(Fault::Webhook));
        faults.extend(self.square.clone().map(Fault::Square));
        faults.extend((self.overdrawn_cards > 0).then_some(Fault::OverdrawnCards(self.overdrawn_cards)));
        faults.extend(self.unpaid_stock.and_then(UnpaidStock::fault));
        faults.extend(self.shared_address.map(Fault::SharedAddress));
        faults.extend(self.has_refused_visitor.then_some(Fault::VisitorLimit));
        let frontends = self.exhausted_frontends.clone();
        faults.extend((!frontends.is_empty()).then_some(Fault::Connections { frontends }));
        faults
    }

    /// Whether this fault would go unnoticed now, because the replicas that report it are down, or a worse one shows.
    /// Its alarm must not end then.
    pub(super) fn hides(&self, fault: &Fault) -> bool {
        let is_silent = |names: &[String]| {
            let is_named = |replica: &&Replica| names.iter().any(|name| name == replica.name.as_str());
            self.replicas.iter().filter(is_named).any(|replica| !replica.answers())
        };
        match fault {
            Fault::Disk { machine, is_full: false, .. } if self.disk_fault(machine.as_deref()).is_some() => true,
            Fault::Clock { machine, .. } => self.answering_at(machine.as_deref()).next().is_none(),
            Fault::Disk { replicas: names, .. } | Fault::Certificate { frontends: names, .. } => is_silent(names),
            Fault::Stranded { .. } | Fault::OverdrawnCards(_) => !self.in_tier(Tier::Catalog).any(Replica::answers),
            // Their settings are in the cart tier.
            Fault::Mail(_) | Fault::Payment(_) | Fault::Webhook(_) | Fault::Square(_) => self.stops_carts(),
            Fault::UnpaidOrders { .. } => self.unpaid_stock.is_none(),
            Fault::Offsite(_) => self.is_offsite_unconfirmed,
            Fault::Connections { frontends } => is_silent(frontends),
            Fault::Replica { .. }
            | Fault::BackupFailed { .. }
            | Fault::BackupOverdue { .. }
            | Fault::SharedAddress(_)
            | Fault::VisitorLimit => false,
        }
    }

    /// Returns what customers notice. Nothing else counts beside [`Effect::NoSales`].
    pub(super) fn effects(&self) -> Vec<Effect> {
        let is_all_away = |tier| self.in_tier(tier).all(|replica| self.stores_nothing(replica));
        let is_missed = |replica: &Replica| self.stores_nothing(replica) && replica.stand_in.is_none();
        let is_any_away = |tier| self.in_tier(tier).any(is_missed);
        if is_all_away(Tier::Catalog) || is_all_away(Tier::Order) {
            return vec![Effect::NoSales];
        }
        let has_ended = self.certificates().any(|(_, certificate)| certificate.ends_ms < self.now_ms);
        let effects = [
            (Effect::SlowPages, !self.exhausted_frontends.is_empty()),
            (Effect::BrowserWarning, has_ended),
            (Effect::FewerCopies, !self.shares_database && is_any_away(Tier::Catalog)),
            (Effect::NoCarts, self.stops_carts()),
            (Effect::LostAddress, is_any_away(Tier::Frontend)),
        ];
        effects.into_iter().filter_map(|(effect, applies)| applies.then_some(effect)).collect()
    }

    fn stores_nothing(&self, replica: &Replica) -> bool {
        let has_own_data = !self.shares_database && replica.name.tier() != Tier::Frontend;
        replica.is_away() || has_own_data && replica.disk.is_some_and(|disk| disk.is_full())
    }

    fn answering_at(&self, machine: Option<&str>) -> impl Iterator<Item = &Replica> {
        self.replicas.iter().filter(move |replica| replica.machine.as_deref() == machine && replica.answers())
    }

    fn clock_fault(&self, machine: Option<&str>) -> Option<Fault> {
        let jump = self.answering_at(machine).filter_map(|replica| replica.clock_jump).max()?;
        Some(Fault::Clock { machine: machine.map(str::to_owned), jump })
    }

    fn in_tier(&self, tier: Tier) -> impl Iterator<Item = &Replica> {
        self.replicas.iter().filter(move |replica| replica.name.tier() == tier)
    }

    /// Whether some carts may lack their quorum.
    fn stops_carts(&self) -> bool {
        let all = self.in_tier(Tier::Cart).count();
        let away = self.in_tier(Tier::Cart).filter(|replica| self.stores_nothing(replica)).count();
        let fatal = if self.shares_database { all } else { all.min(CART_COPIES).div_ceil(2) };
        away > 0 && away >= fatal
    }

    /// A full disk counts before a limit, because it stops every replica of the machine.
    fn disk_fault(&self, machine: Option<&str>) -> Option<Fault> {
        let fault = |is_limit: bool| {
            let spaces = self.answering_at(machine).filter_map(|replica| {
                let disk = replica.disk.as_ref()?;
                let space = if is_limit { disk.limit.as_ref()? } else { &disk.file_system };
                space.nearly_full.then_some((replica.name.to_string(), space))
            });
            let (replicas, spaces): (Vec<String>, Vec<&Space>) = spaces.unzip();
            let free_bytes = spaces.iter().map(|space| space.free_bytes).min()?;
            let is_full = spaces.iter().any(|space| space.full);
            Some(Fault::Disk { machine: machine.map(str::to_owned), replicas, free_bytes, is_limit, is_full })
        };
        fault(false).or_else(|| fault(true))
    }

    fn certificates(&self) -> impl Iterator<Item = (&Replica, &CertificateStatus)> {
        let answering = self.replicas.iter().filter(|replica| replica.answers());
        answering.filter_map(|replica| Some((replica, replica.certificate.as_ref()?)))
    }

    fn certificate_fault(&self) -> Option<Fault> {
        let unfit: Vec<_> = self.certificates().filter(|(_, status)| status.needs_attention(self.now_ms)).collect();
        let (_, earliest) = unfit.iter().min_by_key(|(_, status)| status.ends_ms)?;
        Some(Fault::Certificate {
            frontends: unfit.iter().map(|(replica, _)| replica.name.to_string()).collect(),
            ends_ms: earliest.ends_ms,
            is_automatic: earliest.automatic,
            ends_soon: earliest.ends_soon(self.now_ms),
            rejection: unfit.iter().find_map(|(_, status)| status.rejection).map(|fault| fault.to_string()),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns a shop in which each replica is on the machine of its letter, and these are down.
    fn shop(down: &[&str]) -> Observation {
        let names = ["catalogA", "catalogB", "orderA", "orderB", "cartA", "cartB", "cartC", "frontend", "frontendB"];
        let replica = |text: &str| {
            let name: ReplicaName = text.parse().expect("a name");
            let state = if down.contains(&text) { State::Down(String::new()) } else { State::Ready };
            Replica {
                machine: Some(name.letter().into()),
                name,
                state,
                stand_in: None,
                disk: None,
                certificate: None,
                clock_jump: None,
            }
        };
        Observation { replicas: names.map(replica).into(), ..Observation::default() }
    }

    #[test]
    fn effects_follow_from_the_replicas_that_are_down() {
        let cases: [(&[&str], &[Effect]); 5] = [
            (&["orderB", "cartB"], &[]),
            (&["catalogB", "frontendB"], &[Effect::FewerCopies, Effect::LostAddress]),
            (&["cartA", "cartC"], &[Effect::NoCarts]),
            (&["orderA", "orderB", "frontendB"], &[Effect::NoSales]),
            (&["catalogA", "catalogB"], &[Effect::NoSales]),
        ];
        for (down, effects) in cases {
            assert_eq!(shop(down).effects(), effects, "{down:?}");
        }
        assert_eq!(Observation { shares_database: true, ..shop(&["catalogB", "cartA", "cartC"]) }.effects(), []);
    }

    #[test]
    fn customers_notice_nothing_of_a_catalog_that_has_a_stand_in() {
        let mut shop = shop(&["catalogB"]);
        shop.replicas[1].stand_in = Some("catalogA".into());
        assert_eq!(shop.effects(), []);
    }

    #[test]
    fn a_disk_is_one_fault_for_its_machine_and_is_hidden_while_that_is_down() {
        let with_full_disk = |mut shop: Observation| {
            for replica in shop.replicas.iter_mut().filter(|replica| replica.name.letter() == 'B') {
                let file_system = Space { free_bytes: 7, total_bytes: 1000, nearly_full: true, full: false };
                replica.disk = Some(DiskStatus { file_system, limit: None });
            }
            shop
        };
        let machine = ["catalogB", "orderB", "cartB", "frontendB"];
        let replicas = machine.map(String::from).into();
        let fault = Fault::Disk { machine: Some("B".into()), replicas, free_bytes: 7, is_limit: false, is_full: false };
        assert!(!shop(&["catalogA"]).hides(&fault));
        assert!(with_full_disk(shop(&machine)).hides(&fault));
        assert_eq!(with_full_disk(shop(&[])).faults(), [fault]);
    }

    #[test]
    fn units_that_are_settling_are_no_fault() {
        let stranded = |settling| StrandedAlarm { units: 3, command: "retire".into(), settling };
        assert_eq!(Observation { stranded: stranded(true), ..shop(&[]) }.faults(), []);
        let fault = Fault::Stranded { units: 3, command: "retire".into() };
        assert_eq!(Observation { stranded: stranded(false), ..shop(&[]) }.faults(), [fault]);
    }

    #[test]
    fn a_shop_with_full_disks_does_not_sell() {
        let mut shop = shop(&[]);
        let file_system = Space { free_bytes: 0, total_bytes: 1000, nearly_full: true, full: true };
        for replica in &mut shop.replicas {
            replica.disk = Some(DiskStatus { file_system, limit: None });
        }
        assert_eq!(shop.effects(), [Effect::NoSales]);
        let warning = Fault::Disk {
            machine: Some("A".into()),
            replicas: Vec::new(),
            free_bytes: 7,
            is_limit: false,
            is_full: false,
        };
        assert!(
            shop.hides(&warning) && shop.faults()[0].key() != warning.key(),
            "a new alarm, which does not end the first"
        );
        assert_eq!(Observation { shares_database: true, ..shop }.effects(), []);
    }
}
