//! A fake catalog that takes over five units in each call, and reports a lost delivery in all calls but the last.

use super::{Replica, actor};
use actix_web::web::Data;
use domain::ItemId;
use serve::CallResult;
use wire::retirement::{Done, Ended, RetirementRequest};

const EACH: u64 = 5;

pub(super) async fn retire(at: Data<Replica>, request: RetirementRequest) -> CallResult<RetirementRequest> {
    let mut left = at.world.left_behind.lock();
    let replica = request.replicas.first().cloned().unwrap_or_default();
    let actors = vec![Ended { actor: actor(), replica, end: 7 }];
    let units = if request.dry_run { *left } else { EACH.min(*left) };
    if !request.dry_run {
        *left -= units;
    }
    let unfinished = !request.dry_run && *left > 0;
    let lost_deliveries = unfinished.then(|| ItemId(u32::try_from(*left).expect("few"))).into_iter().collect();
    Ok(Done { actors, titles: 1, units, lost_deliveries, unfinished, ..Done::default() })
}
