//! Compresses texts with Brotli or gzip. Pure.
//!
//! The compressors are generic, so they are compiled with their caller. Without optimisation, a style sheet takes a second: this crate
//! is optimised in all builds, and the frontend is not.

use brotli::enc::BrotliEncoderParams;
use flate2::Compression;
use flate2::write::GzEncoder;
use std::io::Write as _;

/// Brotli quality: `BEST` for files that are sent many times, `QUICK` for a single response.
const BEST: i32 = 11;
const QUICK: i32 = 5;

/// A content coding.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Coding {
    Brotli,
    /// Browsers accept Brotli only over HTTPS.
    Gzip,
}

impl Coding {
    /// Returns the name of the coding in headers.
    pub fn name(self) -> &'static str {
        match self {
            Self::Brotli => "br",
            Self::Gzip => "gzip",
        }
    }

    /// Compresses as well as possible, for content that is sent many times; `None` if the result is not smaller.
    pub fn best(self, content: &[u8]) -> Option<Vec<u8>> {
        self.compressed(content, BEST, Compression::best())
    }

    /// Compresses quickly, for content that is sent once; `None` if the result is not smaller.
    pub fn quick(self, content: &[u8]) -> Option<Vec<u8>> {
        self.compressed(content, QUICK, Compression::default())
    }

    fn compressed(self, content: &[u8], quality: i32, level: Compression) -> Option<Vec<u8>> {
        let mut small = Vec::new();
        match self {
            Self::Brotli => {
                let parameters =
                    BrotliEncoderParams { quality, size_hint: content.len(), ..BrotliEncoderParams::default() };
                brotli::BrotliCompress(&mut &*content, &mut small, &parameters).ok()?;
            }
            Self::Gzip => {
                let mut encoder = GzEncoder::new(&mut small, level);
                encoder.write_all(content).ok()?;
                encoder.finish().ok()?;
            }
        }
        Some(small).filter(|small| small.len() < content.len())
    }
}

#[cfg(test)]
mod tests {
    use super::Coding;

    #[test]
    fn what_would_grow_is_not_compressed() {
        for coding in [Coding::Brotli, Coding::Gzip] {
            assert!(coding.best(b"x").is_none() && coding.quick(b"x").is_none());
            assert!(coding.best(&[b'x'; 1000]).is_some_and(|small| small.len() < 100));
        }
    }
}
