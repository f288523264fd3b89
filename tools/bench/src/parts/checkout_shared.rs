//! The rate of real purchases in a shop whose replicas share a PostgreSQL with a synchronous standby.

use super::Setting;
use crate::comparison::Comparison;
use crate::error::{BenchError, While};
use crate::figures::{Figure, Unit};
use crate::postgres::Postgres;
use crate::retail::{CLIENTS, RetailShop};
use crate::shop::TITLES;
use launch::Ports;

pub(super) async fn measure(setting: &Setting) -> Result<Vec<Figure>, BenchError> {
    let install = setting.postgres.clone().ok_or_else(|| BenchError::new("PostgreSQL is not installed"))?;
    let ports = Ports::reserve(2).during("looking for free ports")?;
    let cluster = Postgres::start_on(install, &setting.place.scratch, TITLES, [ports.port(0), ports.port(1)]).await?;
    let rates = Comparison::measure(setting, setting.rounds(), async |place| {
        let retail = RetailShop::open_in(place, &cluster.empty_database().await?).await?;
        retail.measure_rate(setting.purchase_span()).await
    })
    .await?;
    cluster.stop();
    Ok(vec![rates.figure(format!("purchases with PostgreSQL, {CLIENTS} clients"), Unit::PerSecond, |rate| *rate)])
}
