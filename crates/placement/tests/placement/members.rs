//! Placements of random lists of members: compares the ring with a linear scan, and checks the properties of both strategies.

use placement::{Bucket, Member, MemberIndex, Moves, Placement, Position, Ring, Weight, balance, movement};
use proptest::prelude::{Just, ProptestConfig, Strategy, prop, prop_assert, prop_assert_eq, proptest};
use std::collections::BTreeSet;

fn member(name: &str, host: &str, weight: f64) -> Member {
    Member { name: name.to_owned(), host: host.to_owned(), weight: Weight::from_units(weight).expect("a weight") }
}

/// Members with distinct names on up to five hosts. At least one has a weight above 0.
fn lists(weights: &'static [f64]) -> impl Strategy<Value = Vec<Member>> {
    let one = (0..5_u8, prop::sample::select(weights));
    prop::collection::btree_map("[a-z]{1,8}[0-9]?", one, 1..9).prop_map(|all| {
        let one = |(name, (host, weight)): (String, (u8, f64))| member(&name, &format!("host{host}"), weight);
        let mut members: Vec<Member> = all.into_iter().map(one).collect();
        members[0].weight = Weight::ONE;
        members
    })
}

const EQUAL: &[f64] = &[1.0];
const ANY: &[f64] = &[0.0, 0.01, 0.5, 1.0, 1.0, 3.0];

fn ring(members: &[Member]) -> Placement {
    Placement::new(members.to_vec(), placement::Strategy::Ring { tokens: Ring::TOKENS }).expect("a good list")
}

fn crush(members: &[Member]) -> Placement {
    Placement::new(members.to_vec(), placement::Strategy::crush_of(members).expect("a good list")).expect("a good list")
}

fn both(members: &[Member]) -> [Placement; 2] {
    [ring(members), crush(members)]
}

/// The names of the members that hold a bucket.
fn names(placement: &Placement, bucket: Bucket, copies: usize) -> Vec<&str> {
    let name = |index: MemberIndex| placement.members()[index.get()].name.as_str();
    placement.replicas(bucket, copies).into_iter().map(name).collect()
}

