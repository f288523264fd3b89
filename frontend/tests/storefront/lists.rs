//! The lists API: which contexts are accepted, how a browser's copy is synchronised, and how many lists a guest may create.

use crate::fakes::ReplicaBehaviour;
use crate::stage::{Answer, Stage};
use crdt::{Actor, CounterMap, VersionVector};
use public_api::v1::{List, ListSync, ListSynced, ListWritten};
use reqwest::Method;
use serde_json::{Value, json};
use tier_clients::cache::CacheMode;
use uuid::Uuid;

fn read<T: serde::de::DeserializeOwned>(answer: &Answer, status: u16) -> T {
    assert_eq!(answer.status, status, "{}", answer.body);
    serde_json::from_str(&answer.body).unwrap_or_else(|error| panic!("{error}: {}", answer.body))
}

/// Returns the status, and the field that the problem names.
fn refused(answer: &Answer) -> (u16, Value) {
    let body: Value = serde_json::from_str(&answer.body).expect("JSON");
    (answer.status, body["field"].clone())
}

async fn made(stage: &Stage) -> ListWritten {
    read(&Stage::send(stage.request(Method::POST, "/api/v1/lists")).await, 201)
}

async fn put(stage: &Stage, frontend: usize, list: &str, body: &Value) -> Answer {
    Stage::send(stage.request_to(frontend, Method::PUT, &format!("/api/v1/lists/{list}")).json(body)).await
}

async fn shown(stage: &Stage, list: &str) -> List {
    read(&stage.get(&format!("/api/v1/lists/{list}")).await, 200)
}

async fn sync(stage: &Stage, list: &str, request: &ListSync) -> Answer {
    Stage::send(stage.request(Method::POST, &format!("/api/v1/lists/{list}/sync")).json(request)).await
}

fn with(item: &str) -> Value {
    json!({"type": "counters", "items": {item: {"count": 1}}})
}

#[actix_web::test]
async fn every_frontend_accepts_a_context_and_only_for_its_own_list() {
    let mut stage = Stage::open().await;
    stage.add_frontend("frontendB", CacheMode::Join).await;
    let (one, other) = (made(&stage).await, made(&stage).await);
    let (one_id, other_id) = (one.id.to_string(), other.id.to_string());
    let first: ListWritten = read(&put(&stage, 0, &one_id, &json!({"object": with("momo")})).await, 200);
    let over = |context: &str| json!({"object": with("emma"), "context": context});
    assert_eq!(refused(&put(&stage, 0, &other_id, &over(&first.context)).await), (422, json!("context")));
    // A context as the replicas store it, and one with a made-up signature.
    let raw = first.context.rsplit_once('.').expect("signed").0;
    for forged in [raw, &format!("{raw}.{}", "0".repeat(64)), "no context", ""] {
        assert_eq!(refused(&put(&stage, 0, &one_id, &over(forged)).await), (422, json!("context")), "{forged:?}");
    }
    let nothing = json!({"object": with("emma"), "context": null});
    assert_eq!(refused(&put(&stage, 0, &one_id, &nothing).await), (422, json!("context")));
    assert_eq!(serde_json::to_value(shown(&stage, &one_id).await.object).expect("JSON"), with("momo"));
    assert_eq!(put(&stage, 1, &one_id, &over(&first.context)).await.status, 200);
    assert_eq!(serde_json::to_value(shown(&stage, &one_id).await.object).expect("JSON"), with("emma"));
}

/// A browser's copy of a list.
struct Copy {
    actor: Actor,
    map: CounterMap,
    /// The edits that the browser knows to be in the shop.
    synced: VersionVector,
}

impl Copy {
    fn new(bits: u128) -> Self {
        Self { actor: Actor::from_bits(bits | 1 << 127), map: CounterMap::new(), synced: VersionVector::new() }
    }

    fn adds(&mut self, item: &str, count: i64) {
        self.map.add(self.actor, item, count).expect("an edit");
    }

    fn asks(&self) -> ListSync {
        let delta = self.map.delta_since(&self.synced);
        ListSync { actor: self.actor, since: self.map.version().clone(), delta }
    }

    async fn syncs(&mut self, stage: &Stage, list: &str) -> ListSynced {
        let synced: ListSynced = read(&sync(stage, list, &self.asks()).await, 200);
        if let Some(delta) = &synced.delta {
            self.map.merge_delta(delta).expect("a delta that the copy can merge");
        }
        if let Some(object) = &synced.object {
            self.map.merge(object);
            self.synced = object.version().clone();
        } else {
            self.synced = self.map.version().clone();
        }
        synced
    }
}

