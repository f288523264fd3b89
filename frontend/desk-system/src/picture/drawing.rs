//! Layout of the drawing: replicas on a map, and the last minute as a curve. This module does no I/O and reads no clock.

use super::Tier;
use text::Texts;

/// Width of the map, in SVG units.
const WIDTH: u32 = 720;
/// Distance between rows.
const ROW: u32 = 112;
/// Width and height of a replica.
const BOX: (u32, u32) = (150, 72);
/// Width and height of a curve.
const CURVE: (u32, u32) = (300, 60);
/// Maximum seconds on a curve.
const MAX_SECONDS: u32 = 60;

/// A map with this frontend at the top and the replicas that it calls below, one row per tier.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Map {
    pub(super) width: u32,
    pub(super) height: u32,
    /// A description for screen readers.
    pub(super) words: String,
    /// The name of the frontend.
    pub(super) me: String,
    pub(super) middle: u32,
    pub(super) places: Vec<MapNode>,
}

/// A replica on the map.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct MapNode {
    pub(super) name: String,
    /// `up`, `waiting`, `down` or `unknown`.
    pub(super) style: &'static str,
    /// The beginning of its state.
    pub(super) state: String,
    /// How far it is behind the others of its tier; empty if unknown.
    pub(super) behind: String,
    /// Its percentage of the reads or purchases.
    pub(super) share: Option<u64>,
    /// The upper left corner.
    pub(super) left: u32,
    pub(super) top: u32,
    pub(super) height: u32,
    /// The horizontal centre.
    pub(super) middle: u32,
}

impl Map {
    /// Returns the map of the frontend `me` and these tiers.
    pub(super) fn from_tiers(texts: Texts, me: &str, tiers: &[Tier]) -> Self {
        let mut places = Vec::new();
        let mut top = ROW;
        for tier in tiers {
            let many = u32::try_from(tier.replicas.len()).unwrap_or(u32::MAX).max(1);
            let each = WIDTH / many;
            for (nth, replica) in (0..many).zip(&tier.replicas) {
                let middle = each * nth + each / 2;
                let state = replica.state.split([':', ',']).next().unwrap_or_default().to_owned();
                let left = middle.saturating_sub(BOX.0.min(each) / 2);
                let behind = tier.behind.get(&replica.name).map(|entries| match entries {
                    0 => texts.desk_system().in_step().to_owned(),
                    entries => texts.desk_system().behind(entries),
                });
                places.push(MapNode {
                    name: replica.name.clone(),
                    style: replica.style,
                    state,
                    behind: behind.unwrap_or_default(),
                    share: tier.shares.get(&replica.name).copied(),
                    left,
                    top,
                    height: BOX.1,
                    middle,
                });
            }
            top += ROW;
        }
        let up = places.iter().filter(|place| place.style == "up").count();
        let words = texts.desk_system().map(me, places.len(), up);
        Self { width: WIDTH, height: top, words, me: me.to_owned(), middle: WIDTH / 2, places }
    }
}

/// A value over the last minute, as a line.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Curve {
    pub(super) width: u32,
    pub(super) height: u32,
    /// `x,y` of each second. The latest is at the right edge.
    pub(super) points: String,
    /// The latest value; a dash if there was nothing to count.
    pub(super) now: String,
    /// The value at the top edge.
    pub(super) maximum: u64,
}

impl Curve {
    /// Returns the curve of these values, one per second, the latest last. The top edge is `maximum`, or the highest value.
    pub(super) fn from_values(seconds: impl Iterator<Item = Option<u64>>, maximum: Option<u64>) -> Self {
        let seconds: Vec<Option<u64>> = seconds.collect();
        let maximum = maximum.unwrap_or_else(|| seconds.iter().flatten().copied().max().unwrap_or(0)).max(1);
        let step = CURVE.0 / MAX_SECONDS;
        let y = |value: u64| u64::from(CURVE.1) - value.min(maximum) * u64::from(CURVE.1) / maximum;
        let points: Vec<String> = (0..=MAX_SECONDS)
            .zip(seconds.iter().rev())
            .filter_map(|(ago, value)| Some(format!("{},{}", CURVE.0.saturating_sub(ago * step), y((*value)?))))
            .collect();
        let now = seconds.last().copied().flatten().map_or_else(|| "–".to_owned(), |now| now.to_string());
        Self { width: CURVE.0, height: CURVE.1, points: points.join(" "), now, maximum }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use shop::system::health::Replica;

    fn replica(name: &str, style: &'static str) -> Replica {
        let state = if style == "up" { "Up" } else { "Not ready: catching up" }.to_owned();
        Replica {
            name: name.into(),
            href: String::new(),
            style,
            state,
            since: "1 min".into(),
            facts: Vec::new(),
            answered_last: false,
        }
    }

    fn tier(replicas: Vec<Replica>, behind: &[(&str, u64)]) -> Tier {
        let behind = behind.iter().map(|(name, entries)| ((*name).to_owned(), *entries)).collect();
        Tier { name: "a tier", replicas, behind, shares: [("orderA".to_owned(), 100)].into() }
    }

    #[test]
    fn replicas_of_a_tier_are_side_by_side_and_do_not_overlap() {
        let tiers = [
            tier(vec![replica("orderA", "up"), replica("orderB", "waiting")], &[("orderA", 0), ("orderB", 12)]),
            tier((0..9).map(|nth| replica(&format!("cart{nth}"), "up")).collect(), &[]),
        ];
        let map = Map::from_tiers(text::ENGLISH, "frontend", &tiers);
        assert_eq!((map.places[0].middle, map.places[1].middle, map.places[1].state.as_str()), (180, 540, "Not ready"));
        let behind: Vec<&str> = map.places[..3].iter().map(|place| place.behind.as_str()).collect();
        assert_eq!(behind, ["in sync", "12 behind", ""]);
        assert_eq!((map.places[0].share, map.places[2].share), (Some(100), None));
        assert!(map.places[2].top > map.places[1].top && map.height > map.places[2].top);
        assert!(map.places[2..].windows(2).all(|pair| pair[0].left < pair[1].left && pair[1].middle < WIDTH));
        assert_eq!(map.words, "frontend and the 11 replicas behind it, of which 10 are up");
        assert!(Map::from_tiers(text::ENGLISH, "frontend", &[]).places.is_empty());
    }

    #[test]
    fn a_curve_ends_with_the_latest_value_and_fits_its_frame() {
        let curve = Curve::from_values([Some(0), None, Some(10), Some(5)].into_iter(), None);
        assert_eq!((curve.points.as_str(), curve.now.as_str(), curve.maximum), ("300,30 295,0 285,60", "5", 10));
        let share = Curve::from_values([Some(150), None].into_iter(), Some(100));
        assert_eq!((share.points.as_str(), share.now.as_str()), ("295,0", "–"));
        assert_eq!(Curve::from_values([].into_iter(), None).points, "");
        let long = Curve::from_values((0..100).map(|_| Some(u64::MAX / 100)), None);
        assert!(long.points.split(' ').count() == 61 && long.points.ends_with("0,0"), "{}", long.points);
    }
}
