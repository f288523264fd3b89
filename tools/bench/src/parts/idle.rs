//! The calls, processor time and memory of a shop without visitors.

use super::Setting;
use crate::comparison::Comparison;
use crate::error::BenchError;
use crate::figures::{Figure, Unit};
use crate::shop::{FEW_TITLES, Shop};
use std::time::Duration;
use tokio::time::sleep;

/// Time in which a shop slows down its polls.
const SLOWING_TIME: Duration = Duration::from_secs(8);

/// The memory, and the cost of a second.
struct Cost {
    calls: f64,
    processor_ms: f64,
    memory: f64,
}

pub(super) async fn measure(setting: &Setting) -> Result<Vec<Figure>, BenchError> {
    // The system counts processor time in hundredths of a second.
    let span = setting.span * 8;
    let costs = Comparison::measure(setting, setting.rounds(), async |place| {
        let shop = Shop::open_settled(place, FEW_TITLES).await?;
        sleep(SLOWING_TIME).await;
        let activity = shop.activity().await?;
        let before = shop.usage()?;
        sleep(span).await;
        let after = shop.usage()?;
        let activity = shop.activity().await?.subtract(&activity, 1.0);
        Ok(Cost {
            calls: (activity.probes + activity.calls.values().sum::<f64>()) / span.as_secs_f64(),
            processor_ms: (after.processor_ms - before.processor_ms) / span.as_secs_f64(),
            memory: after.memory,
        })
    })
    .await?;
    Ok(vec![
        costs.figure("calls between processes", Unit::PerSecond, |cost| cost.calls),
        costs.figure("processor time in a second", Unit::Milliseconds, |cost| cost.processor_ms),
        costs.figure("memory, shared pages counted once", Unit::Mebibytes, |cost| cost.memory),
    ])
}
