//! Settings, messages, and whole sessions with a server.

use super::*;
use smtp_sink::SmtpSink;
use std::assert_matches;

async fn send(sink: &SmtpSink, from: &str, to: &str, text: &str) -> Result<(), SendError> {
    send_with_body(sink, from, to, text, "").await
}

async fn send_with_body(sink: &SmtpSink, from: &str, to: &str, text: &str, body: &str) -> Result<(), SendError> {
    let server = sink.address().parse().expect("a server");
    let sender = Sender { server, user: "shop", password: "secret", name: text, address: from };
    let letter = Letter {
        reply_to: None,
        id: "1".into(),
        to: to.into(),
        subject: text.into(),
        text: body.into(),
        html: String::new(),
        logo: None,
        pdfs: Vec::new(),
    };
    sender.connect().await?.send(letter).await
}

#[test]
fn a_server_is_a_host_with_an_optional_port() {
    assert_eq!("mail.example".parse(), Ok(Server { host: "mail.example".into(), port: 587 }));
    assert_eq!("bücher.example:465".parse(), Ok(Server { host: "xn--bcher-kva.example".into(), port: 465 }));
    for wrong in ["", ":25", "mail.example:", "mail.example:0", "smtp://mail.example:25", "mail example"] {
        assert_eq!(wrong.parse::<Server>(), Err(()), "{wrong}");
    }
}

#[tokio::test]
async fn a_refused_connection_is_named_without_an_error_number() {
    // The port is taken, and nothing listens at it.
    let socket = tokio::net::TcpSocket::new_v4().expect("a socket");
    socket.bind(([127, 0, 0, 1], 0).into()).expect("a free port");
    let server = socket.local_addr().expect("an address").to_string().parse().expect("a server");
    let sender = Sender { server, user: "", password: "", name: "Shop", address: "shop@example.org" };
    let error = ServerError { stage: Stage::Greeting, cause: Cause::Connection, detail: "Connection refused".into() };
    assert_eq!(sender.connect().await.err(), Some(error.into()));
}

#[tokio::test]
async fn no_text_adds_a_header() {
    let sink = SmtpSink::start().expect("a free port");
    let text = "Bücher, \"alt\"\r\nBcc: eve@example.org";
    assert_eq!(send(&sink, "shop@example.org", "ada@example.org", text).await, Ok(()));
    let mail = &sink.mails()[0];
    assert!(!mail.text.contains("\nBcc"), "{}", mail.text);
    assert_eq!(mail.id, "<1@example.org>");
}

#[tokio::test]
async fn domains_with_umlauts_are_sent_in_punycode() {
    let sink = SmtpSink::start().expect("a free port");
    assert_eq!(send(&sink, "info@bücher.example", "ann@BÜCHER.example", "Hello").await, Ok(()));
    let mail = &sink.mails()[0];
    assert_eq!((mail.to.as_str(), mail.id.as_str()), ("ann@xn--bcher-kva.example", "<1@xn--bcher-kva.example>"));
}

#[tokio::test]
async fn the_check_of_an_address_agrees_with_sending() {
    let sink = SmtpSink::start().expect("a free port");
    for to in ["o'neil+x@example.org", "a..b@example.org", "a@example.org.", "\"a,b\"@example.org", "a@[192.0.2.7]"] {
        assert_eq!(send(&sink, "shop@example.org", to, "Hello").await.is_ok(), is_address(to), "{to}");
    }
}

#[tokio::test]
async fn without_smtputf8_only_an_umlaut_in_the_recipient_is_final() {
    let sink = SmtpSink::start().expect("a free port");
    assert_eq!(send(&sink, "shop@example.org", "jörg@example.org", "Hello").await, Err(SendError::Address));
    let result = send(&sink, "bücher@example.org", "ada@example.org", "Hello").await;
    assert_matches!(result, Err(SendError::Server(ServerError { cause: Cause::Sender, .. })));
}

#[tokio::test]
async fn the_same_reply_is_final_only_for_the_recipient() {
    let server = |stage, cause| SendError::from(ServerError { stage, cause, detail: "550 5.0.0".into() });
    for (command, error) in [
        ("EHLO", server(Stage::Greeting, Cause::Other)),
        ("AUTH", server(Stage::Login, Cause::Credentials)),
        ("MAIL", server(Stage::Sender, Cause::Sender)),
        ("RCPT", SendError::Refused("550 5.0.0".into())),
        (".", SendError::Deferred("550 5.0.0".into())),
    ] {
        let sink = SmtpSink::start().expect("a free port");
        sink.refuse(command, "550-5.0.0 no\r\n550 5.0.0 not ada@example.org");
        assert_eq!(send(&sink, "shop@example.org", "ada@example.org", "Hello").await, Err(error));
    }
}

#[tokio::test]
async fn a_line_with_a_dot_does_not_end_the_mail() {
    let sink = SmtpSink::start().expect("a free port");
    assert_eq!(send_with_body(&sink, "shop@example.org", "ada@example.org", "Hello", "a\n.\n.b. c").await, Ok(()));
    let mail = &sink.mails()[0];
    assert!(mail.text.replace('\r', "").contains("\na\n.\n.b. c"), "{}", mail.text);
}