/// The ring by a linear scan: sorts all tokens by their distance before the position, then takes one member of each host in
/// every round.
fn scan(members: &[Member], tokens: u32, position: Position, copies: usize) -> Vec<String> {
    let mut behind: Vec<(u128, &Member)> = Vec::new();
    for member in members {
        let exact = member.weight.units() * f64::from(tokens);
        let count = if exact > 0.0 { (exact + 0.5).floor().max(1.0) } else { 0.0 };
        for i in (0_u32..).take_while(|i| f64::from(*i) < count) {
            behind.push((position.0.wrapping_sub(Position::from_text(&format!("{}#{i}", member.name)).0), member));
        }
    }
    behind.sort_by_key(|(distance, _)| *distance);
    let mut found: Vec<&Member> = Vec::new();
    loop {
        let mut hosts = BTreeSet::new();
        let round: Vec<&Member> = behind
            .iter()
            .map(|(_, member)| *member)
            .filter(|member| !found.contains(member) && hosts.insert(&member.host))
            .collect();
        if round.is_empty() {
            return found.into_iter().take(copies).map(|member| member.name.clone()).collect();
        }
        found.extend(round);
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]

    #[test]
    fn the_ring_gives_what_a_linear_scan_gives(
        members in lists(ANY),
        tokens in 1_u32..80,
        positions: [u128; 8],
        requested in 0_usize..10,
    ) {
        let ring = Ring::new(&members, tokens).expect("a good list");
        let mut found = Vec::new();
        for position in positions.into_iter().chain([0, u128::MAX]).map(Position) {
            ring.replicas_into(position, requested, &mut found);
            let given: Vec<&str> = found.iter().map(|index| members[index.get()].name.as_str()).collect();
            prop_assert_eq!(given, scan(&members, tokens, position, requested));
        }
    }

    #[test]
    fn a_token_holds_its_own_position(members in lists(EQUAL)) {
        let ring = Ring::new(&members, 4).expect("a good list");
        let mut found = Vec::new();
        for (index, member) in members.iter().enumerate() {
            ring.replicas_into(Position::from_text(&format!("{}#3", member.name)), 1, &mut found);
            prop_assert_eq!(found[0].get(), index);
        }
    }

    #[test]
    fn a_bucket_has_the_wanted_number_of_distinct_replicas_if_there_are_enough(
        members in lists(ANY),
        requested in 0_usize..10,
    ) {
        let active: Vec<&Member> = members.iter().filter(|member| member.weight > Weight::ZERO).collect();
        let hosts: BTreeSet<&str> = active.iter().map(|member| member.host.as_str()).collect();
        for placement in both(&members) {
            for (bucket, row) in placement.table(requested).rows() {
                let found: Vec<&Member> = row.iter().map(|index| &placement.members()[index.get()]).collect();
                let distinct: BTreeSet<&str> = found.iter().map(|member| member.name.as_str()).collect();
                prop_assert_eq!(found.len(), requested.min(active.len()), "{:?}", bucket);
                prop_assert_eq!(distinct.len(), found.len(), "{:?}", bucket);
                prop_assert!(found.iter().all(|member| member.weight > Weight::ZERO));
                let used: BTreeSet<&str> = found.iter().map(|member| member.host.as_str()).collect();
                prop_assert_eq!(used.len(), requested.min(hosts.len()), "other hosts first: {:?}", bucket);
            }
        }
    }

    #[test]
    fn the_order_of_the_list_does_not_matter((one, other) in shuffled()) {
        for (one, other) in both(&one).into_iter().zip(both(&other)) {
            prop_assert_eq!(one.members(), other.members());
            prop_assert_eq!(one.table(3), other.table(3));
        }
    }

    #[test]
    fn only_a_new_member_of_the_ring_gets_copies(
        members in lists(ANY),
        host in 0..7_u8,
        requested in 1_usize..5,
    ) {
        let mut more = members.clone();
        more.push(member("NEW", &format!("host{host}"), 1.0));
        let (before, after) = (ring(&members), ring(&more));
        for bucket in Bucket::all() {
            let was = names(&before, bucket, requested);
            for name in names(&after, bucket, requested) {
                prop_assert!(name == "NEW" || was.contains(&name), "{bucket:?}: {name} was not in {was:?}");
            }
        }
    }

    #[test]
    fn by_straw2_only_a_new_member_on_a_new_host_gets_first_copies(members in lists(ANY)) {
        let mut more = members.clone();
        more.push(member("NEW", "new", 1.0));
        let (before, after) = (crush(&members), crush(&more));
        for bucket in Bucket::all() {
            let (was, is) = (names(&before, bucket, 1), names(&after, bucket, 1));
            prop_assert!(is == ["NEW"] || is == was, "{bucket:?}: {was:?} to {is:?}");
        }
    }

    /// Limits: with the ring, less than twice the share of the new member moves, all of it to the new member. With straw2, less
    /// than 1.7 times its share moves, and at most a fifth of that between the others: if the new member wins two draws that
    /// led to two holders, a third member follows.
    #[test]
    fn a_new_member_gets_about_its_share_and_little_else_moves(members in apart(4..12)) {
        let mut more = members.clone();
        more.push(member("NEW", "new", 1.0));
        let share = 1.0 / f64::from(u32::try_from(more.len()).expect("a dozen"));
        let ring = (ring(&members), ring(&more), 2.0, 0);
        let crush = (crush(&members), crush(&more), 1.7, 1);
        for (before, after, max_ratio, strays) in [ring, crush] {
            let Moves { share: part, least_share, copies, moved } = movement(&before, &after, 3);
            prop_assert_eq!(copies, 3 * Bucket::COUNT);
            prop_assert!((least_share - share).abs() < 1e-9);
            prop_assert!(part > share / 2.0 && part < share * max_ratio, "{part} of {share}");
            let new = balance(&after, 3).loads.into_iter().find(|load| load.member == "NEW").expect("it is there");
            prop_assert!(new.over_fair() > 0.5 && new.over_fair() < 1.9, "{new:?}");
            prop_assert!((moved - new.copies) * 5 <= moved * strays, "{moved}, to the new one {new:?}");
        }
    }
}

/// Members of equal weight, each on its own host.
fn apart(count: std::ops::Range<usize>) -> impl Strategy<Value = Vec<Member>> {
    prop::collection::btree_set("[a-z]{3,8}", count)
        .prop_map(|names| names.iter().map(|name| member(name, name, 1.0)).collect())
}

/// A list, and the same list in another order.
fn shuffled() -> impl Strategy<Value = (Vec<Member>, Vec<Member>)> {
    lists(ANY).prop_flat_map(|list| (Just(list.clone()), Just(list).prop_shuffle()))
}
