//! A placement: computes from a list of members and a strategy which members hold a bucket. This is the interface for other
//! crates; the algorithms are in `ring.rs` and `crush.rs`.

use crate::crush::{Item, Map, RuleIndex, Scratch};
use crate::member::{BadMembers, Member, MemberIndex, Weight};
use crate::{Bucket, Ring};

/// How the holders of a bucket are chosen.
#[derive(Debug, Clone)]
pub enum Strategy {
    /// By a ring on which a member of weight 1 has this many tokens. A new member takes copies over, and no other member gets
    /// any.
    Ring {
        /// [`Ring::TOKENS`] by default.
        tokens: u32,
    },
    /// By a rule of a CRUSH map whose devices are the members. [`Strategy::crush_of`] creates such a map.
    ///
    /// This is more even than a ring. With several copies, slightly more of them move than necessary: between existing members,
    /// and on the host that a new member joins.
    Crush {
        /// The map. Its devices have the names of the members, and its weights replace those of the list.
        map: Map,
        /// The name of a rule that ends at devices.
        rule: String,
    },
}

impl Strategy {
    /// CRUSH with a map that is computed from the members: see [`Map::of_members`].
    ///
    /// # Errors
    /// If there is no such map, for example because a name occurs twice.
    pub fn crush_of(members: &[Member]) -> Result<Self, BadMembers> {
        Ok(Self::Crush { map: Map::of_members(members)?, rule: Map::RULE.to_owned() })
    }
}

/// The members that hold each bucket. The same members and strategy give the same placement everywhere, in any order of the
/// list.
#[derive(Debug, Clone)]
pub struct Placement {
    members: Vec<Member>,
    hosts: Vec<u16>,
    /// Members whose weight is not 0.
    active: usize,
    prepared: PreparedStrategy,
}

/// A strategy that was prepared for these members.
#[derive(Debug, Clone)]
enum PreparedStrategy {
    Ring(Ring),
    Crush {
        map: Map,
        rule: RuleIndex,
        /// The member of each device of the map, and the device of each member.
        members: Vec<MemberIndex>,
        devices: Vec<u32>,
    },
}

impl Placement {
    /// Creates the placement of a list of members.
    ///
    /// # Errors
    /// If the list is invalid or does not fit the map.
    pub fn new(members: Vec<Member>, strategy: Strategy) -> Result<Self, BadMembers> {
        let mut members = Member::sorted(members)?;
        let prepared = match strategy {
            Strategy::Ring { tokens } => PreparedStrategy::Ring(Ring::new(&members, tokens)?),
            Strategy::Crush { map, rule } => PreparedStrategy::crush(map, &rule, &mut members)?,
        };
        let active = members.iter().filter(|member| member.weight > Weight::ZERO).count();
        if active == 0 {
            return Err(BadMembers::NoMembers);
        }
        Ok(Self { hosts: Member::hosts(&members), members, active, prepared })
    }

    /// The members, sorted by name, with the weights that are used.
    pub fn members(&self) -> &[Member] {
        &self.members
    }

    /// Returns the members that hold a bucket, in order of preference: `count` distinct ones, or all with a weight above 0 if
    /// there are fewer.
    ///
    /// A CRUSH rule finds fewer if it needs more hosts than there are, or has used up its tries. Then other members follow:
    /// first those on hosts with the fewest copies, then by the straws that they draw for this bucket.
    pub fn replicas(&self, bucket: Bucket, count: usize) -> Vec<MemberIndex> {
        let mut found = Vec::new();
        self.replicas_into(bucket, count, &mut found, &mut Scratch::default());
        found
    }

    /// Like [`Placement::replicas`], into `found`, without allocating once both buffers have been used.
    pub fn replicas_into(&self, bucket: Bucket, count: usize, found: &mut Vec<MemberIndex>, scratch: &mut Scratch) {
        match &self.prepared {
            PreparedStrategy::Ring(ring) => ring.replicas_into(bucket.position(), count, found),
            PreparedStrategy::Crush { map, rule, members, devices } => {
                let (input, count) = (u32::from(bucket.number()), count.min(self.active));
                found.clear();
                for item in map.items(*rule, input, count, scratch) {
                    // A rule with two `take` steps may find a device twice.
                    if let Item::Device(device) = item
                        && !found.contains(&members[*device as usize])
                    {
                        found.push(members[*device as usize]);
                    }
                }
                while found.len() < count {
                    let Some(next_member) = self.next_member(found, |index| map.straw(devices[index.get()], input))
                    else {
                        break;
                    };
                    found.push(next_member);
                }
            }
        }
    }

    /// Returns the next member if a rule found too few.
    fn next_member(&self, found: &[MemberIndex], straw: impl Fn(MemberIndex) -> u64) -> Option<MemberIndex> {
        let host = |index: MemberIndex| self.hosts[index.get()];
        let copies_on_host = |index: MemberIndex| found.iter().filter(|other| host(**other) == host(index)).count();
        let others = (0..).zip(&self.members).filter(|(_, member)| member.weight > Weight::ZERO);
        let others = others.map(|(index, _)| MemberIndex(index)).filter(|index| !found.contains(index));
        others.min_by_key(|index| (copies_on_host(*index), straw(*index), *index))
    }

    /// Computes the holders of all buckets.
    pub fn table(&self, count: usize) -> Table {
        let mut scratch = Scratch::default();
        let row = |bucket| {
            let mut found = Vec::new();
            self.replicas_into(bucket, count, &mut found, &mut scratch);
            found
        };
        Table { rows: Bucket::all().map(row).collect() }
    }
}

impl PreparedStrategy {
    /// Matches devices and members by their names, and gives the members the weights of the map.
    fn crush(map: Map, rule: &str, sorted: &mut [Member]) -> Result<Self, BadMembers> {
        let index = map.rule(rule)?;
        if !map.ends_at_devices(index) {
            return Err(BadMembers::NoDevices(rule.to_owned()));
        }
        let mut members = Vec::new();
        let mut devices = vec![None; sorted.len()];
        for (device, (name, weight)) in (0..).zip(map.devices()) {
            let found = sorted.binary_search_by(|member| member.name.as_str().cmp(name));
            let found = found.map_err(|_| BadMembers::NotAMember(name.to_owned()))?;
            sorted[found].weight = weight;
            devices[found] = Some(device);
            members.push(MemberIndex(u16::try_from(found).expect("members are counted in 16 bits")));
        }
        let mapped = sorted.iter().zip(devices);
        let mapped = mapped.map(|(member, device)| device.ok_or_else(|| BadMembers::NotInMap(member.name.clone())));
        let devices = mapped.collect::<Result<_, _>>()?;
        Ok(Self::Crush { map, rule: index, members, devices })
    }
}

/// The holders of each bucket.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Table {
    rows: Vec<Vec<MemberIndex>>,
}

impl Table {
    /// The members that hold a bucket, in order of preference.
    pub fn get(&self, bucket: Bucket) -> &[MemberIndex] {
        &self.rows[usize::from(bucket.number())]
    }

    /// All rows, sorted by bucket.
    pub fn rows(&self) -> impl Iterator<Item = (Bucket, &[MemberIndex])> {
        Bucket::all().zip(self.rows.iter().map(Vec::as_slice))
    }
}
