//! Invalid maps: each is refused, and the error names the field.

use placement::Map;
use proptest::prelude::{prop_assert, proptest};
use serde_json::{Value, json};

/// A valid map, which the tests change.
fn valid_map() -> Value {
    json!({
        "trees": [{"type": "root", "name": "top", "id": -1, "children": [
            {"type": "host", "name": "one", "id": -2, "children": [{"name": "a", "id": 0, "weight": 65536}]},
            {"type": "host", "name": "two", "id": -3, "algorithm": "uniform", "children": [
                {"name": "b", "id": 1, "weight": 1.5},
                {"name": "c", "id": 2, "weight": 98304, "type": "device"},
            ]},
            {"type": "host", "name": "none", "id": -4, "children": []},
        ]}],
        "rules": {"data": [["take", "top"], ["chooseleaf", "firstn", 0, "type", "host"], ["emit"]]},
    })
}

/// Returns the error for the valid map with another value at this place.
fn error_with(place: &str, value: Value) -> String {
    let mut map = valid_map();
    let (parent, name) = place.rsplit_once('/').expect("a pointer");
    let parent = map.pointer_mut(parent).expect("it is there");
    match name.parse::<usize>() {
        Ok(index) => parent[index] = value,
        Err(_) => parent[name] = value,
    }
    Map::parse(&map.to_string()).expect_err(place).to_string()
}

#[test]
fn the_unchanged_map_is_accepted() {
    let map = Map::parse(&valid_map().to_string()).expect("a good map");
    assert_eq!(map.place(map.rule("data").expect("a rule"), 5, 9).len(), 2);
}

#[test]
fn errors_name_invalid_items() {
    let host = json!({"type": "host", "name": "in", "id": -2, "children": []});
    let cases = [
        ("/trees/0/children/0/children/0", host, "`trees[0].children[0].children[0].id`: a cycle: -2 contains itself"),
        ("/trees/0/children/1/id", json!(-2), "`trees[0].children[1].id`: -2 appears twice"),
        ("/trees/0/children/1/children/1/id", json!(0), "`trees[0].children[1].children[1].id`: 0 appears twice"),
        ("/trees/0/children/1/name", json!("a"), "`trees[0].children[1].name`: `a` appears twice"),
        ("/trees/0/children/1/name", json!(""), "`trees[0].children[1].name`: empty"),
        (
            "/trees/0/children/1/type",
            json!("device"),
            "`trees[0].children[1].type`: a bucket needs a type other than `device`",
        ),
        (
            "/trees/0/children/1/type",
            json!(null),
            "`trees[0].children[1].type`: a bucket needs a type other than `device`",
        ),
        ("/trees/0/children/1/id", json!(7), "`trees[0].children[1].id`: a bucket's id must be negative"),
        (
            "/trees/0/children/0/children/0/id",
            json!(-7),
            "`trees[0].children[0].children[0].id`: negative ids are only for items with `children`",
        ),
        (
            "/trees/0/children/0/children/0/type",
            json!("host"),
            "`trees[0].children[0].children[0].children`: missing: only a device can have no children",
        ),
        (
            "/trees/0/children/0/children/0/algorithm",
            json!("straw2"),
            "`trees[0].children[0].children[0].algorithm`: a device can't have an algorithm",
        ),
        (
            "/trees/0/children/0/weight",
            json!(1),
            "`trees[0].children[0].weight`: a bucket gets its weight from its children",
        ),
        ("/trees/0", json!({"name": "a", "id": 0}), "`trees[0].children`: missing: the root must be a bucket"),
    ];
    for (place, value, error) in cases {
        assert_eq!(error_with(place, value), error);
    }
}

#[test]
fn errors_name_weights_out_of_range() {
    let at = "/trees/0/children/0/children/0/weight";
    for weight in ["-1", "-0.5", "4294967296", "65536.0", "1e300"] {
        let message = error_with(at, serde_json::from_str(weight).expect("a number"));
        assert!(message.starts_with("`trees[0].children[0].children[0].weight`: "), "{message}");
        assert!(message.contains("is not a valid weight: use 0 to 65535.99"), "{message}");
    }
    assert_eq!(error_with(at, json!(u32::MAX)), "`trees[0].children`: their weights add up to more than 65535.99");
    let uneven = error_with("/trees/0/children/1/children/0/weight", json!(2.5));
    assert_eq!(uneven, "`trees[0].children[1].children[1].weight`: all weights in a uniform bucket must be equal");
}

#[test]
fn errors_name_fields_with_a_wrong_type_or_name() {
    for (place, value, error) in [
        ("/trees/0/children/0/id", json!("x"), "`trees[0].children[0].id`: invalid type: string"),
        ("/trees/0/children/0/id", json!(1_u64 << 40), "`trees[0].children[0].id`: invalid value"),
        ("/trees/0/children/0/algorithm", json!("list"), "`trees[0].children[0].algorithm`: unknown variant `list`"),
        ("/trees/0/children/0/weigth", json!(1), "`trees[0].children[0].weigth`: unknown field"),
        ("/tunables", json!({"straw_calc_version": 1}), "`tunables.straw_calc_version`: unknown"),
        ("/tunables", json!({"choose_total_tries": 0}), "`tunables.choose_total_tries`: 0 is not supported: from 1"),
        ("/tunables", json!({"chooseleaf_stable": 0}), "`tunables.chooseleaf_stable`: 0 is not supported: from 1 to 1"),
        ("/rules", json!([]), "`rules`: invalid type: sequence"),
    ] {
        let message = error_with(place, value);
        assert!(message.starts_with(error), "{message}");
    }
    let trailing = Map::parse(&format!("{} 1", valid_map())).expect_err("more than a map").to_string();
    assert!(trailing.starts_with("`.`: trailing characters"), "{trailing}");
}

