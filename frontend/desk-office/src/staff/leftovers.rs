//! What needs attention when an administrator leaves: their API tokens, which end, and the backups that they downloaded.

use domain::OperatorName;
use shop::Shop;
use shop::common::change_record::BackupDownload;
use shop::people::accounts::staff::is_same_name;
use shop::people::accounts::tokens::{self, ApiToken};

pub(super) struct Leftovers {
    pub(super) name: OperatorName,
    pub(super) tokens: Vec<ApiToken>,
    /// `None` if the record of changes can't be read now.
    pub(super) downloads: Option<Vec<BackupDownload>>,
}

impl Leftovers {
    pub(super) async fn load(shop: &Shop, name: OperatorName) -> Self {
        let tokens = tokens::all(shop).into_iter().filter(|token| is_same_name(token.owner(), &name)).collect();
        let downloads = shop.changes.downloads().await.ok();
        let downloads =
            downloads.map(|all| all.into_iter().filter(|download| is_same_name(&download.by, &name)).collect());
        Self { name, tokens, downloads }
    }
}
