//! The faults of a whole machine: its one disk is full, or its clock is set.
//!
//! They hit a second shop, which `bookend up` opens with its real supervisors, logs and files of process ids. All its orders wait
//! for a transfer. `judge/machine.rs` checks what its customer and its owner saw.

mod shop;

pub(crate) use shop::MachineShop;

use crate::error::{ChaosError, While as _};
use crate::judge::machine::{MachineRecord, MachineState, Visit};
use domain::{DAY_S, HOUR_S};
use rand::SeedableRng as _;
use rand::rngs::StdRng;
use rand::seq::{IndexedRandom as _, SliceRandom as _};
use std::time::{Duration, Instant};

/// Time between two visits. A guest may order twice a second.
const PAUSE: Duration = Duration::from_millis(500);
/// Maximum time until the shop is whole again after a fault.
const RECOVERY_TIMEOUT: Duration = Duration::from_secs(45);
const YEAR_S: i64 = 365 * DAY_S.cast_signed();

#[derive(Clone, Copy)]
enum MachineFault {
    FullDisk,
    ClockBack,
    ClockAhead,
}

struct Run {
    shop: MachineShop,
    record: MachineRecord,
    began: Instant,
}

/// Injects each fault that this machine supports, and repeats them until the run `is_over`. Then it closes the shop.
pub(crate) async fn run(shop: MachineShop, seed: u64, is_over: impl Fn() -> bool) -> Result<MachineRecord, ChaosError> {
    let mut random = StdRng::seed_from_u64(seed);
    let mut faults = [MachineFault::FullDisk, MachineFault::ClockBack, MachineFault::ClockAhead];
    let mut run = Run { shop, record: MachineRecord::default(), began: Instant::now() };
    let mut is_first_round = true;
    while is_first_round || !is_over() {
        faults.shuffle(&mut random);
        for fault in faults.into_iter().take_while(|_| is_first_round || !is_over()) {
            run.visit_for(MachineState::Usual, 1).await?;
            match fault {
                MachineFault::FullDisk => {
                    run.fill_disk(shop::REPLICAS[1..].choose(&mut random).unwrap_or(&"orderA")).await?;
                }
                MachineFault::ClockBack => run.set_clock(MachineState::ClockBack, -HOUR_S.cast_signed(), 2).await?,
                MachineFault::ClockAhead => run.set_clock(MachineState::ClockAhead, YEAR_S, 4).await?,
            }
            run.wait_for_recovery().await?;
        }
        is_first_round = false;
    }
    run.record.lapsed = run.shop.lapsed_orders().await?;
    run.record.survivors = run.shop.close().await?;
    Ok(run.record)
}

impl Run {
    async fn fill_disk(&mut self, victim: &str) -> Result<(), ChaosError> {
        let Some(disk) = self.shop.disk.clone() else { return Ok(()) };
        disk.fill().await.during("filling the disk")?;
        self.visit_for(MachineState::FullDisk, 8).await?;
        // Its supervisor then has to log, and to write a process id.
        if !self.shop.bookend(&["kill", victim]).await?.status.success() {
            self.record.failures.push(format!("{victim} did not run on the full disk"));
        }
        self.visit_for(MachineState::Recovering, 2).await?;
        disk.free().await.during("freeing the disk")
    }

    async fn set_clock(&mut self, state: MachineState, offset_s: i64, seconds: u64) -> Result<(), ChaosError> {
        let Some(clock) = self.shop.clock.clone() else { return Ok(()) };
        clock.set(offset_s);
        self.visit_for(state, seconds).await?;
        clock.set(0);
        Ok(())
    }

    async fn wait_for_recovery(&mut self) -> Result<(), ChaosError> {
        let began = Instant::now();
        loop {
            let visit = self.visit(MachineState::Recovering).await;
            let status = self.shop.bookend(&["status"]).await?;
            let output = String::from_utf8_lossy(&status.stdout);
            // A remark in brackets says that a replica has lost its supervisor or its process id.
            if visit.order == Some(201)
                && visit.shows_alarm == Some(false)
                && status.status.success()
                && !output.contains('(')
            {
                return Ok(());
            }
            if began.elapsed() > RECOVERY_TIMEOUT {
                self.record.failures.push(format!("{visit:?}\n{output}"));
                return Ok(());
            }
        }
    }

    async fn visit_for(&mut self, state: MachineState, seconds: u64) -> Result<(), ChaosError> {
        let began = Instant::now();
        while began.elapsed().as_secs() < seconds {
            if let (MachineState::FullDisk, Some(disk)) = (state, &self.shop.disk) {
                disk.top_up().during("filling the disk")?;
            }
            self.visit(state).await;
        }
        Ok(())
    }

    async fn visit(&mut self, state: MachineState) -> Visit {
        let (visit, ()) = tokio::join!(self.shop.visit(state, self.began.elapsed()), tokio::time::sleep(PAUSE));
        self.record.visits.push(visit);
        visit
    }
}
