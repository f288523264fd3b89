//! `cart where`: shows the holders of an object, or where a CRUSH map places numbers.

use super::map::invalid_layout;
use super::replicas::CartReplicas;
use anstream::println;
use config::Member;
use futures::future::join_all;
use placement::{Map, Scratch};
use serve::command_line::{Fatal, ReplicaConfig};
use std::fs;
use std::io::{BufWriter, Write as _};
use std::path::Path;
use std::str::FromStr;
use wire::calls::ReadObjects;
use wire::cart::{Digest, Key, Places, ReadReply, ReadRequest};

/// An inclusive range of numbers.
#[derive(Clone, Copy, Debug)]
pub(super) struct InputRange {
    first: u32,
    last: u32,
}

impl FromStr for InputRange {
    type Err = String;
    fn from_str(text: &str) -> Result<Self, String> {
        let (first, last) = text.split_once("..").unwrap_or((text, text));
        let number = |text: &str| text.parse().map_err(|_| format!("`{text}` is not a number from 0 to {}", u32::MAX));
        let (first, last) = (number(first)?, number(last)?);
        if first > last { Err(format!("{first} comes after {last}")) } else { Ok(Self { first, last }) }
    }
}

/// Prints the devices of each number, one line each.
pub(super) fn print_placements(file: &Path, rule: &str, replicas: u16, input: InputRange) -> Result<(), Fatal> {
    let text = fs::read_to_string(file).map_err(|error| Fatal::Usage(format!("--map: {}: {error}", file.display())))?;
    let invalid_map = |error: placement::BadMap| Fatal::Usage(format!("{}: {error}", file.display()));
    let map = Map::parse(&text).map_err(invalid_map)?;
    let rule = map.rule(rule).map_err(invalid_map)?;
    let mut out = BufWriter::new(serve::command_line::Listing::default());
    let mut scratch = Scratch::default();
    for number in input.first..=input.last {
        let ids: Vec<String> =
            map.place_into(rule, number, replicas.into(), &mut scratch).map(|id| id.to_string()).collect();
        writeln!(out, "{}", ids.join(" ")).map_err(|error| Fatal::Failed(error.to_string()))?;
    }
    out.flush().map_err(|error| Fatal::Failed(error.to_string()))
}

/// Prints the holders of an object under each active layout, and the state that each replica has.
pub(super) async fn print_holders(configs: &[ReplicaConfig], key: &Key) -> Result<(), Fatal> {
    let replicas = CartReplicas::from_configs(configs)?;
    let (layouts, _) = replicas.layouts().await?;
    let bucket = Places::bucket_of(key);
    println!("{key} is in bucket {bucket}.");
    let under = Places::under(&layouts).map_err(invalid_layout)?;
    let active = [Some(layouts.now()), layouts.next()].into_iter().flatten();
    for (layout, holders) in active.zip(under.sets(bucket)) {
        println!("Layout {}, by {}: {}.", layout.version, layout.by, holders.join(", "));
    }
    for (name, description) in
        join_all(replicas.members.iter().map(|member| describe_copy(&replicas, member, key))).await
    {
        println!("{name:<10} {description}");
    }
    Ok(())
}

/// Returns the replica's name and a description of its copy of the object.
async fn describe_copy<'a>(replicas: &CartReplicas<'_>, member: &'a Member, key: &Key) -> (&'a str, String) {
    let request = ReadObjects(vec![ReadRequest { key: key.clone(), epoch: None }]);
    let answer = replicas.caller.call(member, &request).await;
    let description = match answer.map(|replies| replies.into_iter().next()) {
        Ok(Some(ReadReply::Copy { object: Some(object), counts })) => {
            let digest = Digest(object.digest()).to_string();
            let filled = if counts { "" } else { ", and is still being filled" };
            format!("has state {}{filled}", &digest[..16])
        }
        Ok(Some(ReadReply::Copy { object: None, .. })) => "has no copy".to_owned(),
        Ok(Some(ReadReply::Behind(_)) | None) => "sent an invalid response".to_owned(),
        Err(error) => error.to_string(),
    };
    (member.name.as_str(), description)
}
