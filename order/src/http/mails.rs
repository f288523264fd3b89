//! The leases of mails.

use super::AppState;
use actix_web::web::{Data, Json};
use domain::order::Order;
use order_rules::tasks::Task;
use order_rules::tasks::leases::LeaseRequest;
use serve::{Insider, Refusal, input};

/// Leases due mails to a frontend.
pub(super) async fn lease(_: Insider, app: Data<AppState>) -> Result<Json<Vec<(Order, Task)>>, Refusal> {
    Ok(Json(app.tasks.lease_mails().await?))
}

/// Claims, defers or resumes mails. Returns whether each request is granted.
pub(super) async fn change_leases(
    _: Insider,
    app: Data<AppState>,
    requests: input::Json<Vec<LeaseRequest>>,
) -> Json<Vec<bool>> {
    Json(app.tasks.change_mail_leases(requests.into_inner()).await)
}