#[actix_web::test]
async fn two_browsers_have_the_same_list_after_they_sync_and_a_removal_stays() {
    let stage = Stage::open().await;
    let list = made(&stage).await.id.to_string();
    let (mut phone, mut desk) = (Copy::new(1), Copy::new(2));
    phone.adds("momo", 2);
    phone.adds("emma", 1);
    assert!(phone.syncs(&stage, &list).await.taken);
    desk.syncs(&stage, &list).await;
    assert_eq!(desk.map, phone.map);
    // Concurrent edits: one browser adds a copy of the book that the other one removes.
    phone.adds("momo", 1);
    desk.map.remove(desk.actor, "momo").expect("an edit");
    desk.map.remove(desk.actor, "emma").expect("an edit");
    put(&stage, 0, &list, &json!({"object": with("faust")})).await;
    let synced = phone.syncs(&stage, &list).await;
    assert!(synced.taken && synced.acks >= 2 && synced.object.is_none());
    desk.syncs(&stage, &list).await;
    phone.syncs(&stage, &list).await;
    assert_eq!(desk.map, phone.map);
    let lines = desk.map.lines();
    assert_eq!(lines.keys().collect::<Vec<_>>(), ["faust", "momo"]);
    assert_eq!(shown(&stage, &list).await.object, crdt::Content::Counters { items: lines });
    assert_eq!(phone.syncs(&stage, &list).await.delta, None, "nothing is new");
    // The answer was lost. The repeated request changes nothing.
    phone.adds("ulysses", 1);
    let request = phone.asks();
    for _ in 0..2 {
        assert!(read::<ListSynced>(&sync(&stage, &list, &request).await, 200).taken);
    }
    assert_eq!(phone.map.count("ulysses"), 1);
    let over = json!({"object": with("kim"), "context": phone.syncs(&stage, &list).await.context});
    assert_eq!(put(&stage, 0, &list, &over).await.status, 200, "a sync's context works like a read's");
}

#[actix_web::test]
async fn a_browser_learns_how_many_others_have_the_list_open_but_not_who() {
    let stage = Stage::open().await;
    let list = made(&stage).await.id.to_string();
    let (mut ann, mut ben) = (Copy::new(1), Copy::new(2));
    ann.adds("momo", 1);
    assert_eq!(ann.syncs(&stage, &list).await.others, 0);
    assert_eq!(ben.syncs(&stage, &list).await.others, 1);
    assert_eq!((ann.syncs(&stage, &list).await.others, ben.syncs(&stage, &list).await.others), (1, 1));
    let other = made(&stage).await.id.to_string();
    assert_eq!(Copy::new(2).syncs(&stage, &other).await.others, 0, "of another list");
}

#[actix_web::test]
async fn a_browser_writes_only_as_its_own_actor() {
    let stage = Stage::open().await;
    let list = made(&stage).await.id.to_string();
    put(&stage, 0, &list, &json!({"object": with("momo")})).await;
    let (mut mine, mut theirs) = (Copy::new(1), Copy::new(2));
    mine.syncs(&stage, &list).await;
    theirs.adds("emma", 1);
    theirs.syncs(&stage, &list).await;
    let before = shown(&stage, &list).await;
    theirs.adds("faust", 1);
    let forged = ListSync { actor: mine.actor, ..theirs.asks() };
    assert_eq!(refused(&sync(&stage, &list, &forged).await), (422, json!("delta")));
    let gateway = mine.map.version().iter().next().expect("the frontend wrote").actor;
    let version = mine.map.version().clone();
    let mut copy = mine.map.clone();
    copy.add(gateway, "faust", 1).expect("an edit");
    let forged = ListSync { actor: gateway, since: version.clone(), delta: copy.delta_since(&version) };
    assert_eq!(refused(&sync(&stage, &list, &forged).await), (422, json!("actor")));
    assert_eq!(shown(&stage, &list).await, before);
    let nowhere = "00000000-0000-4000-8000-000000000001";
    assert_eq!(sync(&stage, nowhere, &theirs.asks()).await.status, 404);
}

