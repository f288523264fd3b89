//! The text of an `env.cfg` for a shop on the loopback address.

use std::fmt::{Display, Write as _};

/// Returns the text of an `env.cfg` with these replicas and ports, under a comment.
pub fn env_cfg<N: Display>(comment: &str, replicas: impl IntoIterator<Item = (N, u16)>) -> String {
    let mut text = format!("# {comment}\n");
    for (name, port) in replicas {
        writeln!(text, "{name}_ip=127.0.0.1\n{name}_port={port}").expect("writing to a string can't fail");
    }
    text
}

#[cfg(test)]
mod tests {
    use super::env_cfg;

    #[test]
    fn each_replica_has_an_address_and_a_port() {
        let text = env_cfg("A shop.", [("frontend", 1), ("orderA", 2)]);
        assert_eq!(text, "# A shop.\nfrontend_ip=127.0.0.1\nfrontend_port=1\norderA_ip=127.0.0.1\norderA_port=2\n");
    }
}
