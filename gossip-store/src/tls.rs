//! TLS settings, and advice for failed handshakes.

use std::error::Error;
use std::fmt::Display;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use rustls::sign::{CertifiedKey, SingleCertAndKey};
use rustls::{
    self, AlertDescription, CertificateError, ClientConfig, InconsistentKeys, RootCertStore,
};
use tokio_rustls::TlsConnector;

use crate::error::SetupError;
use crate::file;

/// The keys that `ring` supports.
const KEY_KINDS: &str =
    "P-256, P-384, Ed25519 and RSA of at least 2048 bits work, and P-521 does not";

/// The PEM files for TLS. They are read again for each connection, so they can be replaced while
/// the node runs.
#[derive(Debug, Clone)]
pub struct Tls {
    authorities: PathBuf,
    /// The client's certificate chain and private key.
    client: Option<(PathBuf, PathBuf)>,
}

impl Tls {
    /// Trusts the certificate authorities in this file, and no others.
    pub fn new(ca_file: impl Into<PathBuf>) -> Self {
        Self { authorities: ca_file.into(), client: None }
    }

    /// Presents a client certificate. Its key must not be encrypted.
    #[must_use]
    pub fn with_client_certificate(
        self,
        cert_file: impl Into<PathBuf>,
        key_file: impl Into<PathBuf>,
    ) -> Self {
        Self { client: Some((cert_file.into(), key_file.into())), ..self }
    }

    /// Reads the files.
    pub(crate) fn connector(&self) -> Result<TlsConnector, SetupError> {
        let mut roots = RootCertStore::empty();
        for authority in certificates("the CA certificate", &self.authorities)? {
            roots.add(authority).map_err(|error| {
                SetupError(format!(
                    "{} has an invalid certificate: {error}",
                    self.authorities.display()
                ))
            })?;
        }
        #[allow(
            deprecated,
            reason = "ring has no post-quantum key exchange, but aws-lc is much slower to build"
        )]
        let provider = Arc::new(rustls::crypto::ring::default_provider());
        let builder = ClientConfig::builder_with_provider(provider.clone())
            .with_safe_default_protocol_versions()
            .map_err(|error| SetupError(format!("cannot set up TLS: {error}")))?
            .with_root_certificates(roots);
        let Some((cert_file, key_file)) = &self.client else {
            return Ok(Arc::new(builder.with_no_client_auth()).into());
        };
        let chain = certificates("the client certificate", cert_file)?;
        let key =
            PrivateKeyDer::from_pem_slice(file::read("the client's key", key_file)?.as_bytes())
                .map_err(|_| {
                    SetupError(format!(
                        "{} has no unencrypted private key in PEM format",
                        key_file.display()
                    ))
                })?;
        let unusable = |problem: &dyn Display| {
            let (key_file, cert_file) = (key_file.display(), cert_file.display());
            SetupError(format!("{key_file} cannot be used as the key of {cert_file}: {problem}"))
        };
        let key = provider.key_provider.load_private_key(key);
        let key =
            key.map_err(|_| unusable(&format_args!("make a key of another kind: {KEY_KINDS}")))?;
        let certified = CertifiedKey::new(chain, key);
        // rustls cannot read a certificate of version 1 to compare its key. It only has to send it,
        // and etcd accepts it.
        if let Err(error @ rustls::Error::InconsistentKeys(InconsistentKeys::KeyMismatch)) =
            certified.keys_match()
        {
            return Err(unusable(&error));
        }
        Ok(Arc::new(builder.with_client_cert_resolver(Arc::new(SingleCertAndKey::from(certified))))
            .into())
    }

    /// What to fix, if TLS is among the causes of `error`.
    pub(crate) fn advice(&self, error: &(dyn Error + 'static)) -> Option<String> {
        use AlertDescription::{
            BadCertificate, CertificateExpired, CertificateRequired, DecryptError,
            HandshakeFailure, UnknownCA,
        };
        let mut causes = std::iter::successors(Some(error), |&error| error.source());
        let cause = causes
            .find_map(|error| error.downcast_ref::<io::Error>()?.get_ref()?.downcast_ref())?;
        Some(match cause {
            rustls::Error::InvalidCertificate(
                CertificateError::UnknownIssuer | CertificateError::BadSignature,
            ) => {
                format!(
                    "put the authority that signed the server's certificate into {}",
                    self.authorities.display()
                )
            }
            rustls::Error::InvalidCertificate(CertificateError::NotValidForNameContext {
                ..
            }) => "use a name or address that the server's certificate lists".to_owned(),
            // rustls passes these two on as opaque errors of webpki.
            rustls::Error::InvalidCertificate(other)
                if format!("{other:?}").contains("CaUsedAsEndEntity") =>
            {
                "the server's certificate is that of an authority: issue it again with \
                 basicConstraints=CA:FALSE"
                    .to_owned()
            }
            rustls::Error::InvalidCertificate(other)
                if format!("{other:?}").contains("UnsupportedCertVersion") =>
            {
                "the server's certificate has version 1: issue one of version 3, with a \
                 subjectAltName"
                    .to_owned()
            }
            rustls::Error::InvalidCertificate(
                CertificateError::UnsupportedSignatureAlgorithmContext { .. }
                | CertificateError::UnsupportedSignatureAlgorithmForPublicKeyContext { .. },
            ) => format!(
                "give the server and its authority keys of another kind, and sign with SHA-2: \
                 {KEY_KINDS}"
            ),
            rustls::Error::AlertReceived(HandshakeFailure) => format!(
                "the server shares no algorithm with this client. Check its cipher suites, and \
                 the kind of its key: {KEY_KINDS}"
            ),
            rustls::Error::InvalidCertificate(_) => {
                "check the server's certificate, and this host's clock".to_owned()
            }
            rustls::Error::AlertReceived(
                BadCertificate | CertificateExpired | CertificateRequired | DecryptError
                | UnknownCA,
            ) => match &self.client {
                Some((cert_file, _)) => format!(
                    "the server refuses the client certificate {}: check its issuer and its expiry",
                    cert_file.display()
                ),
                None => "the server demands a client certificate".to_owned(),
            },
            _ => return None,
        })
    }
}

fn certificates(what: &str, path: &Path) -> Result<Vec<CertificateDer<'static>>, SetupError> {
    let parsed: Result<Vec<_>, _> =
        CertificateDer::pem_slice_iter(file::read(what, path)?.as_bytes()).collect();
    let found = parsed.ok().filter(|certificates| !certificates.is_empty());
    found.ok_or_else(|| SetupError(format!("{} has no certificate in PEM format", path.display())))
}