#[test]
fn errors_name_rules_that_can_not_be_followed() {
    let steps = |steps: &str| -> Value { serde_json::from_str(steps).expect("JSON") };
    for (rule, error) in [
        (r#"[["take", "dc9"], ["emit"]]"#, "`rules.data[0]`: there is no \"dc9\" to take"),
        (r#"[["take", -9], ["emit"]]"#, "`rules.data[0]`: there is no -9 to take"),
        (
            r#"[["take", "top"], ["choose", "firstn", 0, "type", "rack"], ["emit"]]"#,
            "`rules.data[1]`: there is no type \"rack\"",
        ),
        (
            r#"[["take", "one"], ["choose", "firstn", 0, "type", "root"], ["emit"]]"#,
            "`rules.data[1]`: there is no `root` below the items chosen so far",
        ),
        (
            r#"[["take", "top"], ["chooseleaf", "firstn", 1, "type", "host"],
                ["choose", "firstn", 1, "type", "host"], ["emit"]]"#,
            "`rules.data[2]`: there is no `host` below the items chosen so far",
        ),
        (
            r#"[["take", "none"], ["choose", "firstn", 0, "type", "device"], ["emit"]]"#,
            "`rules.data[1]`: there is no `device` below the items chosen so far",
        ),
        (r#"[["choose", "firstn", 0, "type", "host"], ["emit"]]"#, "`rules.data[0]`: a `take` step must come first"),
        (r#"[["take", "top"], ["emit"], ["emit"]]"#, "`rules.data[2]`: a `take` step must come first"),
        (r#"[["take", "top"]]"#, "`rules.data`: does not end with `emit`"),
        ("[]", "`rules.data`: does not end with `emit`"),
        (
            r#"[["take", "top"], ["choose", "firstn", 1.5, "type", "host"], ["emit"]]"#,
            "`rules.data[1]`: 1.5 is not a valid number of items: the maximum is 4096",
        ),
    ] {
        assert_eq!(error_with("/rules/data", steps(rule)), error);
    }
    for unknown in
        [r#"[["take", "top"], ["choose", "indep", 0, "type", "host"], ["emit"]]"#, r#"[["take", "top"], [], ["emit"]]"#]
    {
        let message = error_with("/rules/data", steps(unknown));
        assert!(message.starts_with("`rules.data[1]`: ") && message.contains("is none of"), "{message}");
    }
}

#[test]
fn maps_that_are_too_deep_large_or_long_are_refused() {
    let nest = |depth: i32| {
        let device = json!({"name": "a", "id": 0});
        (1..=depth).fold(
            device,
            |inner, id| json!({"type": format!("t{id}"), "name": format!("b{id}"), "id": -id, "children": [inner]}),
        )
    };
    let map = |tree: Value| json!({"trees": [tree], "rules": {}}).to_string();
    Map::parse(&map(nest(10))).expect("ten deep");
    let deep = Map::parse(&map(nest(11))).expect_err("eleven deep").to_string();
    assert!(deep.ends_with(".children`: deeper than 10 buckets"), "{deep}");
    Map::parse(&map(nest(60))).expect_err("sixty deep");
    Map::parse(&"[".repeat(100_000)).expect_err("no end of nesting");

    let devices: Vec<Value> = (0..=1 << 16).map(|id| json!({"name": id.to_string(), "id": id, "weight": 1})).collect();
    let many = map(json!({"type": "root", "name": "top", "id": -1, "children": devices}));
    let many = Map::parse(&many).expect_err("too many").to_string();
    assert!(many.ends_with("id`: more than 65536 items"), "{many}");

    let long = " ".repeat(Map::MAX_BYTES + 1);
    assert!(Map::parse(&long).expect_err("too long").to_string().contains("longer than"));
    let steps = vec![json!(["take", "top"]); 65];
    assert_eq!(error_with("/rules/data", json!(steps)), "`rules.data`: more than 64 steps");
}

proptest! {
    #[test]
    fn no_text_makes_the_parser_panic(text: String, at in 0_usize..700, by: String) {
        // Arbitrary text, and the valid map with other text inserted.
        let _ = Map::parse(&text);
        let valid_map = valid_map().to_string();
        let at = at.min(valid_map.len());
        if valid_map.is_char_boundary(at)
            && let Ok(map) = Map::parse(&format!("{}{by}{}", &valid_map[..at], &valid_map[at..]))
            && let Ok(rule) = map.rule("data")
        {
            prop_assert!(map.place(rule, 1, 3).len() <= 3);
        }
    }
}
