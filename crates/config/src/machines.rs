//! Groups replicas by machine, and finds the tiers that stop when a machine fails.

use crate::Host;
use crate::name::Tier;
use crate::roster::Member;

/// Replicas that store each cart, list and account, if the shop has that many.
const CART_COPIES: usize = 3;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Machine<'a> {
    pub host: &'a Host,
    pub members: Vec<&'a Member>,
    /// The tiers that stop if the machine fails: it has all their replicas, or too many of those that store one cart.
    pub stops: Vec<Tier>,
}

/// Returns the machines of these members, in the order in which they occur.
pub fn machines(members: &[Member]) -> Vec<Machine<'_>> {
    let mut machines: Vec<Machine<'_>> = Vec::new();
    for member in members {
        match machines.iter_mut().find(|machine| *machine.host == member.host) {
            Some(machine) => machine.members.push(member),
            None => machines.push(Machine { host: &member.host, members: vec![member], stops: Vec::new() }),
        }
    }
    for machine in &mut machines {
        let of =
            |tier: Tier, members: &mut dyn Iterator<Item = &Member>| members.filter(|one| one.tier == tier).count();
        let stops = |tier: &Tier| {
            let (lost, all) = (of(*tier, &mut machine.members.iter().copied()), of(*tier, &mut members.iter()));
            let copies = if *tier == Tier::Cart { all.min(CART_COPIES) } else { all };
            let needed = if *tier == Tier::Cart { copies / 2 + 1 } else { 1 };
            lost > 0 && copies.saturating_sub(lost) < needed
        };
        machine.stops = Tier::START_ORDER.into_iter().filter(stops).collect();
    }
    machines
}

#[cfg(test)]
mod tests {
    use super::machines;
    use crate::name::Tier;
    use crate::roster::Member;
    use std::net::Ipv4Addr;

    fn member((name, machine): (&str, u8)) -> Member {
        let name: crate::ReplicaName = name.parse().expect("a name");
        let host = Ipv4Addr::new(192, 0, 2, machine).into();
        Member { tier: name.tier(), letter: name.letter(), name, host, port: 1 }
    }

    fn stops(replicas: &[(&str, u8)]) -> Vec<Vec<Tier>> {
        let members: Vec<Member> = replicas.iter().copied().map(member).collect();
        machines(&members).into_iter().map(|machine| machine.stops).collect()
    }

    #[test]
    fn a_tier_stops_with_the_machine_that_has_all_its_replicas() {
        assert_eq!(
            stops(&[("orderA", 1), ("orderB", 1), ("catalogA", 1), ("catalogB", 2)]),
            [vec![Tier::Order], vec![]]
        );
        assert_eq!(stops(&[("frontend", 1), ("catalogA", 2)]), [vec![Tier::Frontend], vec![Tier::Catalog]]);
    }

    #[test]
    fn carts_stop_with_a_machine_that_may_have_two_of_three_copies() {
        assert_eq!(stops(&[("cartA", 1), ("cartB", 2), ("cartC", 3)]), [[]; 3]);
        assert_eq!(stops(&[("cartA", 1), ("cartB", 1), ("cartC", 2)]), [vec![Tier::Cart], vec![]]);
        assert_eq!(stops(&[("cartA", 1), ("cartB", 2)]), [[Tier::Cart]; 2]);
    }
}
