//! An SMTP server for tests. It keeps the mails in memory, and refuses addresses that begin with `unknown`.

use std::io::{self, BufRead as _, BufReader, Write as _};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// A received mail.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Received {
    /// The recipient's address.
    pub to: String,
    /// The Message-ID.
    pub id: String,
    /// Headers and body, with quoted-printable text decoded.
    pub text: String,
}

#[derive(Debug, Default)]
struct Inbox {
    mails: Vec<Received>,
    drops_answers: bool,
}

/// A running server on a free loopback port. It ends with the process.
#[derive(Clone, Debug)]
pub struct SmtpSink {
    address: SocketAddr,
    inbox: Arc<Mutex<Inbox>>,
}

impl SmtpSink {
    /// Starts a server.
    ///
    /// # Errors
    /// If no port is free.
    pub fn start() -> io::Result<Self> {
        let listener = TcpListener::bind("127.0.0.1:0")?;
        let sink = Self { address: listener.local_addr()?, inbox: Arc::default() };
        let server = sink.clone();
        std::thread::spawn(move || {
            for client in listener.incoming().flatten() {
                let server = server.clone();
                std::thread::spawn(move || server.serve(&client));
            }
        });
        Ok(sink)
    }

    /// The host and port.
    pub fn address(&self) -> String {
        self.address.to_string()
    }

    /// All mails so far.
    pub fn mails(&self) -> Vec<Received> {
        self.inbox().mails.clone()
    }

    /// Makes the server close the connection after it has stored a mail, so that the sender can't know the result.
    pub fn drop_answers(&self, drops: bool) {
        self.inbox().drops_answers = drops;
    }

    fn inbox(&self) -> MutexGuard<'_, Inbox> {
        self.inbox.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn serve(&self, mut client: &TcpStream) -> Option<()> {
        let mut lines = BufReader::new(client).lines().map_while(Result::ok);
        let (mut to, mut answer) = (String::new(), "220 ready".to_owned());
        loop {
            client.write_all(format!("{answer}\r\n").as_bytes()).ok()?;
            let line = lines.next()?;
            answer = "250 ok".into();
            if let Some(address) = line.strip_prefix("RCPT TO:") {
                address.trim_matches(['<', '>']).clone_into(&mut to);
                if to.starts_with("unknown") {
                    answer = format!("550 no mailbox {to}");
                }
            } else if line == "DATA" {
                client.write_all(b"354 go on\r\n").ok()?;
                let mail = read_mail(&mut lines, to.clone())?;
                let mut inbox = self.inbox();
                inbox.mails.push(mail);
                if inbox.drops_answers {
                    return None;
                }
            }
        }
    }
}

/// Returns `None` if the connection ends before the mail does.
fn read_mail(lines: &mut impl Iterator<Item = String>, to: String) -> Option<Received> {
    let mut raw = String::new();
    loop {
        match lines.next()?.as_str() {
            "." => break,
            line => raw.extend([line.strip_prefix('.').unwrap_or(line), "\r\n"]),
        }
    }
    let id = raw.split_once("Message-ID:")?.1.split_whitespace().next()?.to_owned();
    let text = quoted_printable::decode(raw, quoted_printable::ParseMode::Robust).ok()?;
    Some(Received { to, id, text: String::from_utf8_lossy(&text).into_owned() })
}
