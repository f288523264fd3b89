//! Tests of layout changes: the known progress only grows, and all replicas end with the same layouts.

use super::*;
use std::assert_matches;

fn holders(names: &[&str]) -> BTreeMap<String, Holder> {
    let holder = |name: &&str| ((*name).to_owned(), Holder { host: (*name).to_owned(), weight: 1 << 16 });
    names.iter().map(holder).collect()
}

fn first(names: &[&str]) -> Layouts {
    let (holders, by, lost) = (holders(names), PlacedBy::Crush, BTreeSet::new());
    Layouts::first(Layout { version: 1, holders, by, lost }, BTreeSet::from(["birth".into()]))
}

fn layout_request(names: &[&str]) -> LayoutRequest {
    LayoutRequest { holders: holders(names), by: PlacedBy::Crush, lost: BTreeSet::new() }
}

fn changed(layouts: &Layouts, names: &[&str]) -> Layouts {
    layouts.change(layout_request(names)).expect("a change")
}

#[test]
fn the_current_layout_is_dropped_when_every_holder_of_the_next_has_complete_data() {
    let mut layouts = changed(&first(&["A", "B", "C"]), &["A", "B", "D"]);
    assert_eq!((layouts.now().version, layouts.latest().version), (1, 2));
    layouts.note_whole("A");
    layouts.note_whole("D");
    assert_eq!(layouts.lacking().collect::<Vec<_>>(), ["B"]);
    let before = layouts.epoch();
    layouts.note_whole("B");
    assert!(layouts.next().is_none() && layouts.epoch() > before);
    assert_eq!(layouts.now().holders, holders(&["A", "B", "D"]));
}

#[test]
fn two_changes_that_were_completed_apart_become_one_layout_with_a_later_epoch() {
    let from = first(&["A", "B"]);
    let (mut one, mut other) = (changed(&from, &["A", "C"]), changed(&from, &["A", "D"]));
    ["C", "D"].iter().chain(&["A"]).for_each(|name| {
        one.note_whole(name);
        other.note_whole(name);
    });
    let before = (one.clone(), other.clone());
    one.join(&before.1);
    other.join(&before.0);
    assert!(one == other && one.epoch() > before.0.epoch() && one.next().is_none());
}

#[test]
fn the_weights_of_an_operators_map_are_used() {
    let map = r#"{"trees":[{"type":"root","name":"r","id":-1,"children":[
        {"name":"A","id":0,"weight":1.0},{"name":"B","id":1,"weight":0.0}]}],
        "rules":{"data":[["take",-1],["choose","firstn",0,"type",0],["emit"]]}}"#;
    let by = PlacedBy::Map { map: map.to_owned(), rule: "data".to_owned() };
    let change = first(&["A", "B"]).change(LayoutRequest { by, ..layout_request(&["A", "B"]) });
    match change {
        Ok(layouts) => assert_eq!(layouts.lacking().collect::<Vec<_>>(), ["A"]),
        Err(error) => panic!("{error}"),
    }
}

#[test]
fn a_change_does_not_wait_for_a_replica_of_weight_zero() {
    let mut emptied = layout_request(&["A", "B"]);
    emptied.holders.insert("C".into(), Holder { host: "C".into(), weight: 0 });
    let mut layouts = first(&["A", "B", "C"]).change(emptied).expect("a change");
    layouts.note_whole("A");
    layouts.note_whole("B");
    assert!(layouts.next().is_none());
}

#[test]
fn joined_layouts_have_the_progress_that_either_side_knew() {
    let change = changed(&first(&["A", "B"]), &["A", "B", "C"]);
    let (mut one, mut other) = (change.clone(), change.clone());
    one.note_whole("A");
    other.note_whole("B");
    other.note_whole("C");
    assert!(one.join(&other));
    assert!(one.next().is_none());
    assert!(other.join(&one) && other == one);
    assert!(!one.join(&change), "what is old teaches nothing");
}

#[test]
fn concurrent_changes_end_with_the_same_layout_everywhere() {
    let from = first(&["A", "B"]);
    let (mut one, mut other) = (changed(&from, &["A", "B", "C"]), changed(&from, &["A", "B", "D"]));
    let before = (one.clone(), other.clone());
    one.join(&before.1);
    other.join(&before.0);
    assert_eq!(one, other);
    assert!(one.epoch() > before.0.epoch(), "no replica was asked under it yet");
    assert_eq!(one.lacking().count(), 3);
}

#[test]
fn an_unfinished_change_can_be_replaced_and_a_completed_one_stays() {
    let from = first(&["A", "B"]);
    let stuck = changed(&from, &["A", "B", "C"]);
    let back = changed(&stuck, &["A", "B"]);
    assert!(back.epoch() > stuck.epoch());
    let mut settled = stuck.clone();
    for name in ["A", "B", "C"] {
        settled.note_whole(name);
    }
    assert!(settled.epoch() > back.epoch());
    assert_eq!(stuck.change(layout_request(&["A", "B", "C"])), Err(LayoutChangeError::Same));
    assert_matches!(from.change(layout_request(&[])), Err(LayoutChangeError::Bad(_)));
    let lost = LayoutRequest { lost: BTreeSet::from(["A".into()]), ..layout_request(&["A"]) };
    assert_eq!(from.change(lost), Err(LayoutChangeError::LostHolds("A".into())));
}

#[test]
fn two_first_layouts_that_are_created_at_once_join_their_births() {
    let layout = first(&["A", "B"]).now().clone();
    let mut one = Layouts::first(layout.clone(), BTreeSet::from(["a".into(), "b".into()]));
    assert!(one.join(&Layouts::first(layout, BTreeSet::from(["c".into()]))));
    assert!(["a", "b", "c"].iter().all(|birth| one.is_founder(birth)) && !one.is_founder("d"));
    assert!(!changed(&one, &["A", "B", "C"]).is_founder("a"));
}

#[test]
fn assumed_layouts_are_older_than_all_known_ones() {
    assert!(first(&["A"]).assumed().epoch() < first(&["A"]).epoch());
}

#[test]
fn layouts_are_read_as_they_were_written() {
    let layouts = changed(&first(&["A", "B"]), &["A", "B", "C"]);
    let text = serde_json::to_string(&layouts).expect("JSON");
    assert_eq!(serde_json::from_str::<Layouts>(&text).expect("the same"), layouts);
}
