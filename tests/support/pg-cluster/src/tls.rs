//! Certificates for the primary, made with `openssl` as operators make them.

use crate::error::{ClusterError, While};
use crate::{Cluster, Server};
use std::path::PathBuf;

const NEW_KEY: &str = "-newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes";
const HOST: &str = "-subj /CN=127.0.0.1 -addext subjectAltName=IP:127.0.0.1";

/// A certificate for 127.0.0.1.
#[derive(Clone, Copy, Debug)]
pub enum Certificate {
    /// Signed by `ca.crt`.
    Signed,
    /// Signed by `ca.crt`, without extensions. OpenSSL before 3.2 makes that version 1.
    Version1,
    /// Signed by itself.
    SelfSigned,
}

impl Cluster {
    /// Restarts the primary with a new certificate. Returns the directory with it (`server.crt`), its authority (`ca.crt`),
    /// and an authority that has signed nothing (`other.crt`).
    pub async fn serve_tls(&self, certificate: Certificate) -> Result<PathBuf, ClusterError> {
        for name in ["ca", "other"] {
            self.openssl(&format!("req -x509 {NEW_KEY} -subj /CN={name} -keyout {name}.key -out {name}.crt")).await?;
        }
        if matches!(certificate, Certificate::SelfSigned) {
            self.openssl(&format!("req -x509 {NEW_KEY} {HOST} -keyout server.key -out server.crt")).await?;
        } else {
            let extensions = if matches!(certificate, Certificate::Signed) { "copy" } else { "none" };
            self.openssl(&format!("req {NEW_KEY} {HOST} -keyout server.key -out server.csr")).await?;
            let sign = "x509 -req -in server.csr -CA ca.crt -CAkey ca.key -out server.crt";
            self.openssl(&format!("{sign} -copy_extensions {extensions}")).await?;
        }
        let directory = self.sockets.path();
        for (setting, name) in [("ssl_cert_file", "server.crt"), ("ssl_key_file", "server.key")] {
            let path = directory.join(name);
            self.install.owns(&path)?;
            self.sql(&format!("alter system set {setting} = '{}'", path.display())).await?;
        }
        self.sql("alter system set ssl = on").await?;
        self.stop(Server::First);
        self.launch(Server::First)?;
        Ok(directory.to_owned())
    }

    async fn openssl(&self, arguments: &str) -> Result<(), ClusterError> {
        let mut command = tokio::process::Command::new("openssl");
        let output = command.args(arguments.split(' ')).current_dir(self.sockets.path()).output().await;
        let output = output.during("running openssl")?;
        if output.status.success() { Ok(()) } else { Err(String::from_utf8_lossy(&output.stderr)).during("openssl") }
    }
}
