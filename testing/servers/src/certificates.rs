//! Issues certificates with `openssl`.

use std::net::Ipv4Addr;
use std::path::PathBuf;
use std::process::Command;

use anyhow::Result;
use tempfile::TempDir;

use crate::program::output;

/// A certificate authority.
#[derive(Debug)]
pub struct Authority(TempDir);

/// The PEM files of a certificate. They last as long as its [`Authority`].
#[derive(Debug, Clone)]
pub struct Certificate {
    /// The certificate.
    pub cert: PathBuf,
    /// Its private key.
    pub key: PathBuf,
}

impl Authority {
    /// Creates an authority with a new key.
    pub fn new() -> Result<Self> {
        let authority = Self(tempfile::tempdir()?);
        let extensions = ["basicConstraints=critical,CA:TRUE", "keyUsage=keyCertSign"];
        authority.create("ca", "/CN=test authority", &extensions, &[])?;
        Ok(authority)
    }

    /// The file with the authority's own certificate.
    pub fn cert(&self) -> PathBuf {
        self.0.path().join("ca.crt")
    }

    /// Issues a certificate for clients, and for servers at `ip`. `subject` has the form `/O=name`.
    pub fn issue(&self, name: &str, subject: &str, ip: Ipv4Addr) -> Result<Certificate> {
        let address = format!("subjectAltName=IP:{ip}");
        let extensions =
            ["basicConstraints=CA:FALSE", "extendedKeyUsage=serverAuth,clientAuth", &address];
        self.create(name, subject, &extensions, &["-CA", "ca.crt", "-CAkey", "ca.key"])
    }

    /// Runs `openssl` in the authority's folder, to make files of other kinds. Returns the files
    /// `NAME.crt` and `NAME.key`.
    pub fn openssl(&self, name: &str, commands: &[String]) -> Result<Certificate> {
        for arguments in commands {
            output(Command::new("openssl").current_dir(&self.0).args(arguments.split(' ')), "")?;
        }
        let file = |extension| self.0.path().join(format!("{name}.{extension}"));
        Ok(Certificate { cert: file("crt"), key: file("key") })
    }

    fn create(
        &self,
        name: &str,
        subject: &str,
        extensions: &[&str],
        signer: &[&str],
    ) -> Result<Certificate> {
        let file = |extension| self.0.path().join(format!("{name}.{extension}"));
        let files = Certificate { cert: file("crt"), key: file("key") };
        let mut command = Command::new("openssl");
        command.current_dir(&self.0);
        command.args(
            "req -x509 -config /dev/null -days 2 -nodes -newkey ec -pkeyopt \
             ec_paramgen_curve:P-256"
                .split(' '),
        );
        command
            .args(["-subj", subject])
            .args(signer)
            .arg("-out")
            .arg(&files.cert)
            .arg("-keyout")
            .arg(&files.key);
        command.args(extensions.iter().flat_map(|extension| ["-addext", extension]));
        output(&mut command, "")?;
        Ok(files)
    }
}
