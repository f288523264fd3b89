//! Clients and timeouts for tests with a real ZooKeeper, in addition to `tests::ZooKeeper`.

use std::net::TcpListener;
use std::time::Duration;
use tests::ZooKeeper;
use tokio::time::timeout;
use zookeeper_client::Client;

/// Timeout of the tests, much longer than needed on an idle machine.
pub(crate) const WAIT_TIMEOUT: Duration = Duration::from_secs(40);

/// A session timeout that is short enough to expire within a test.
pub(crate) const SESSION: Duration = Duration::from_secs(3);

/// Opens a session of another client, to read and write nodes directly.
pub(crate) async fn stranger(zookeeper: &ZooKeeper) -> Client {
    let address = zookeeper.address();
    let connected = Client::connector().with_session_timeout(4 * SESSION).connect(&address);
    timeout(WAIT_TIMEOUT, connected).await.expect("in time").expect("a session")
}

/// Returns a port without a listener.
pub(crate) fn free_port() -> u16 {
    let listener = TcpListener::bind("127.0.0.1:0").expect("a free port");
    listener.local_addr().expect("an address").port()
}
