//! Reads the dates and the issuer of an X.509 certificate (RFC 5280, section 4.1). rustls does not expose them.

use yasna::tags::TAG_UTCTIME;
use yasna::{ASN1Result, BERReader, BERReaderSeq, Tag};

/// The fields of a certificate that decide whether it can be used.
#[derive(Clone, Debug)]
pub(super) struct Fields {
    /// The encoded name of its issuer.
    pub(super) issuer: Vec<u8>,
    /// Its own encoded name.
    pub(super) subject: Vec<u8>,
    pub(super) starts_ms: u64,
    pub(super) ends_ms: u64,
}

impl Fields {
    pub(super) fn from_der(der: &[u8]) -> ASN1Result<Self> {
        yasna::parse_ber(der, |reader| {
            reader.read_sequence(|certificate| {
                let fields = certificate.next().read_sequence(Self::from_signed_part)?;
                skip_rest(certificate)?;
                Ok(fields)
            })
        })
    }

    fn from_signed_part(part: &mut BERReaderSeq<'_, '_>) -> ASN1Result<Self> {
        if part.next().lookahead_tag()? == Tag::context(0) {
            let _version = part.next().read_der()?;
        }
        let _serial_number = part.next().read_der()?;
        let _signature_algorithm = part.next().read_der()?;
        let issuer = part.next().read_der()?;
        let (starts_ms, ends_ms) =
            part.next().read_sequence(|validity| Ok((read_time(validity.next())?, read_time(validity.next())?)))?;
        let subject = part.next().read_der()?;
        skip_rest(part)?;
        Ok(Self { issuer, subject, starts_ms, ends_ms })
    }

    pub(super) fn is_self_signed(&self) -> bool {
        self.issuer == self.subject
    }
}

/// Reads a time as Unix milliseconds. Times before 1970 count as 0.
fn read_time(reader: BERReader<'_, '_>) -> ASN1Result<u64> {
    let seconds = if reader.lookahead_tag()? == TAG_UTCTIME {
        reader.read_utctime()?.datetime().unix_timestamp()
    } else {
        reader.read_generalized_time()?.datetime().unix_timestamp()
    };
    Ok(u64::try_from(seconds).unwrap_or(0) * 1000)
}

fn skip_rest(sequence: &mut BERReaderSeq<'_, '_>) -> ASN1Result<()> {
    while sequence.next().lookahead_tag().is_ok() {
        sequence.next().read_der()?;
    }
    Ok(())
}
