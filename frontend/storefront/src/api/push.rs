//! What other replicas push: catalogs their changes, so that a frontend need not wait until its cache expires, and frontends
//! the sign-outs at their desks.

use actix_web::web::Data;
use serve::CallResult;
use shop::Shop;
use shop::people::staff_sessions::SignOutRecord;
use wire::calls::PushItems;

pub(super) async fn items(shop: Data<Shop>, PushItems(states): PushItems) -> CallResult<PushItems> {
    shop.books.browse.pushed(states);
    Ok(())
}

/// Merges the sign-outs of another frontend, and answers with all that are known here.
pub(super) async fn sign_outs(shop: Data<Shop>, record: SignOutRecord) -> CallResult<SignOutRecord> {
    Ok(shop.people.staff.sign_outs.merge(record).await)
}
