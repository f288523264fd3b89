//! Purchases through the cart, compared with direct purchases in the same shop.
//!
//! Each purchase is that of a new guest, who adds any book and checks out.

use super::Setting;
use crate::error::BenchError;
use crate::figures::{Figure, Goal, Unit};
use crate::load::{self, Ask, Load};
use crate::shop::Shop;

/// The numbers of clients, each with the target for its rate.
const LOADS: [(u32, Option<Goal>); 2] = [(1, None), (32, Some(Goal::AtLeast(1500.0)))];

pub(super) async fn measure(setting: &Setting) -> Result<Vec<Figure>, BenchError> {
    let shop = Shop::open_with(&setting.place, &["cartA", "cartB", "cartC"]).await?;
    let mut figures = Vec::new();
    for (clients, goal) in LOADS {
        let run = async |ask| load::run(&shop.origin(), ask, Load::Clients(clients), setting.span).await;
        let (mut rates, mut medians, mut direct) = (Vec::new(), Vec::new(), Vec::new());
        for _ in setting.rounds() {
            let outcome = run(Ask::Checkout).await?;
            let series = load::all_answered(&outcome)?;
            rates.push(series.per_second);
            medians.push(load::ms(series.latency.p50));
            direct.push(load::all_answered(&run(Ask::AnyTitle).await?)?.per_second);
        }
        let what = format!("{}, {clients} at a time", Ask::Checkout);
        figures.extend(goal.map(|goal| Figure::alone(&what, Unit::PerSecond, rates.clone()).aims(goal)));
        figures.push(Figure::beside(&what, Unit::PerSecond, rates, "direct", direct));
        figures.push(Figure::alone(format!("{what}, p50"), Unit::Milliseconds, medians));
    }
    shop.close();
    Ok(figures)
}
