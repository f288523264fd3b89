//! The endpoints at which a frontend names the shop's currency.

use super::AppState;
use actix_web::web::Data;
use domain::Problem;
use domain::money::{currency_code, shop_currency};
use serve::CallResult;
use wire::calls::{ChooseCurrency, NameCurrency};

pub(super) async fn name(app: Data<AppState>, NameCurrency(sign): NameCurrency) -> CallResult<NameCurrency> {
    let sign = shop_currency(&sign).map_err(|error| Problem::invalid("currency", error))?;
    app.currency.update(None, Some(sign.as_str()).filter(|sign| !sign.is_empty())).await?;
    Ok(app.currency.current())
}

pub(super) async fn choose(app: Data<AppState>, ChooseCurrency(sign): ChooseCurrency) -> CallResult<ChooseCurrency> {
    let sign = shop_currency(&sign).map_err(|error| Problem::invalid("currency", error))?;
    if currency_code(&sign).is_none() {
        return Err(Problem::invalid("currency", "a currency code must be three capital letters, such as EUR").into());
    }
    app.currency.choose_at_desk(sign).await?;
    Ok(app.currency.current())
}
