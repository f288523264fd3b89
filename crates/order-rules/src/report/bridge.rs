//! Explains why the money or the invoices of a period differ from its sales.
//!
//! A sale counts on the day of its order, and a payment or a document on its own day. Each order adds its own differences, so no
//! figure is a remainder. For example, an order of 30 on 31 May that is paid on 2 June is `open` in May, and `for_earlier` in June.

use super::Period;
use domain::Fulfilment;
use domain::billing::signed;
use domain::calendar::Date;
use domain::order::Order;
use serde::{Deserialize, Serialize};

/// The way from the website's sales to the sum of the payments, or to that of the documents. Amounts are cents with their sign, so
/// that the sales and all of them add up to that sum.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Bridge {
    /// Sales of the period that were not paid or invoiced by its end.
    pub open: i64,
    pub open_orders: u64,
    /// The same for orders without a customer. They get no invoice, and a till usually takes their money.
    pub anonymous: i64,
    /// What sales of the period lack because of a chargeback, or of a refund that was made at the provider.
    pub lost: i64,
    /// What was paid or invoiced for sales of the period before it began.
    pub beforehand: i64,
    /// What orders of the period had at its end beyond what remains sold today, such as a book that came back later.
    pub surplus: i64,
    /// Payments or invoices for earlier sales.
    pub for_earlier: i64,
    /// Refunds or credit notes for earlier sales.
    pub back_for_earlier: i64,
    /// For orders that count as sales only later, when their books or the rest of their money come.
    pub for_later: i64,
}

/// What an order adds to the sales, and on which day.
#[derive(Clone, Copy)]
pub(super) struct Sale {
    pub(super) day: Date,
    pub(super) cents: i64,
}

impl Bridge {
    /// Adds an order with the days and the amounts of all its payments, or of all its documents.
    pub(super) fn add(&mut self, order: &Order, sale: Sale, period: &Period, amounts: &[(Date, i64)]) {
        let within = || amounts.iter().filter(|(day, _)| period.contains(*day)).map(|(_, cents)| *cents);
        let lost = || signed(order.lost_cents(0));
        let is_no_sale_yet = || !order.counts_as_sale() && order.fulfilment() != Fulfilment::Cancelled && lost() == 0;
        if order.is_payment_deferred() || period.last < sale.day || period.contains(sale.day) && is_no_sale_yet() {
            self.for_later += within().sum::<i64>();
        } else if sale.day < period.first {
            self.for_earlier += within().filter(|cents| *cents > 0).sum::<i64>();
            self.back_for_earlier += within().filter(|cents| *cents < 0).sum::<i64>();
        } else {
            let before: i64 = amounts.iter().filter(|(day, _)| *day < period.first).map(|(_, cents)| cents).sum();
            self.beforehand -= before;
            match before + within().sum::<i64>() - sale.cents {
                surplus @ 0.. => self.surplus += surplus,
                missing if order.terms.is_none() => self.anonymous += missing,
                missing => {
                    let lost = if within().any(|cents| cents < 0) { missing.max(-lost()) } else { 0 };
                    self.lost += lost;
                    self.open += missing - lost;
                    self.open_orders += u64::from(missing < lost);
                }
            }
        }
    }
}
