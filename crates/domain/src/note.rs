//! What the record of changes says about actions that no other journal entry shows.
//!
//! Journals store these values beside their English text, so a variant keeps its name and its fields.

use crate::OperatorName;
use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "kebab-case")]
pub enum Note {
    /// The name of the setting, and excerpts of its old and its new text.
    #[error("Changed the setting {0}.")]
    Setting(String, String, String),
    #[error("Added the administrator {0}.")]
    AdministratorAdded(OperatorName),
    #[error("Added the seller {0}.")]
    SellerAdded(OperatorName),
    #[error("Changed the role of {0} to administrator.")]
    MadeAdministrator(OperatorName),
    #[error("Changed the role of {0} to seller.")]
    MadeSeller(OperatorName),
    #[error("Set a new password for {0}.")]
    PasswordChanged(OperatorName),
    #[error("Removed the account of {0}.")]
    AccountRemoved(OperatorName),
    #[error("Created the API token {0}, which reads orders.")]
    ReaderTokenCreated(OperatorName),
    #[error("Created the API token {0}, which sells.")]
    SellerTokenCreated(OperatorName),
    #[error("Created the API token {0}, which sells and corrects invoices.")]
    AccountantTokenCreated(OperatorName),
    #[error("Created the API token {0}, which also changes books and stock.")]
    ManagerTokenCreated(OperatorName),
    #[error("Revoked the API token {0}.")]
    TokenRevoked(OperatorName),
    #[error("Took over the API token {0}.")]
    TokenTakenOver(OperatorName),
    #[error("Erased the customer of order {0}.")]
    CustomerErased(String),
    #[error("Downloaded the personal data of order {0}.")]
    CustomerExported(String),
    #[error("The customer of order {0} erased their data.")]
    ErasedByCustomer(String),
    #[error("Downloaded the personal data of a customer's account.")]
    MemberExported,
    #[error("Deleted a customer's account.")]
    MemberDeleted,
    #[error("Downloaded the backup {0}.")]
    BackupDownloaded(String),
    #[error("Changed the page {0:?}.")]
    PageChanged(String),
    #[error("Published the page {0:?}.")]
    PagePublished(String),
    #[error("Made the page {0:?} a draft again.")]
    PageUnpublished(String),
    #[error("Deleted the page {0:?}.")]
    PageDeleted(String),
    #[error("Brought back the page {0:?}.")]
    PageRestored(String),
    #[error("Saved the discount code {0}.")]
    CodeSaved(String),
    #[error("Deleted the discount code {0}.")]
    CodeDeleted(String),
    /// The name of the category or page, and the percentage.
    #[error("Saved a sale of {1}% for: {0}.")]
    BulkSaleSaved(String, u8),
    #[error("Ended the sales for: {0}.")]
    BulkSaleEnded(String),
    #[error("Undid a change of the sales for: {0}.")]
    BulkSaleUndone(String),
    #[error("Downloaded the mailing list. Addresses: {0}.")]
    SubscribersDownloaded(usize),
    #[error("Removed an address from the mailing list.")]
    SubscriberRemoved,
    #[error("Put a removed address back on the mailing list.")]
    SubscriberRestored,
    /// The name of the location.
    #[error("Saved a token for the Square location {0}.")]
    SquareLinked(String),
    #[error("Switched off the link to Square.")]
    SquareUnlinked,
    /// The end of the card's code, and its value.
    #[error("Issued the gift card ending in {0} for {1}.")]
    CardIssued(String, String),
    #[error("Moved the balance of the gift card ending in {0} to the new card ending in {1}.")]
    CardReplaced(String, String),
    #[error("Showed the code of the gift card ending in {0}.")]
    CardShown(String),
    #[error("Cancelled the gift card ending in {0}.")]
    CardRevoked(String),
    #[error("Gift cards imported: {0}.")]
    CardsImported(usize),
    #[error("Gave a discount on order {0}.")]
    DiscountGiven(String),
    #[error("Confirmed the date after a jump of the clock.")]
    ClockConfirmed,
    #[error("Dismissed the notice about the restore.")]
    RestoreDismissed,
    #[error("The data was restored from a backup. Order numbers continue after {0}.")]
    Restored(String),
    #[error("Sample books archived: {0}.")]
    SamplesArchived(usize),
    #[error("Sample books brought back: {0}.")]
    SamplesBroughtBack(usize),
    #[error("{0} counted, {1} ordered. Missing for orders: {2}.")]
    Shortage(u64, u64, u64),
    #[error("Layout of the carts {0}: {1} gets its part.")]
    CartAdded(String, String),
    #[error("Layout of the carts {0}: {1} is given up.")]
    CartGivenUp(String, String),
    #[error("Layout of the carts {0}: {1} gives its part to the others.")]
    CartLeaving(String, String),
    #[error("{0} began: {1} books.")]
    ImportBegan(ImportName, u64),
    #[error("{0} was undone. Books with their former values: {1}.")]
    ImportUndone(ImportName, u64),
    #[error("{0}: {1}")]
    ImportEnded(ImportName, ImportTotals),
    #[error("{0} was cancelled: {1}")]
    ImportCancelled(ImportName, ImportTotals),
    #[error("{0} stopped before its end: {1}")]
    ImportStopped(ImportName, ImportTotals),
    /// Only in stored notes: a release has recorded the form of a book as an import.
    #[error("A book was entered in the form.")]
    FormEntered,
    #[error("The form was saved.")]
    FormSaved,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "kebab-case")]
pub enum ImportName {
    #[error("Import of {0}")]
    File(String),
    #[error("Import")]
    Nameless,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "kebab-case")]
pub enum ImportTotals {
    #[error("{0} books added, {1} changed, {2} counted anew, {3} bad rows left out.")]
    Complete(u64, u64, u64, u64),
    #[error("{0} books added, {1} changed, {2} counted anew, {3} could not be counted, {4} bad rows left out.")]
    PartlyCounted(u64, u64, u64, u64, u64),
}

impl ImportName {
    pub fn new(file: &str) -> Self {
        if file.is_empty() { Self::Nameless } else { Self::File(file.into()) }
    }
}
