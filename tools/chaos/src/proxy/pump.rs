//! Carries one connection in both directions, subject to the current fault of its link.

use super::LinkFaultReceiver;
use crate::fault::LinkFault;
use std::io;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpStream;
use tokio::net::tcp::{ReadHalf, WriteHalf};

/// Size of the buffer of one direction. Data that does not fit waits at its sender.
const BUFFER: usize = 16 * 1024;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Direction {
    Requests,
    Answers,
}

/// How a fault ends a connection.
enum Broken {
    /// Both sides see a reset.
    Cut,
    /// Only the called side sees a reset.
    HalfOpen,
}

/// Carries both directions until both end or the link breaks.
pub(super) async fn carry(
    mut caller: TcpStream,
    mut server: TcpStream,
    link_fault: LinkFaultReceiver,
    carried: &AtomicU64,
) {
    let broken = {
        let ((from_caller, answer), (answered, ask)) = (caller.split(), server.split());
        let requests = pump(from_caller, ask, Direction::Requests, link_fault.clone(), carried);
        let answers = pump(answered, answer, Direction::Answers, link_fault.clone(), carried);
        tokio::select! {
            // The end of one direction is passed on, and the other continues. An error ends both.
            both = async { tokio::try_join!(requests, answers) } => match both {
                Ok(_) => return,
                Err(_) => Broken::Cut,
            },
            broken = wait_for_break(link_fault.clone()) => broken,
        }
    };
    reset(server);
    match broken {
        Broken::Cut => reset(caller),
        Broken::HalfOpen => swallow(caller, link_fault).await,
    }
}

/// Waits for a fault that ends connections.
async fn wait_for_break(mut link_fault: LinkFaultReceiver) -> Broken {
    let ends = |trouble: &Option<LinkFault>| matches!(trouble, Some(LinkFault::Cut | LinkFault::HalfOpen));
    match link_fault.wait_for(ends).await.map(|trouble| *trouble) {
        Ok(Some(LinkFault::HalfOpen)) => Broken::HalfOpen,
        _ => Broken::Cut,
    }
}

/// Reads and discards data until the fault ends. Then the caller sees a reset.
pub(super) async fn swallow(mut caller: TcpStream, mut link_fault: LinkFaultReceiver) {
    let mut discarded = vec![0; BUFFER];
    loop {
        tokio::select! {
            over = link_fault.wait_for(|trouble| *trouble != Some(LinkFault::HalfOpen)) => {
                drop(over);
                return reset(caller);
            }
            read = caller.read(&mut discarded) => if !matches!(read, Ok(1..)) { return },
        }
    }
}

/// Closes a connection so that the other side sees a reset.
pub(super) fn reset(stream: TcpStream) {
    // If this option can't be set, the connection is closed normally.
    let _ = stream.set_zero_linger();
    drop(stream);
}

async fn pump(
    mut from: ReadHalf<'_>,
    mut to: WriteHalf<'_>,
    direction: Direction,
    mut link_fault: LinkFaultReceiver,
    carried: &AtomicU64,
) -> io::Result<()> {
    let mut buffer = vec![0; BUFFER];
    loop {
        let read = from.read(&mut buffer).await?;
        let passes = link_fault.wait_for(|trouble| passes(*trouble, direction)).await;
        let delay = passes.map_or(Duration::ZERO, |trouble| delay(*trouble));
        if !delay.is_zero() {
            tokio::time::sleep(delay).await;
        }
        if read == 0 {
            return to.shutdown().await;
        }
        to.write_all(&buffer[..read]).await?;
        carried.fetch_add(u64::try_from(read).unwrap_or(0), Ordering::Relaxed);
    }
}

fn passes(trouble: Option<LinkFault>, direction: Direction) -> bool {
    match trouble {
        None | Some(LinkFault::Slow { .. }) => true,
        // Data that is read from now on belongs to a connection that is about to end.
        Some(LinkFault::Blackhole | LinkFault::Cut | LinkFault::HalfOpen) => false,
        Some(LinkFault::AnswersHeld) => direction == Direction::Requests,
        Some(LinkFault::RequestsHeld) => direction == Direction::Answers,
    }
}

fn delay(trouble: Option<LinkFault>) -> Duration {
    match trouble {
        Some(LinkFault::Slow { ms, jitter_ms }) => {
            Duration::from_millis(u64::from(ms) + u64::from(rand::random::<u16>() % (jitter_ms + 1)))
        }
        _ => Duration::ZERO,
    }
}
