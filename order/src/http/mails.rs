//! The leases of mails.

use super::AppState;
use actix_web::web::Data;
use order_rules::calls::{ChangeMailLeases, LeaseMails};
use serve::CallResult;

pub(super) async fn lease(app: Data<AppState>, _: LeaseMails) -> CallResult<LeaseMails> {
    Ok(app.tasks.lease_mails().await?)
}

pub(super) async fn change_leases(
    app: Data<AppState>,
    ChangeMailLeases(requests): ChangeMailLeases,
) -> CallResult<ChangeMailLeases> {
    Ok(app.tasks.change_mail_leases(requests).await)
}
