//! Books a list as a delivery or as a count. Each title is booked by itself, and leaves the list when it is.

use super::ListEditor;
use super::line::ScanLine;
use super::list::ScanList;
use super::page::{Button, ButtonLink, Report};
use actix_web::http::StatusCode;
use domain::ItemId;
use futures::future::join_all;
use shop::buying::counter::DeliveredTitle;
use shop::common::derived_key;
use std::collections::{BTreeMap, BTreeSet};
use web::page::title_of;
use wire::count::{BookCount, CountOutcome};

/// Maximum titles that a message names.
const MAX_NAMED_TITLES: usize = 10;

impl ListEditor<'_> {
    pub(super) async fn receive(&mut self) {
        let shop = &self.desk.shop;
        let title = |line: &ScanLine| {
            Some((line.item()?, DeliveredTitle { for_shelf: line.for_shelf(), earmarks: line.earmarks.clone() }))
        };
        let lines: BTreeMap<_, _> = self.list.lines.iter().filter_map(title).collect();
        let texts = self.desk.texts.desk_scan();
        let items: Vec<ItemId> = lines.keys().copied().collect();
        // If no catalog can tell, none books a title either.
        if shop.buying.counter.is_receipt_undone(&self.list.key, &items).await.unwrap_or(false) {
            return self.offer_undone_delivery();
        }
        let aside = self.set_unknown_aside().await;
        let remark = match aside {
            Ok(0) if lines.is_empty() => return,
            Ok(0) => None,
            Ok(copies) => Some(texts.listed_unrecognised(copies)),
            Err(_) => Some(texts.unrecognised_not_listed().into()),
        };
        let shelves = shop.buying.counter.shelves(&items).await.unwrap_or_default();
        let results = shop.buying.counter.receive_with_earmarks(&self.list.key, &lines, self.desk.who()).await;
        let (mut booked, mut rejected, mut waiting) = (BTreeSet::new(), Vec::new(), 0);
        let mut earmarks = Vec::new();
        for (item, result) in results {
            match result {
                Ok(outcomes) => {
                    earmarks.extend(outcomes.into_iter().map(|outcome| (item, outcome)));
                    booked.insert(item);
                }
                // The key was used for another number of copies, or the book is gone. No repetition changes that.
                Err(problem) if [404, 409, 422].contains(&problem.status) => rejected.push(item),
                Err(_) => waiting += 1,
            }
        }
        let mut delivery = ScanList { is_sent: false, ..self.list.clone() };
        delivery.lines.retain(|line| line.item().is_some_and(|item| booked.contains(&item)));
        let is_short = |item: &ItemId| {
            shelves.get(item).is_some_and(|stock| stock.is_promised && u64::from(lines[item].for_shelf) < stock.ordered)
        };
        let short: Vec<ItemId> = booked.iter().copied().filter(is_short).collect();
        booked.extend(&rejected);
        // Unknown books may have been stored despite an error, so their list keeps its key too.
        self.keep_rest(&booked, waiting + u64::from(aside.is_err()));

        let received = texts.copies_of(delivery.copies().0, self.desk.texts.titles(delivery.lines.len() as u64));
        let mut sentences: Vec<_> = (!lines.is_empty()).then_some(received).into_iter().chain(remark).collect();
        sentences.extend(self.describe_earmarks(&earmarks).await);
        if shop.stock.on_order.record_receipt(&delivery.key, &delivery.copies_by_book()).await.is_err() {
            sentences.push(self.desk.texts.desk_waiting().still_on_order().into());
        }
        if !rejected.is_empty() {
            sentences.push(texts.received_before(self.name_titles(&rejected).await));
        }
        if !short.is_empty() {
            sentences.push(self.desk.texts.desk_waiting().short_delivery(self.name_titles(&short).await));
        }
        self.report = self.summary(texts.received(), sentences, waiting);
        self.report.is_problem |= !short.is_empty();
        self.report.asides = self.asides(&earmarks).await;
        self.report.is_problem |=
            !rejected.is_empty() || aside.is_err() || earmarks.iter().any(|(_, outcome)| outcome.surplus > 0);
        self.report.link = aside.is_ok_and(|copies| copies > 0).then(|| ButtonLink {
            href: super::unrecognised::PATH.into(),
            label: texts.show_aside().into(),
            new_tab: false,
        });
        if waiting == 0 && delivery.lines.iter().any(|line| line.for_shelf() > 0) {
            let value = format!("undo-receipt {delivery}");
            self.report.button = Some(Button { value, label: texts.undo().into() });
        }
    }

    /// Turns the list of a delivery that was undone into the one that Undo has shown, and says that nothing was booked.
    fn offer_undone_delivery(&mut self) {
        let texts = self.desk.texts.desk_scan();
        self.list.key = derived_key(&self.list.key, "again");
        self.list.is_sent = false;
        let for_shelf = self.list.lines.iter().filter(|line| line.for_shelf() > 0);
        self.list.lines =
            for_shelf.map(|line| ScanLine::new(line.article.clone(), line.for_shelf(), line.stock)).collect();
        self.report = Report::problem(StatusCode::CONFLICT, texts.not_received(), texts.undone_before());
    }

    /// Takes a delivery back, and puts its books on the list again so that staff can correct it.
    pub(super) async fn undo_receipt(&mut self, mut delivery: ScanList) {
        let texts = self.desk.texts.desk_scan();
        let has_earmarks = delivery.lines.iter().any(|line| !line.earmarks.is_empty());
        delivery.lines.retain(|line| line.for_shelf() > 0);
        let lines = delivery.lines.iter().filter_map(|line| Some((line.item()?, line.for_shelf()))).collect();
        let promised = delivery.lines.iter().filter_map(|line| line.item().zip(line.stock)).collect();
        let results =
            self.desk.shop.buying.counter.undo_receipt(&delivery.key, &lines, &promised, self.desk.who()).await;
        let failed: Vec<ItemId> = results.iter().filter(|(_, result)| result.is_err()).map(|(item, _)| *item).collect();
        if self.list.lines.is_empty() {
            self.list.key = derived_key(&delivery.key, "again");
        }
        self.report = Report::success(texts.undone(), texts.receipt_undone());
        if has_earmarks {
            self.report.text = format!("{} {}", self.report.text, self.desk.texts.desk_waiting().undo_spares());
        }
        let has_failed = |line: &ScanLine| line.item().is_some_and(|item| failed.contains(&item));
        let mut kept = BTreeMap::new();
        for line in delivery.lines.iter().rev().filter(|line| !has_failed(line)) {
            self.change(|list| list.add(ScanLine::new(line.article.clone(), line.for_shelf(), line.stock)));
            kept.extend(line.item().map(|item| (item, line.earmarked())));
        }
        if let Err(error) = self.desk.shop.stock.on_order.record_receipt(&delivery.key, &kept).await {
            tracing::warn!(%error, "the copies from an undone delivery could not be put back on order");
        }
        delivery.lines.retain(has_failed);
        if !failed.is_empty() {
            let reason = texts.receipt_stays(self.name_titles(&failed).await);
            let retry = Button { value: format!("undo-receipt {delivery}"), label: texts.undo().into() };
            let report = Report::problem(StatusCode::CONFLICT, texts.not_undone(), reason);
            self.report = Report { button: Some(retry), ..report };
        }
    }

    pub(super) async fn book_count(&mut self) {
        let count = |line: &ScanLine| Some((line.item()?, BookCount::new(line.copies.into(), line.stock)));
        let counts: BTreeMap<ItemId, BookCount> = self.list.lines.iter().filter_map(count).collect();
        if counts.is_empty() {
            return;
        }
        let mut outcomes = self.desk.shop.stock.inventory.count_shelves(&self.list.key, &counts, self.desk.who()).await;
        let (mut booked, mut short, mut corrected, mut waiting) = (BTreeSet::new(), Vec::new(), 0, 0);
        for (item, count) in counts {
            match outcomes.remove(&item) {
                Some(CountOutcome::Booked(result)) => short.extend((result.missing() > 0).then_some(item)),
                Some(CountOutcome::Repeated) => {}
                Some(CountOutcome::Outdated) => continue,
                Some(CountOutcome::Failed(_)) | None => {
                    waiting += 1;
                    continue;
                }
            }
            booked.insert(item);
            corrected += u64::from(count.expected != Some(count.counted));
        }
        self.keep_rest(&booked, waiting);

        let texts = self.desk.texts.desk_scan();
        let mut sentences = vec![texts.corrected(corrected, self.desk.texts.titles(booked.len() as u64))];
        if !short.is_empty() {
            sentences.push(texts.orders_lack_copies(self.name_titles(&short).await));
        }
        self.report = self.summary(texts.count_booked(), sentences, waiting);
        self.report.is_problem |= !short.is_empty();
        let (href, label) = if short.is_empty() {
            ("/desk/changes", texts.show_changes())
        } else {
            ("/desk/orders?tab=waiting", texts.show_waiting())
        };
        self.report.link = Some(ButtonLink { href: href.into(), label: label.into(), new_tab: false });
    }

    /// Removes the finished titles. A title that is `waiting` may have been booked, so the list then keeps its key and its
    /// numbers. Otherwise the rest is a new list, whose key follows from the old one, so that a repeated form leads to the same.
    fn keep_rest(&mut self, finished: &BTreeSet<ItemId>, waiting: u64) {
        self.list.lines.retain(|line| line.item().is_none_or(|item| !finished.contains(&item)));
        self.list.is_sent = waiting > 0;
        if !self.list.is_sent {
            self.list.key = derived_key(&self.list.key, "rest");
        }
        self.show_all();
    }

    fn summary(&self, lead: &'static str, mut sentences: Vec<String>, waiting: u64) -> Report {
        let texts = self.desk.texts.desk_scan();
        if waiting > 0 {
            sentences.push(texts.titles_wait(waiting));
            return Report::problem(StatusCode::SERVICE_UNAVAILABLE, texts.partly_booked(), sentences.join(" "));
        }
        let rest = self.list.lines.len() as u64;
        sentences.extend((rest > 0).then(|| texts.lines_stay(rest)));
        Report::success(lead, sentences.join(" "))
    }

    async fn name_titles(&self, items: &[ItemId]) -> String {
        let titles = items.iter().take(MAX_NAMED_TITLES).map(|item| title_of(&self.desk.shop, self.desk.texts, *item));
        let titles = join_all(titles).await.join("; ");
        match items.len().saturating_sub(MAX_NAMED_TITLES) {
            0 => titles,
            more => self.desk.texts.desk_scan().and_more(titles, more),
        }
    }
}