#[actix_web::test]
async fn the_first_sync_of_a_new_list_creates_it_but_a_later_one_does_not() {
    let stage = Stage::open().await;
    let list = Uuid::new_v4().to_string();
    let mut copy = Copy::new(1);
    assert_eq!(sync(&stage, &list, &copy.asks()).await.status, 404, "the copy has no edits yet");
    copy.adds("momo", 2);
    assert!(copy.syncs(&stage, &list).await.taken);
    let content = shown(&stage, &list).await.object;
    assert_eq!(content, crdt::Content::Counters { items: copy.map.lines() });
    copy.adds("emma", 1);
    let another = Uuid::new_v4().to_string();
    assert_eq!(sync(&stage, &another, &copy.asks()).await.status, 404, "the shop had some of it, and has it no more");
}

#[actix_web::test]
async fn a_browser_whose_edits_were_lost_gets_the_whole_list_and_sends_them_again() {
    let stage = Stage::open().await;
    let list = made(&stage).await.id.to_string();
    let mut copy = Copy::new(1);
    // Only one replica stored the first edit, and now it is down.
    for name in ["cartB", "cartC"] {
        stage.world.set_mood(name, ReplicaBehaviour::Refuses);
    }
    copy.adds("momo", 1);
    assert_eq!(copy.syncs(&stage, &list).await.acks, 1);
    stage.world.set_mood("cartA", ReplicaBehaviour::Refuses);
    for name in ["cartB", "cartC"] {
        stage.world.set_mood(name, ReplicaBehaviour::Well);
    }
    stage.eventually(async || stage.get(&format!("/api/v1/lists/{list}")).await.status == 200).await;
    copy.adds("emma", 1);
    let response = copy.syncs(&stage, &list).await;
    assert!(!response.taken && response.object.is_some() && response.acks == 0);
    assert!(copy.syncs(&stage, &list).await.taken);
    let content = shown(&stage, &list).await.object;
    assert_eq!(content, crdt::Content::Counters { items: copy.map.lines() });
}

#[actix_web::test]
async fn a_guest_can_create_many_lists_but_not_any_number() {
    let stage = Stage::open().await;
    let make = async |from: &str| {
        let request = stage.request(Method::POST, "/api/v1/lists").header("X-Forwarded-For", from);
        Stage::send(request).await
    };
    let put = async |list: Uuid| {
        let request = stage.request(Method::PUT, &format!("/api/v1/lists/{list}"));
        Stage::send(request.header("X-Forwarded-For", "198.51.100.7").json(&json!({"object": with("momo")}))).await
    };
    let mut made = Vec::new();
    let stopped = loop {
        let list = Uuid::new_v4();
        let answer = put(list).await;
        if answer.status != 200 {
            break answer;
        }
        made.push(list);
        assert!(made.len() < 1000, "the rate limit never applied");
    };
    assert_eq!((stopped.status, stopped.header("retry-after")), (429, "1"), "{}", stopped.body);
    assert!(made.len() >= 300, "after {}", made.len());
    assert_eq!(put(made[0]).await.status, 200, "an existing list can still be written");
    // Addresses that the client puts into the header are ignored. Retries, because the rate limiter allows another list
    // from time to time.
    stage.eventually(async || make("192.0.2.2, 198.51.100.7").await.status == 429).await;
    assert_eq!(make("192.0.2.1, 198.51.100.8").await.status, 201, "other addresses are not limited");
}

#[actix_web::test]
async fn a_deleted_list_does_not_come_back() {
    let stage = Stage::open().await;
    let list = made(&stage).await.id.to_string();
    let delete =
        async |list: &str| Stage::send(stage.request(Method::DELETE, &format!("/api/v1/lists/{list}"))).await.status;
    assert_eq!([delete(&list).await, delete(&list).await, delete(&Uuid::new_v4().to_string()).await], [200, 200, 404]);
    let actor: Actor = "80000000000000000000000000000001".parse().expect("an actor");
    let mut copy = CounterMap::new();
    copy.add(actor, "momo", 1).expect("an edit");
    let offline = ListSync { actor, since: copy.version().clone(), delta: copy.delta_since(&VersionVector::default()) };
    let answers = [
        put(&stage, 0, &list, &json!({"object": with("momo")})).await,
        sync(&stage, &list, &offline).await,
        stage.get(&format!("/api/v1/lists/{list}")).await,
        stage.get(&format!("/lists/{list}")).await,
    ];
    assert_eq!(answers.map(|answer| answer.status), [404; 4]);
}
