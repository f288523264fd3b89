//! The machines of the shop, as text: which replicas share one, and what stops if it fails.

use config::{Host, Member, Tier, machines};
use text::Texts;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MachineText {
    /// `Machine 1`, or its address.
    pub name: String,
    /// `catalogA, orderA`.
    pub replicas: String,
    /// What stops if it fails.
    pub risk: &'static str,
    /// The CSS style: `up` if the shop can do without it, else `waiting`.
    pub style: &'static str,
}

/// Returns the machines of a shop; none if it has only one. `name` gets the number of a machine, from 1, and its address.
pub fn describe(texts: Texts, members: &[Member], name: impl Fn(usize, &Host) -> String) -> Vec<MachineText> {
    let machines = machines(members);
    // One machine may have several addresses, such as 127.0.0.1 and 0.0.0.0.
    if machines.len() < 2 || members.iter().all(Member::is_here) {
        return Vec::new();
    }
    let text = |(index, machine): (usize, &config::Machine<'_>)| {
        let risk = match machine.stops.as_slice() {
            [] => texts.status().failure_stops_nothing(),
            [Tier::Cart] => texts.status().failure_stops_carts(),
            _ => texts.status().failure_stops_shop(),
        };
        let replicas: Vec<&str> = machine.members.iter().map(|member| member.name.as_str()).collect();
        let style = if machine.stops.is_empty() { "up" } else { "waiting" };
        MachineText { name: name(index + 1, machine.host), replicas: replicas.join(", "), risk, style }
    };
    machines.iter().enumerate().map(text).collect()
}

#[cfg(test)]
mod tests {
    use super::describe;
    use config::Member;
    use text::ENGLISH;

    #[test]
    fn a_machine_with_all_order_replicas_is_a_risk() {
        let member = |(name, last): (&str, u8)| {
            let name: config::ReplicaName = name.parse().expect("a name");
            Member {
                tier: name.tier(),
                letter: name.letter(),
                name,
                host: std::net::Ipv4Addr::new(192, 0, 2, last).into(),
                port: 1,
            }
        };
        let members = [("catalogA", 1), ("catalogB", 2), ("orderA", 1), ("orderB", 1)].map(member);
        let shown = describe(ENGLISH, &members, |number, _| format!("Machine {number}"));
        assert_eq!((shown[0].name.as_str(), shown[0].replicas.as_str()), ("Machine 1", "catalogA, orderA, orderB"));
        assert_eq!([shown[0].style, shown[1].style], ["waiting", "up"]);
        assert!(shown[0].risk.contains("can’t take orders"));
        assert_eq!(describe(ENGLISH, &members[..1], |_, ip| ip.to_string()), []);
    }
}
