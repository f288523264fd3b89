//! Tests of renewals and restarts, with real files and a clock that the test sets.

use super::{COPY_FILE, Certificate, CertificateError, CertificateFault, CertificateStatus};
use config::CertificateFiles;
use domain::DAY_MS;
use rcgen::{BasicConstraints, CertificateParams, DnType, IsCa, Issuer, KeyPair, date_time_ymd};
use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use tempfile::TempDir;

/// 2030-06-01.
const NOW_MS: u64 = 1_906_502_400_000;
/// 2031-01-01.
const NEXT_YEAR_MS: u64 = 1_924_992_000_000;

/// The texts of the two files.
#[derive(Clone)]
struct Texts {
    chain: String,
    key: String,
}

/// The parameters of a certificate for `name`, from the start of one year to the start of another.
fn params(name: &str, starts: i32, ends: i32) -> CertificateParams {
    let mut params = CertificateParams::new([name.to_owned()]).expect("a name");
    params.distinguished_name.push(DnType::CommonName, name);
    params.not_before = date_time_ymd(starts, 1, 1);
    params.not_after = date_time_ymd(ends, 1, 1);
    params
}

fn new_key() -> KeyPair {
    KeyPair::generate().expect("a key")
}

fn self_signed(name: &str, starts: i32, ends: i32) -> Texts {
    let key = new_key();
    Texts { chain: params(name, starts, ends).self_signed(&key).expect("signed").pem(), key: key.serialize_pem() }
}

/// Returns a certificate without its chain, and the intermediate certificate, which ends at the start of `issuer_ends`.
fn issued(name: &str, issuer_ends: i32) -> (Texts, String) {
    let root = Issuer::new(params("root.example", 2020, 2060), new_key());
    let mut intermediate = params("intermediate.example", 2020, issuer_ends);
    intermediate.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
    let (intermediate_key, key) = (new_key(), new_key());
    let intermediate_pem = intermediate.signed_by(&intermediate_key, &root).expect("signed").pem();
    let own = params(name, 2030, 2031).signed_by(&key, &Issuer::new(intermediate, intermediate_key)).expect("signed");
    (Texts { chain: own.pem(), key: key.serialize_pem() }, intermediate_pem)
}

fn full_chain(name: &str, issuer_ends: i32) -> Texts {
    let (own, intermediate) = issued(name, issuer_ends);
    Texts { chain: own.chain + &intermediate, key: own.key }
}

struct Folder(TempDir);

impl Folder {
    fn new(texts: &Texts) -> Self {
        let folder = Self(tempfile::tempdir().expect("a folder"));
        folder.write(texts);
        folder
    }

    fn files(&self) -> CertificateFiles {
        CertificateFiles { certificate: self.0.path().join("shop.pem"), key: self.0.path().join("shop.key") }
    }

    fn write(&self, texts: &Texts) {
        fs::write(self.files().certificate, &texts.chain).expect("written");
        fs::write(self.files().key, &texts.key).expect("written");
    }

    fn open(&self) -> Result<Certificate, CertificateError> {
        Certificate::open_at(self.files(), Some(self.0.path().join("data")), NOW_MS)
    }

    fn message(&self, error: &CertificateError) -> String {
        error.to_string().replace(&format!("{}/", self.0.path().display()), "")
    }
}

fn shows(certificate: &Certificate, texts: &Texts) -> bool {
    let pair = super::Pair::from_pem(texts.chain.as_bytes(), texts.key.as_bytes()).expect("a pair");
    certificate.current.lock().pair.has_same_chain(&pair)
}

/// Unfit files, each with its fault.
fn unfit_files() -> Vec<(Texts, CertificateFault)> {
    let good = full_chain("shop.example", 2060);
    let with_chain = |chain: &str| Texts { chain: chain.to_owned(), key: good.key.clone() };
    let with_key = |key: &str| Texts { chain: good.chain.clone(), key: key.to_owned() };
    let section = |label: &str| format!("-----BEGIN {label}-----\nMAMCAQA=\n-----END {label}-----\n");
    let (own, intermediate) = issued("shop.example", 2060);
    vec![
        (self_signed("shop.example", 2029, 2030), CertificateFault::Expired),
        (self_signed("shop.example", 2031, 2032), CertificateFault::NotYetValid),
        (full_chain("shop.example", 2030), CertificateFault::ExpiredIssuer),
        (full_chain("other.example", 2060), CertificateFault::OtherNames),
        (Texts { chain: intermediate + &own.chain, key: own.key.clone() }, CertificateFault::WrongOrder),
        (own, CertificateFault::MissingIssuer),
        (with_chain(""), CertificateFault::NoCertificate),
        (with_chain(&good.key), CertificateFault::NoCertificate),
        (with_chain(&good.chain[..good.chain.len() - 100]), CertificateFault::DamagedCertificate),
        (with_chain(&section("CERTIFICATE")), CertificateFault::DamagedCertificate),
        (with_key(&good.chain), CertificateFault::NoKey),
        (with_key(&good.key[..100]), CertificateFault::DamagedKey),
        (with_key(&section("ENCRYPTED PRIVATE KEY")), CertificateFault::EncryptedKey),
        (with_key(&section("PRIVATE KEY")), CertificateFault::UnsupportedKey),
        (with_key(&new_key().serialize_pem()), CertificateFault::KeyMismatch),
    ]
}

