//! The senders of fake orders whom staff have blocked. Pure.
//!
//! [`Setting::BlockedSenders`] has a line for each: the code of a network or a mailbox, the end of the block, and the fake order.

use crate::{Setting, ShopSettings};
use domain::{DAY_MS, OrderNumber};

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

/// Blocks the network or the mailbox with this code, because of a fake order.
pub fn add(blocks: &mut Vec<Block>, code: String, order: OrderNumber, now_ms: u64) {
    blocks.retain(|block| block.code != code);
    blocks.push(Block { code, until_ms: now_ms + BLOCK_DAYS * DAY_MS, order });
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
    fn a_sender_has_one_block_and_the_oldest_block_makes_room() {
        let mut blocks = Vec::new();
        for code in (0..=MAX_BLOCKS).chain([2]) {
            add(&mut blocks, code.to_string(), OrderNumber(27), 0);
        }
        assert_eq!(blocks.len(), MAX_BLOCKS);
        assert_eq!(to_text(&blocks[..2]), "1 2592000000 B1\n3 2592000000 B1");
    }
}
