//! The encrypted data of customers at the order replicas.

use super::{OrderLookupError, Orders};
use config::Member;
use domain::customer::{CustomerId, SealedCustomer};
use futures::future::join_all;
use order_rules::calls::{ReadCustomer, StoreCustomers};
use peers::CallError;
use wire::call::Blob;

impl Orders {
    /// Stores the data at all order replicas that answer.
    ///
    /// # Errors
    /// [`OrderLookupError::Unreachable`] if none stored them.
    pub async fn keep_customer(&self, customer: &SealedCustomer) -> Result<(), OrderLookupError> {
        let store = |member| self.store_customer(member, customer);
        let members = self.fleet().members().iter().filter(|member| !self.fleet().is_gone(&member.name));
        // One success is enough: the others fetch the data later.
        let stored = join_all(members.map(store).collect::<Vec<_>>()).await;
        if stored.contains(&true) { Ok(()) } else { Err(OrderLookupError::Unreachable) }
    }

    async fn store_customer(&self, member: &Member, customer: &SealedCustomer) -> bool {
        let call = self.replicas.caller().call(member, &StoreCustomers(vec![customer.clone()]));
        let stored = self.fleet().while_needed(member, self.fleet().members(), call).await;
        if let Err(error) = &stored {
            tracing::warn!(peer = %member.name, %error, "an order replica did not store a customer's data");
        }
        stored.is_ok()
    }

    /// Returns the encrypted data; `None` if they are erased or lost.
    ///
    /// # Errors
    /// [`OrderLookupError::Unreachable`] if a replica that may have them does not answer.
    pub async fn customer(&self, id: CustomerId) -> Result<Option<Vec<u8>>, OrderLookupError> {
        let mut without = 0;
        let ready = self.ranked();
        // The only copy may be on a replica that has returned since the last probe.
        let others = self.others(&ready);
        let members = [ready, others].concat();
        for (place, member) in members.iter().enumerate() {
            let call = self.replicas.caller().call(member, &ReadCustomer { id });
            match self.fleet().while_needed(member, &members[place + 1..], call).await {
                Ok(Blob(sealed)) => return Ok(Some(sealed)),
                Err(CallError::Refused { problem, .. }) if problem.status == 404 => without += 1,
                Err(error) => tracing::debug!(peer = %member.name, %error, "a customer's data can't be read"),
            }
        }
        if without == self.fleet().members().len() { Ok(None) } else { Err(OrderLookupError::Unreachable) }
    }
}
