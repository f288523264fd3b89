//! The tests that every storage engine of the cart tier must pass. They use only [`Store`]. To test another engine, add it to
//! [`on_each_engine`].

use super::Store;
use super::writer::WriterThread;
use crate::layout_status::Identity;
use config::Roster;
use crdt::{Actor, Content, CounterMap, Object};
use pg_cluster::{Engine, on_each_engine};
use std::path::Path;
use std::slice::from_ref;
use wire::cart::{CATEGORY, DeleteRequest, Digest, Key, Merge, Merged, Places};

/// Opens the data in a directory, which may be empty.
fn open(engine: &Engine, directory: &Path) -> (Store, WriterThread) {
    let me = Identity { name: "cartA".parse().expect("a name"), birth: "x".into() };
    let text = launch::env_cfg("A shop that does not run.", [("catalogA", 1), ("orderA", 2), ("frontend", 3)]);
    let roster = Roster::parse(&(text + &engine.settings), directory).expect("a shop");
    let opened = match roster.store() {
        Some(address) => Store::open_shared(address, me, Actor::from_bits(1)),
        None => Store::open(directory, None, me, Actor::from_bits(1)),
    };
    opened.expect("it opens")
}

async fn close((store, writer): (Store, WriterThread)) {
    store.stop().await;
    tokio::task::spawn_blocking(move || writer.join()).await.expect("joined").expect("no panic");
}

on_each_engine! {
    objects_are_merged_listed_and_forgotten_and_stay_after_a_restart,
}

async fn objects_are_merged_listed_and_forgotten_and_stay_after_a_restart(engine: Engine) {
    let directory = tempfile::tempdir().expect("a directory");
    let opened = open(&engine, directory.path());
    let key = Key::from_parts("cart", "c").expect("a key");
    for (actor, item) in [(2, "1"), (3, "2")] {
        let mut cart = CounterMap::new();
        cart.add(Actor::from_bits(actor), item, 1).expect("an edit");
        cart.set(Actor::from_bits(actor), item, CATEGORY, "poetry", 1).expect("an edit");
        let merged = opened.0.merge(vec![Merge::new(key.clone(), Object::Counters(cart))]).await;
        assert_eq!(merged.expect("written"), [Merged::Stored]);
    }
    close(opened).await;

    let opened = open(&engine, directory.path());
    let store = &opened.0;
    let (object, digest) = store.object(key.clone()).await.expect("read").expect("an object");
    assert_eq!(Digest(object.digest()), digest);
    let Content::Counters { items } = object.content() else { panic!("a cart") };
    assert_eq!(items.len(), 2, "both states were merged");
    assert_eq!(store.bucket(Places::bucket_of(&key)).await.expect("read"), [(key.clone(), digest)].into());
    let counted = u64::from(!store.is_shared());
    assert_eq!(store.digests().objects(), counted);
    assert_eq!(store.of_category("poetry".into(), String::new(), 9).await.expect("read"), from_ref(&key));
    assert_eq!(store.of_kind("cart".into(), String::new(), 9).await.expect("read"), from_ref(&key));
    assert_eq!(store.empty_since(u64::MAX >> 1).await.expect("read"), []);

    let other = DeleteRequest { key: key.clone(), digest: Digest([0; 32]) };
    store.forget(vec![other], None).await.expect("written");
    assert!(store.object(key.clone()).await.expect("read").is_some(), "it is in another state");
    store.forget(vec![DeleteRequest { key: key.clone(), digest }], None).await.expect("written");
    assert!(store.object(key).await.expect("read").is_none());
    assert_eq!(store.digests().objects(), 0);
    close(opened).await;
}
