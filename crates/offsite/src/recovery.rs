//! The recovery file, which has all that a new server needs to restore the shop from its bucket. Pure.

use backup::{KeyPair, readable_text};
use config::{BucketField, BucketSettings, ClusterId, InvalidBucketField};
use jiff::Timestamp;
use jiff::civil::DateTime;
use jiff::tz::TimeZone;
use strum::IntoEnumIterator as _;

const SHOP_KEY: &str = "shop=";
const INSTRUCTIONS: &str = "\
# Use this file to restore a lost shop on a new server. Install Bookend there, and run:
#
#     bookend restore THIS-FILE
#     bookend up
#
# Keep it away from the shop's server, for example in a password manager and in a second place.
# This file gives access to the whole shop, including your customers' data.";

/// The bucket of a recovery file. [`backup::PrivateKeys`] reads its key from the same text.
#[derive(Debug, PartialEq, Eq)]
pub struct RecoveryFile {
    pub bucket: BucketSettings,
    /// `None` in a file that was written by hand.
    pub shop: Option<ClusterId>,
}

impl RecoveryFile {
    /// Reads a file, also after a detour through a password manager or an editor. `None` if it is no recovery file.
    pub fn parse(bytes: &[u8]) -> Option<Result<Self, InvalidBucketField>> {
        let text = readable_text(bytes);
        let shop = text.lines().find_map(|line| line.trim().strip_prefix(SHOP_KEY)?.trim().parse().ok());
        let is_recovery_file = BucketField::iter().any(|field| text.contains(field.key()));
        is_recovery_file.then(|| BucketSettings::from_lines(&text).map(|bucket| Self { bucket, shop }))
    }

    /// Returns the text of the file. Without `keys`, its owner has to add the private key.
    pub fn text(bucket: &BucketSettings, shop: ClusterId, keys: Option<&KeyPair>) -> String {
        let mut lines = vec!["# Recovery file of a Bookend shop".to_owned()];
        lines.extend(keys.map(|keys| format!("# Code: {}", Self::code(bucket, &keys.public))));
        lines.extend(["#".to_owned(), INSTRUCTIONS.to_owned(), String::new(), format!("{SHOP_KEY}{shop}")]);
        lines.extend(bucket.lines());
        lines.extend(keys.map(|keys| keys.private.clone()));
        lines.join("\n") + "\n"
    }

    /// Returns six digits that tell the file with this bucket and this public key from others.
    pub fn code(bucket: &BucketSettings, public_key: &str) -> String {
        let hash = blake3::hash((bucket.lines().collect::<String>() + public_key).as_bytes());
        let number = u32::from_be_bytes(*hash.as_bytes().first_chunk().expect("a hash has 32 bytes"));
        format!("{:06}", number % 1_000_000)
    }
}

/// Parses the moment of `restore --at`, which is in UTC unless it has an offset. Returns the last millisecond of its second.
pub fn parse_moment(text: &str) -> Result<u64, &'static str> {
    let text = text.trim().trim_end_matches(" UTC").replace(" at ", " ");
    let in_utc = || TimeZone::UTC.to_timestamp(text.parse::<DateTime>().ok()?).ok();
    let time = text.parse::<Timestamp>().ok().or_else(in_utc).filter(|_| text.contains(':'));
    let seconds = time.and_then(|time| u64::try_from(time.as_second()).ok());
    seconds.map(|seconds| seconds * 1000 + 999).ok_or(
        "give a date and time in UTC, such as \"2026-12-31 14:30\", or add your offset, as in \"2026-12-31 15:30+01:00\"",
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use backup::PrivateKeys;

    #[test]
    fn a_file_is_read_as_editors_save_it() {
        let lines = "backup_s3_endpoint=s3.example\nbackup_s3_bucket=books\nbackup_s3_key_id=id\nbackup_s3_secret=a/b";
        let (bucket, shop) =
            (BucketSettings::from_lines(lines).expect("complete"), "a".repeat(32).parse().expect("an id"));
        let text = RecoveryFile::text(&bucket, shop, Some(&KeyPair::generate()));
        let utf16: Vec<u8> = format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect();
        for bytes in [text.replace('\n', "\r\n").into_bytes(), text.replace('\'', "’").into_bytes(), utf16] {
            assert_eq!(
                RecoveryFile::parse(&bytes),
                Some(Ok(RecoveryFile { bucket: bucket.clone(), shop: Some(shop) }))
            );
            assert!(!PrivateKeys::from_bytes(&bytes).is_empty());
        }
        assert_eq!(RecoveryFile::parse(b"id,title\n"), None);
    }

    #[test]
    fn a_moment_is_in_utc_unless_it_has_an_offset() {
        for text in ["2026-12-31 14:32", "2026-12-31T14:32:00Z", "2026-12-31 15:32+01:00", "2026-12-31 at 14:32:00 UTC"]
        {
            assert_eq!(parse_moment(text), Ok(1_798_727_520_999), "{text}");
        }
        assert!(["2026-12-31", "14:32", "yesterday"].iter().all(|text| parse_moment(text).is_err()));
    }
}
