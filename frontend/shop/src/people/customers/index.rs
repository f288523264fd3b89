//! Computes the search terms of customers for the order replicas, which can't read their data.
//!
//! Each replica names the customers that it has no terms for. So new, corrected and older customers are indexed in the same way,
//! also at a replica that was away, and no purchase waits for it.

use super::Customers;
use config::Member;
use domain::customer::{Customer, PersonalText, SealedCustomer};
use order_rules::search::CustomerTerms;
use std::sync::Arc;
use std::time::Duration;

/// Pause when all customers are indexed.
const POLL_INTERVAL: Duration = Duration::from_secs(2);
/// Maximum parts of customers that a search indexes before it begins.
const MAX_PARTS: usize = 4;

impl Customers {
    /// Indexes customers as long as the frontend runs.
    pub(crate) async fn keep_indexing(self: Arc<Self>) {
        let mut has_more = false;
        loop {
            if !has_more {
                serve::idle::pause(POLL_INTERVAL).await;
            }
            has_more = false;
            for member in self.orders.fleet().ready() {
                has_more |= self.index_part(&member).await == Some(true);
            }
        }
    }

    /// Indexes the latest customers at the replica that is searched. Returns whether all are indexed.
    pub(crate) async fn index_latest(&self) -> bool {
        let Some(member) = self.orders.first_replica() else { return false };
        for _ in 0..MAX_PARTS {
            match self.index_part(&member).await {
                Some(true) => (),
                Some(false) => return true,
                None => break,
            }
        }
        false
    }

    async fn index_part(&self, member: &Member) -> Option<bool> {
        self.orders.index_customers(member, |sealed| self.terms(sealed)).await
    }

    fn terms(&self, SealedCustomer { id, sealed }: &SealedCustomer) -> CustomerTerms {
        let terms = self.open::<Customer>(*id, sealed).map(|customer| {
            let others = [&customer.company, &customer.delivery_name, &customer.billing_name];
            let mut names: Vec<&str> =
                std::iter::once(&customer.name).chain(others.into_iter().flatten()).map(PersonalText::as_str).collect();
            names.extend(customer.purchase_order.as_ref().map(PersonalText::as_str));
            let addresses = || customer.address.iter().chain(&customer.billing_address);
            let codes: Vec<&str> =
                addresses().flat_map(|address| &address.postal_code).map(PersonalText::as_str).collect();
            let joined_codes: Vec<String> = codes.iter().map(|code| code.replace(' ', "")).collect();
            names.extend(codes.into_iter().chain(joined_codes.iter().map(String::as_str)));
            names.extend(addresses().flat_map(|address| [address.street.as_str(), address.city.as_str()]));
            names.extend(addresses().flat_map(|address| &address.line2).map(PersonalText::as_str));
            let phone = customer.phone.as_ref().map_or("", PersonalText::as_str);
            self.search_key.customer_terms(&names, customer.email_text(), phone)
        });
        let mut terms = terms.unwrap_or_default();
        terms.extend(self.cipher.open_sender(*id, sealed).map(|code| self.search_key.sender_term(&code)));
        CustomerTerms { id: *id, terms }
    }
}
