//! Data that travels with the next push of entries, but is in no journal. A tier must also be able to fetch it later.

use serde_json::value::RawValue;
use std::collections::VecDeque;

/// Maximum bytes that wait for one peer, so that they fit into a push. The oldest are dropped.
const MAX_BYTES: usize = 4 << 20;

/// The attachments that wait for one peer, oldest first.
#[derive(Debug, Default)]
pub(crate) struct Attachments {
    queue: VecDeque<Box<RawValue>>,
    bytes: usize,
}

impl Attachments {
    /// Adds an attachment.
    pub(crate) fn push(&mut self, attachment: Box<RawValue>) {
        self.bytes += attachment.get().len();
        self.queue.push_back(attachment);
        while self.bytes > MAX_BYTES
            && let Some(oldest) = self.queue.pop_front()
        {
            self.bytes -= oldest.get().len();
        }
    }

    /// Removes all attachments, for a push.
    pub(crate) fn take(&mut self) -> Vec<Box<RawValue>> {
        std::mem::take(self).queue.into()
    }

    /// Takes back the attachments of a push that failed.
    pub(crate) fn restore(&mut self, unsent: Vec<Box<RawValue>>) {
        for attachment in unsent.into_iter().chain(self.take()) {
            self.push(attachment);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::value::to_raw_value;

    #[test]
    fn a_failed_push_loses_only_the_oldest_attachments_beyond_the_limit() {
        let attachment = |letter: &str| to_raw_value(&letter.repeat(MAX_BYTES / 3)).expect("JSON");
        let mut attachments = Attachments::default();
        attachments.push(attachment("a"));
        attachments.push(attachment("b"));
        let unsent = attachments.take();
        attachments.push(attachment("c"));
        attachments.restore(unsent);
        let letters: String = attachments.take().iter().map(|attachment| &attachment.get()[1..2]).collect();
        assert_eq!(letters, "bc");
        assert!(attachments.take().is_empty());
    }
}
