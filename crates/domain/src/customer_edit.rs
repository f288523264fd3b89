//! Edits of an order's customer by staff. Each names a new record of personal data, which replaces the one before.
//!
//! The sale keeps the id of the original record, so use `Order::customer_id` to find the current one.

use crate::OrderId;
use crate::customer::CustomerId;
use crate::event::EventKind;
use crate::order::Order;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// An edit of the customer's data.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct CustomerEdit {
    /// Its position among the order's edits, from 1. The highest one is valid, whatever the clocks of the replicas say.
    pub number: u32,
    /// The edited data.
    pub customer: CustomerId,
    /// What has changed.
    pub parts: BTreeSet<CustomerPart>,
}

/// A part of a customer's data that staff can edit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum CustomerPart {
    Name,
    /// The e-mail address.
    Email,
    Phone,
    /// The company, its VAT number, or the number of its purchase order.
    Company,
    /// The address of the delivery.
    Address,
    /// The billing address, with its name.
    BillingAddress,
}

impl OrderId {
    /// Reads the id in an [`Order::link`].
    pub fn from_link(link: &str) -> Option<Self> {
        link.split('_').next()?.parse().ok()
    }
}

impl Order {
    /// The edits of the customer, by time.
    pub fn customer_edits(&self) -> impl Iterator<Item = &CustomerEdit> {
        self.events.iter().filter_map(|event| match &event.kind {
            EventKind::CustomerEdited(edit) => Some(edit),
            _ => None,
        })
    }

    /// The valid edit. Of two that disconnected replicas gave the same number, it is the later one.
    fn last_customer_edit(&self) -> Option<&CustomerEdit> {
        self.customer_edits().max_by_key(|edit| edit.number)
    }

    /// The number of the valid edit; 0 if there is none.
    pub fn customer_edit_number(&self) -> u32 {
        self.last_customer_edit().map_or(0, |edit| edit.number)
    }

    /// The number of the last edit that changed the e-mail address; 0 if there is none.
    pub fn email_edit_number(&self) -> u32 {
        self.last_email_edit().map_or(0, |edit| edit.number)
    }

    fn last_email_edit(&self) -> Option<&CustomerEdit> {
        self.customer_edits().filter(|edit| edit.parts.contains(&CustomerPart::Email)).max_by_key(|edit| edit.number)
    }

    /// The customers of the other sales, if both halves of a split network have sold the order, each with its own record. Such a
    /// sale is a retry, or another person's purchase with the same key. An anonymous one is `None`.
    pub fn rival_customers(&self) -> impl Iterator<Item = Option<CustomerId>> {
        let own = self.terms.as_ref().map(|terms| terms.customer);
        let others = self.other_sales.iter().map(|other| other.sale.terms.as_ref().map(|terms| terms.customer));
        others.filter(move |other| *other != own)
    }

    /// Whether an email with the order's id, or with that of the order from which it was split off, went to a wrong address.
    pub fn was_mailed_to_wrong_address(&self) -> bool {
        self.last_email_edit().is_some() || self.split_origin().is_some_and(|origin| origin.has_link_secret)
    }

    /// The random part of the link, if the id alone may have reached a stranger.
    pub fn link_secret(&self) -> Option<CustomerId> {
        let original = self.terms.as_ref()?.customer;
        let is_exposed = self.was_mailed_to_wrong_address() || self.rival_customers().next().is_some();
        is_exposed.then(|| self.last_email_edit().map_or(original, |edit| edit.customer))
    }

    /// The text that opens the order: its id, followed by the [secret](Self::link_secret) if there is one.
    pub fn link(&self) -> String {
        self.link_secret().map_or_else(|| self.id.to_string(), |secret| format!("{}_{}", self.id, secret.0.simple()))
    }

    /// The path of the customer's page.
    pub fn page_path(&self) -> String {
        format!("/orders/{}", self.link())
    }

    /// The id of the customer's valid data; `None` for an anonymous order.
    pub fn customer_id(&self) -> Option<CustomerId> {
        let terms = self.terms.as_ref()?;
        Some(self.last_customer_edit().map_or(terms.customer, |edit| edit.customer))
    }

    /// The ids of all versions of the customer's data, beginning with what the customer entered.
    pub fn customer_ids(&self) -> impl Iterator<Item = CustomerId> {
        let edited = self.customer_edits().map(|edit| edit.customer);
        self.terms.iter().map(|terms| terms.customer).chain(edited)
    }
}