#[test]
fn unfit_files_never_replace_a_valid_certificate() {
    let present = full_chain("shop.example", 2060);
    let folder = Folder::new(&present);
    let certificate = folder.open().expect("a certificate");
    certificate.refresh(NOW_MS);
    for (texts, fault) in unfit_files() {
        folder.write(&texts);
        certificate.refresh(NOW_MS);
        certificate.refresh(NOW_MS);
        assert_eq!(certificate.status().rejection, Some(fault));
        assert!(shows(&certificate, &present), "{fault}");
    }
    let renewal = full_chain("shop.example", 2060);
    folder.write(&renewal);
    certificate.refresh(NOW_MS);
    assert!(shows(&certificate, &renewal));
    assert!(!certificate.status().needs_attention(NOW_MS));
}

#[test]
fn restart_keeps_the_valid_certificate_but_accepts_a_new_name() {
    let present = full_chain("shop.example", 2060);
    for (texts, fault) in unfit_files() {
        let folder = Folder::new(&present);
        folder.open().expect("a certificate");
        folder.write(&texts);
        let certificate = folder.open().expect("a certificate");
        certificate.refresh(NOW_MS);
        if fault == CertificateFault::OtherNames {
            assert!(shows(&certificate, &texts));
        } else {
            assert_eq!(certificate.status().rejection, Some(fault));
            assert!(shows(&certificate, &present), "{fault}");
        }
    }
}

#[test]
fn copy_is_private_and_serves_only_the_same_paths() {
    let folder = Folder::new(&self_signed("shop.example", 2030, 2031));
    folder.open().expect("a certificate");
    let data = folder.0.path().join("data");
    assert_eq!(fs::metadata(data.join(COPY_FILE)).expect("a copy").permissions().mode() & 0o777, 0o600);
    let files = CertificateFiles { key: folder.0.path().join("typo.key"), ..folder.files() };
    let error = Certificate::open_at(files, Some(data), NOW_MS).expect_err("no key");
    assert_eq!(folder.message(&error), "typo.key: the key file can't be read (No such file or directory (os error 2))");
}

#[test]
fn messages_name_the_file_and_the_cause() {
    let present = self_signed("shop.example", 2030, 2031);
    let folder = Folder::new(&present);
    let certificate = folder.open().expect("a certificate");
    let message = |texts: Texts| {
        folder.write(&texts);
        folder.message(&CertificateError::new(&folder.files(), certificate.renew(NOW_MS).expect_err("unfit")))
    };
    assert_eq!(
        message(self_signed("shop.example", 2029, 2030)),
        "shop.pem: the certificate has expired (it ended at 2030-01-01T00:00:00Z, and it is now 2030-06-01T00:00:00Z)"
    );
    assert_eq!(
        message(Texts { key: new_key().serialize_pem(), ..present }),
        "shop.key: the key does not belong to the certificate"
    );
    assert_eq!(
        message(self_signed("other.example", 2030, 2031)),
        "shop.pem: the certificate covers none of the current certificate's names: if the shop has a new name, restart the frontend \
         (it is for [other.example], not for [shop.example])"
    );
}

#[test]
fn renewal_of_one_file_after_the_other_is_no_rejection() {
    let (present, renewal) = (self_signed("shop.example", 2030, 2031), self_signed("shop.example", 2030, 2060));
    let folder = Folder::new(&present);
    let certificate = folder.open().expect("a certificate");
    folder.write(&Texts { chain: renewal.chain.clone(), key: present.key });
    certificate.refresh(NOW_MS);
    assert_eq!(certificate.status().rejection, None);
    folder.write(&renewal);
    certificate.refresh(NOW_MS);
    assert!(shows(&certificate, &renewal));
}

#[test]
fn early_certificate_is_used_once_it_is_valid() {
    let folder = Folder::new(&self_signed("shop.example", 2030, 2032));
    let certificate = folder.open().expect("a certificate");
    let renewal = self_signed("shop.example", 2031, 2033);
    folder.write(&renewal);
    certificate.refresh(NEXT_YEAR_MS - 1);
    assert!(!shows(&certificate, &renewal));
    certificate.refresh(NEXT_YEAR_MS);
    assert!(shows(&certificate, &renewal));
}

#[test]
fn wildcards_and_placeholders_can_be_renewed() {
    let renewals = [
        (full_chain("*.shop.example", 2060), full_chain("*.shop.example", 2060)),
        (full_chain("*.shop.example", 2060), full_chain("www.shop.example", 2060)),
        (full_chain("www.shop.example", 2060), full_chain("*.shop.example", 2060)),
        (self_signed("localhost", 2030, 2031), full_chain("shop.example", 2060)),
        (self_signed("127.0.0.1", 2030, 2031), self_signed("127.0.0.1", 2030, 2031)),
    ];
    for (present, renewal) in renewals {
        let folder = Folder::new(&present);
        let certificate = folder.open().expect("a certificate");
        folder.write(&renewal);
        assert_eq!(certificate.renew(NOW_MS), Ok(()));
        assert!(shows(&certificate, &renewal));
    }
}

#[test]
fn start_with_an_expired_certificate_needs_attention() {
    let status = Folder::new(&self_signed("shop.example", 2029, 2030)).open().expect("it starts").status();
    assert!(!status.is_valid(NOW_MS));
    assert!(status.needs_attention(NOW_MS));
}

#[test]
fn certificate_needs_attention_in_its_last_sixth_and_two_weeks() {
    let status = Folder::new(&full_chain("shop.example", 2060)).open().expect("a certificate").status();
    assert_eq!(status.ends_ms, NEXT_YEAR_MS);
    for (lifetime_days, days_left) in [(365, 14), (42, 7)] {
        let status = CertificateStatus { starts_ms: NEXT_YEAR_MS - lifetime_days * DAY_MS, ..status };
        assert!(!status.needs_attention(NEXT_YEAR_MS - days_left * DAY_MS - 1));
        assert!(status.needs_attention(NEXT_YEAR_MS - days_left * DAY_MS));
    }
}
