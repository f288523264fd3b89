//! The endpoints at which a frontend names the shop's currency.

use super::AppState;
use actix_web::web::{Data, Json};
use domain::Problem;
use domain::money::{currency_code, shop_currency};
use serve::{Insider, Refusal, input};
use wire::currency::ShopCurrency;

/// Stores the named currency if the shop can still have it, and returns the shop's.
pub(super) async fn name(
    _: Insider,
    app: Data<AppState>,
    sign: input::Json<String>,
) -> Result<Json<Option<ShopCurrency>>, Refusal> {
    let sign = shop_currency(&sign.into_inner()).map_err(|error| Problem::invalid("currency", error))?;
    app.currency.update(None, Some(sign.as_str()).filter(|sign| !sign.is_empty())).await?;
    Ok(Json(app.currency.current()))
}

/// Stores the currency that an administrator has chosen. The frontend has checked that the shop can still have it.
pub(super) async fn choose(
    _: Insider,
    app: Data<AppState>,
    sign: input::Json<String>,
) -> Result<Json<Option<ShopCurrency>>, Refusal> {
    let sign = shop_currency(&sign.into_inner()).map_err(|error| Problem::invalid("currency", error))?;
    if currency_code(&sign).is_none() {
        return Err(Problem::invalid("currency", "a currency code must be three capital letters, such as EUR").into());
    }
    app.currency.choose_at_desk(sign).await?;
    Ok(Json(app.currency.current()))
}
