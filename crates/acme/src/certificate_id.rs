//! The id by which an authority knows a certificate that it has issued (RFC 9773, section 4.1).

#![expect(
    clippy::redundant_closure_for_method_calls,
    reason = "the methods of `BERReader` are not general over its lifetimes"
)]

use instant_acme::CertificateIdentifier;
use yasna::{ASN1Error, ASN1ErrorKind, ASN1Result, Tag};

/// The object identifier of the extension "Authority Key Identifier" (RFC 5280, section 4.2.1.1).
const AUTHORITY_KEY_ID: [u64; 4] = [2, 5, 29, 35];

/// Reads the id from a certificate in DER. Fails if the certificate does not name its issuer's key.
pub(crate) fn certificate_id(certificate: &[u8]) -> ASN1Result<CertificateIdentifier<'static>> {
    let signed_part = elements(certificate)?.into_iter().next().ok_or_else(invalid)?;
    let fields = elements(&signed_part)?;
    // Only a certificate of version 3 has extensions. They are its last field, and its first is the version.
    let [_version, serial, .., extensions] = fields.as_slice() else { return Err(invalid()) };
    let serial = contents(serial, yasna::tags::TAG_INTEGER)?;
    let key_id = authority_key_id(&contents(extensions, Tag::context(3))?)?;
    Ok(CertificateIdentifier::new(key_id.into(), serial.into()))
}

fn authority_key_id(extensions: &[u8]) -> ASN1Result<Vec<u8>> {
    for extension in elements(extensions)? {
        if let [name, .., value] = elements(&extension)?.as_slice()
            && *yasna::parse_der(name, |reader| reader.read_oid())?.components() == AUTHORITY_KEY_ID
        {
            let identifiers = elements(&contents(value, yasna::tags::TAG_OCTETSTRING)?)?;
            return contents(identifiers.first().ok_or_else(invalid)?, Tag::context(0));
        }
    }
    Err(invalid())
}

/// Splits a sequence into its encoded elements.
fn elements(sequence: &[u8]) -> ASN1Result<Vec<Vec<u8>>> {
    yasna::parse_der(sequence, |reader| reader.collect_sequence_of(|element| element.read_der()))
}

/// Returns an element without its tag and length. Fails if it has another tag.
fn contents(element: &[u8], tag: Tag) -> ASN1Result<Vec<u8>> {
    let element = yasna::parse_der(element, |reader| reader.read_tagged_der())?;
    if element.tag() == tag { Ok(element.value().to_vec()) } else { Err(invalid()) }
}

fn invalid() -> ASN1Error {
    ASN1Error::new(ASN1ErrorKind::Invalid)
}

#[cfg(test)]
mod tests {
    use super::certificate_id;
    use rcgen::{CertificateParams, KeyIdMethod, KeyPair};

    fn id_of_certificate(names_issuer_key: bool) -> Option<String> {
        let mut parameters = CertificateParams::new(["shop.example".to_owned()]).expect("a valid name");
        parameters.serial_number = Some(0xfedc_ba98_u64.into());
        parameters.key_identifier_method = KeyIdMethod::PreSpecified(b"issuer".to_vec());
        parameters.use_authority_key_identifier_extension = names_issuer_key;
        let certificate = parameters.self_signed(&KeyPair::generate().expect("a key")).expect("signed");
        certificate_id(certificate.der()).ok().map(|id| id.to_string())
    }

    #[test]
    fn id_has_issuer_key_and_serial_with_its_leading_zero() {
        assert_eq!(id_of_certificate(true).as_deref(), Some("aXNzdWVy.AP7cupg"));
    }

    #[test]
    fn certificate_without_issuer_key_has_no_id() {
        assert_eq!(id_of_certificate(false), None);
        assert!(certificate_id(b"no certificate").is_err());
    }
}
