//! Puts a long way between two machines: their packets are delayed, and some are lost.
//!
//! Not every kernel has `netem`, so threads do it. The machines route their packets to the switch, which forwards none by itself.

use crate::{Machines, ip};
use socket2::{Domain, Protocol, Socket, Type};
use std::hash::{BuildHasher as _, RandomState};
use std::io::Read as _;
use std::net::{Ipv4Addr, SocketAddr};
use std::sync::{Arc, Weak, mpsc};
use std::thread;
use std::time::{Duration, Instant};

/// The number of the switch in the network.
const ROUTER: u8 = 253;
/// One of so many packets is lost.
const LOSS: u64 = 100;
const ETH_P_IP: u16 = 0x0800;
const IPPROTO_RAW: i32 = 255;
const TCP: u8 = 6;

/// The machines are connected while this lives.
#[derive(Debug)]
pub struct Distance {
    _alive: Arc<()>,
}

impl Machines {
    /// Gives the packets between machines 1 and 2 this round trip, give or take a tenth, and loses 1 % in each direction.
    ///
    /// # Panics
    /// If the routes can't be changed.
    pub fn move_apart(&self, round_trip: Duration) -> Distance {
        let (switch, router) = (self.switch(), self.address(ROUTER).to_string());
        assert!(ip(&["-n", &switch, "address", "add", &format!("{router}/24"), "dev", "bridge"]), "the switch exists");
        for (from, to) in [(1, 2), (2, 1)] {
            let (machine, to) = (self.machine(from), self.address(to).to_string());
            assert!(ip(&["-n", &machine, "route", "add", &to, "via", &router]), "a route to {to}");
            // Otherwise the kernel hands over many packets as one.
            assert!(ip(&["-n", &machine, "link", "set", "eth0", "gso_max_segs", "1"]), "the link exists");
        }
        let (incoming, outgoing) = self.open_sockets();
        let (queue, delayed) = mpsc::channel();
        let alive = Arc::new(());
        let watched = Arc::downgrade(&alive);
        thread::spawn(move || receive(&incoming, &queue, round_trip / 2, &watched));
        thread::spawn(move || deliver(&outgoing, &delayed));
        Distance { _alive: alive }
    }

    /// Returns the switch's sockets that read and write IP packets.
    fn open_sockets(&self) -> (Socket, Socket) {
        let open = || {
            Self::enter(&self.switch());
            std::fs::write("/proc/sys/net/ipv4/ip_forward", "0").expect("each namespace has this setting");
            let ip = Protocol::from(i32::from(ETH_P_IP.to_be()));
            let incoming = Socket::new(Domain::PACKET, Type::DGRAM, Some(ip)).expect("root may read packets");
            incoming.set_read_timeout(Some(Duration::from_millis(100))).expect("a timeout");
            incoming.set_recv_buffer_size(4 << 20).expect("a size");
            (incoming, Socket::new(Domain::IPV4, Type::RAW, Some(IPPROTO_RAW.into())).expect("root may write packets"))
        };
        thread::scope(|scope| scope.spawn(open).join()).expect("the sockets are open")
    }
}

fn receive(mut incoming: &Socket, queue: &mpsc::Sender<(Instant, Vec<u8>)>, delay: Duration, alive: &Weak<()>) {
    let (chance, mut buffer) = (RandomState::new(), vec![0; 1 << 16]);
    for count in (0_u64..).take_while(|_| alive.strong_count() > 0) {
        let length = incoming.read(&mut buffer).unwrap_or(0);
        let packet = &buffer[..length];
        let random = chance.hash_one(count);
        // The switch also sees the other machines' packets while it learns where they are.
        let is_between = length >= 40 && packet[9] == TCP && matches!((packet[15], packet[19]), (1, 2) | (2, 1));
        if is_between && !random.is_multiple_of(LOSS) {
            let percent = 90 + u32::try_from(random / LOSS % 21).expect("a small number");
            queue.send((Instant::now() + delay * percent / 100, packet.to_vec())).expect("the other thread runs");
        }
    }
}

fn deliver(outgoing: &Socket, delayed: &mpsc::Receiver<(Instant, Vec<u8>)>) {
    for (due, mut packet) in delayed {
        thread::sleep(due.saturating_duration_since(Instant::now()));
        set_tcp_checksum(&mut packet);
        let to = SocketAddr::from((Ipv4Addr::new(packet[16], packet[17], packet[18], packet[19]), 0));
        // The machine may be gone.
        drop(outgoing.send_to(&packet, &to.into()));
    }
}

/// Computes the checksum (RFC 9293, section 3.1), which the sender has left to a network card.
fn set_tcp_checksum(packet: &mut [u8]) {
    let (header, segment) = packet.split_at_mut(usize::from(packet[0] & 0x0f) * 4);
    segment[16..18].fill(0);
    let length = u16::try_from(segment.len()).expect("the size of a packet");
    let pseudo_header = [&header[12..20], &[0, TCP], &length.to_be_bytes()].concat();
    let word = |bytes: &[u8]| u32::from(u16::from_be_bytes([bytes[0], *bytes.get(1).unwrap_or(&0)]));
    let sum: u32 = pseudo_header.chunks(2).chain(segment.chunks(2)).map(word).sum();
    let folded = u16::try_from((sum - 1) % 0xffff + 1).expect("a remainder");
    segment[16..18].copy_from_slice(&(!folded).to_be_bytes());
}
