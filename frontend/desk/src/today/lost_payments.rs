//! `/desk/today/lost-payments`: the online payments that a restore has left without an order.

use crate::orders::online::charge_href;
use askama::Template;
use desk_frame::access::{Desk, Seller};
use desk_frame::page::{DeskFrame, PageResult, Section, ok_page};
use payments::Failure;
use shop::orders::payment_provider::lost::{LostPayment, LostPaymentsError};

#[derive(Template)]
#[template(path = "pages/desk/lost_payments.html")]
struct LostPaymentsPage {
    frame: DeskFrame,
    /// The payments, or why the provider can't be asked.
    rows: Result<Vec<PaymentRow>, &'static str>,
}

struct PaymentRow {
    payment: LostPayment,
    amount: String,
    time: String,
    refund: String,
    /// `None` in a simulation.
    dashboard: Option<String>,
}

impl PaymentRow {
    fn new(desk: &Desk, payment: LostPayment) -> Self {
        let texts = desk.texts;
        let charge = &payment.session.charge;
        Self {
            amount: desk.money(charge.cents),
            time: texts.moment(payment.session.created_ms, desk.settings().zone()).shown,
            refund: match payment.refunded_cents {
                Some(0) => texts.desk_today().not_refunded().into(),
                Some(cents) => texts.desk_online().gone_back(desk.money(cents)),
                None => texts.desk_today().refunds_unknown().into(),
            },
            dashboard: (!desk.shop.orders.payments.is_simulated()).then(|| charge_href(charge)),
            payment,
        }
    }
}

pub(crate) async fn show(Seller(desk): Seller) -> PageResult {
    let words = desk.texts.desk_today();
    let rows = match Box::pin(desk.shop.orders.lost_payments()).await {
        Ok(payments) => Ok(payments.into_iter().map(|payment| PaymentRow::new(&desk, payment)).collect()),
        Err(LostPaymentsError::NoKey | LostPaymentsError::Provider(Failure::BadKey(_))) => {
            Err(words.lost_payments_need_key())
        }
        Err(LostPaymentsError::Provider(error)) => {
            tracing::warn!(%error, "the payments since the backup can't be listed");
            Err(words.lost_payments_unknown())
        }
        Err(LostPaymentsError::Shop(problem)) => return Err(problem.into()),
    };
    let page = LostPaymentsPage { frame: desk.frame(Section::Today, words.lost_payments()), rows };
    ok_page(&page)
}
