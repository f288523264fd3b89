//! The senders of fake orders whom staff have blocked. Pure.
//!
//! [`Setting::BlockedSenders`] has a line for each: the code of a network or a mailbox, the end of the block, and the fake order.

use crate::{Setting, ShopSettings};
use domain::OrderNumber;
use std::collections::{BTreeMap, BTreeSet};

/// Days for which a sender is blocked. Providers give an address to another customer after a while.
pub const BLOCK_DAYS: u64 = 30;
/// Maximum blocks, which fit into the setting. The oldest one goes first.
const MAX_BLOCKS: usize = 400;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Block {
    code: String,
    /// Its end, in Unix milliseconds.
    pub until_ms: u64,
    /// The first of the fake orders that have caused it.
    pub order: OrderNumber,
}

/// The codes of the network and the mailbox of a fake order, as far as they are known.
pub struct OrderSender {
    pub order: OrderNumber,
    pub network: Option<String>,
    pub mailbox: Option<String>,
}

impl ShopSettings {
    /// The blocks that hold at this time, the oldest first.
    pub fn blocked_senders(&self, now_ms: u64) -> Vec<Block> {
        let parse = |line: &str| {
            let [code, until_ms, order] = line.split(' ').collect::<Vec<_>>()[..] else { return None };
            Some(Block { code: code.into(), until_ms: until_ms.parse().ok()?, order: order.parse().ok()? })
        };
        let blocks = self.text(Setting::BlockedSenders).lines().filter_map(parse);
        blocks.filter(|block| now_ms < block.until_ms).collect()
    }

    pub fn blocks_sender(&self, code: &str, now_ms: u64) -> bool {
        self.blocked_senders(now_ms).iter().any(|block| block.code == code)
    }
}

/// Blocks each network. A mailbox is blocked only if its network has named no other: many mailboxes are those of strangers, who
/// have done nothing wrong.
pub fn add(blocks: &mut Vec<Block>, senders: &[OrderSender], now_ms: u64) {
    let mut by_network: BTreeMap<Option<&str>, Vec<&OrderSender>> = BTreeMap::new();
    for sender in senders {
        by_network.entry(sender.network.as_deref()).or_default().push(sender);
    }
    let until_ms = now_ms + BLOCK_DAYS * 24 * 60 * 60 * 1000;
    for (network, senders) in by_network {
        let mailboxes: BTreeSet<&str> = senders.iter().filter_map(|sender| sender.mailbox.as_deref()).collect();
        let mailbox = mailboxes.first().copied().filter(|_| mailboxes.len() == 1);
        for code in network.into_iter().chain(mailbox) {
            blocks.retain(|block| block.code != code);
            blocks.push(Block { code: code.into(), until_ms, order: senders[0].order });
        }
    }
    blocks.drain(..blocks.len().saturating_sub(MAX_BLOCKS));
}

/// Returns the text of [`Setting::BlockedSenders`].
pub fn to_text(blocks: &[Block]) -> String {
    let lines = blocks.iter().map(|Block { code, until_ms, order }| format!("{code} {until_ms} {}", order.short()));
    lines.collect::<Vec<_>>().join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_mailboxes_of_strangers_are_not_blocked() {
        let sender = |network: &str, mailbox: &str| OrderSender {
            order: OrderNumber(27),
            network: Some(network.to_owned()).filter(|code| !code.is_empty()),
            mailbox: Some(mailbox.into()),
        };
        let senders = [("bot", "ada"), ("bot", "bob"), ("joker", "joe"), ("joker", "joe"), ("", "eve"), ("", "kim")];
        let mut blocks = Vec::new();
        add(&mut blocks, &senders.map(|(network, mailbox)| sender(network, mailbox)), 0);
        assert_eq!(to_text(&blocks), "bot 2592000000 B1\njoker 2592000000 B1\njoe 2592000000 B1");
    }
}
