//! An SMTP server that accepts every mail and only counts it, so that it takes little processor time from the shop.

use crate::error::{BenchError, While};
use std::io;
use std::net::SocketAddr;
use std::time::Duration;
use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;
use tokio::task::JoinHandle;

/// Maximum time between two mails that are due. It outlasts a lease and a retry.
const MAIL_TIMEOUT: Duration = Duration::from_mins(2);

/// A running server on a free loopback port. Dropping it closes the port.
pub(super) struct MailServer {
    address: SocketAddr,
    count: watch::Receiver<u64>,
    listener: JoinHandle<()>,
}

impl MailServer {
    pub(super) async fn start() -> Result<Self, BenchError> {
        let listener = TcpListener::bind("127.0.0.1:0").await.during("starting a mail server")?;
        let address = listener.local_addr().during("starting a mail server")?;
        let (counter, count) = watch::channel(0);
        let listener = tokio::spawn(async move {
            while let Ok((stream, _)) = listener.accept().await {
                tokio::spawn(serve(stream, counter.clone()));
            }
        });
        Ok(Self { address, count, listener })
    }

    pub(super) fn address(&self) -> SocketAddr {
        self.address
    }

    /// Returns the number of mails so far.
    pub(super) fn count(&self) -> u64 {
        *self.count.borrow()
    }

    /// Waits until so many mails have arrived since the start.
    pub(super) async fn wait_for(&self, target: u64) -> Result<(), BenchError> {
        let mut count = self.count.clone();
        while *count.borrow_and_update() < target {
            if !matches!(tokio::time::timeout(MAIL_TIMEOUT, count.changed()).await, Ok(Ok(()))) {
                return Err(BenchError::new(format!("the shop has sent only {} of {target} mails", self.count())));
            }
        }
        Ok(())
    }
}

impl Drop for MailServer {
    fn drop(&mut self) {
        self.listener.abort();
    }
}

/// Answers the commands of one connection until the client closes it.
async fn serve(stream: TcpStream, counter: watch::Sender<u64>) -> io::Result<()> {
    stream.set_nodelay(true)?;
    let mut stream = BufReader::new(stream);
    stream.write_all(b"220 ready\r\n").await?;
    let mut line = Vec::new();
    let mut is_in_mail = false;
    while stream.read_until(b'\n', &mut line).await? > 0 {
        match (is_in_mail, line.as_slice()) {
            (true, b".\r\n") => {
                is_in_mail = false;
                counter.send_modify(|count| *count += 1);
                stream.write_all(b"250 ok\r\n").await?;
            }
            (true, _) => {}
            (false, b"DATA\r\n") => {
                is_in_mail = true;
                stream.write_all(b"354 go on\r\n").await?;
            }
            (false, b"QUIT\r\n") => return stream.write_all(b"221 bye\r\n").await,
            (false, _) => stream.write_all(b"250 ok\r\n").await?,
        }
        line.clear();
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use tokio::io::AsyncReadExt as _;

    #[tokio::test]
    async fn counts_each_mail_of_a_connection() {
        let server = MailServer::start().await.expect("starts");
        let mut client = TcpStream::connect(server.address()).await.expect("connects");
        let mail = "MAIL FROM:<a@example.org>\r\nDATA\r\nQUIT\r\n..\r\n.\r\n";
        client.write_all(format!("{mail}{mail}QUIT\r\n").as_bytes()).await.expect("writes");
        let mut replies = String::new();
        client.read_to_string(&mut replies).await.expect("reads");
        assert_eq!(replies, format!("220 ready\r\n{}221 bye\r\n", "250 ok\r\n354 go on\r\n250 ok\r\n".repeat(2)));
        assert_eq!(server.count(), 2);
    }
}
