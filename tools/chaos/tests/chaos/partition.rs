//! Both sides of a network partition write lists: each frontend reaches only the cart replicas of its side.

use chaos::fault::{Link, LinkFault, Replica};
use chaos::proxy::Proxies;
use config::Tier;
use reqwest::Method;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::fs;
use std::time::Duration;
use tests::{Answer, Cluster, Ports, new_list, shown, wait_until};

/// Time limit until replicas are equal again after a failure.
const TIMEOUT: Duration = Duration::from_secs(10);

const ALL_REPLICAS: [Replica; 5] =
    [Replica::CartA, Replica::CartB, Replica::CartC, Replica::Frontend, Replica::FrontendB];

/// A shop with three cart replicas and two frontends, connected by proxies that can cut the links.
struct Parted {
    shop: Cluster,
    links: Proxies,
    // Must be declared after the proxies, which listen on these ports.
    _ports: Ports,
}

fn links() -> Vec<Link> {
    let pairs = ALL_REPLICAS.into_iter().flat_map(|from| Replica::CARTS.map(|to| (from, to)));
    pairs.filter(|(from, to)| from != to).map(|(from, to)| Link::between(from, to)).collect()
}

/// Returns the links between this side and the other replicas.
fn links_around(side: &[Replica]) -> Vec<Link> {
    let here = |replica: Replica| side.contains(&replica);
    let crossing = links().into_iter().filter(|link| match link.from {
        chaos::fault::Caller::Replica(from) => here(from) != here(link.to),
        _ => false,
    });
    crossing.collect()
}

impl Parted {
    async fn opens() -> Self {
        let shop = Cluster::builder().carts(3).frontends(2).prepare().await;
        let ports = Ports::reserve(1).expect("free ports");
        let port = |name: &str| shop.roster().members().iter().find(|member| member.name.as_str() == name);
        let port = |name: &str| port(name).expect("a member").port;
        let route = |(at, link): (usize, Link)| (link, ports.port(at), ([127, 0, 0, 1], port(link.to.as_str())).into());
        let routes: Vec<_> = links().into_iter().enumerate().map(route).collect();
        let proxies = Proxies::open(&routes).await.expect("the links can be listened for");
        for me in ALL_REPLICAS {
            let mut seen = String::from("# The carts are behind links.\n");
            for member in shop.roster().members() {
                let behind =
                    Replica::CARTS.into_iter().find(|cart| cart.as_str() == member.name.as_str() && *cart != me);
                let at = behind.and_then(|cart| proxies.port(Link::between(me, cart))).unwrap_or(member.port);
                writeln!(seen, "{name}_ip=127.0.0.1\n{name}_port={at}", name = member.name).expect("a text");
            }
            let file = shop.paths().root().join(format!("{me}.cfg"));
            fs::write(&file, seen).expect("env.cfg can be written");
            shop.launch_with(me.as_str(), &["--env", &file.to_string_lossy()]);
        }
        shop.opens().await;
        Self { shop, links: proxies, _ports: ports }
    }

    async fn list(&self, at: &str, id: &str) -> Value {
        self.shop.get(at, &format!("/api/v1/lists/{id}")).await.has_status(200).json()
    }

    /// Writes a list and returns the number of replicas that stored it.
    async fn puts(&self, at: &str, id: &str, items: &[&str], over: Option<&Value>) -> u64 {
        let lines: serde_json::Map<_, _> = items.iter().map(|item| ((*item).to_owned(), json!({"count": 1}))).collect();
        let mut body = json!({"object": {"type": "counters", "items": lines}});
        if let Some(seen) = over {
            body["context"] = seen["context"].clone();
        }
        let request = self.shop.request(Method::PUT, at, &format!("/api/v1/lists/{id}")).json(&body);
        Answer::to(request).await.has_status(200).json()["acks"].as_u64().expect("acks")
    }

    /// Waits until both frontends and all replicas show exactly these items.
    async fn all_show(&self, id: &str, expected: &[&str]) {
        let expected: BTreeSet<String> = expected.iter().map(|&item| item.to_owned()).collect();
        wait_until(TIMEOUT, "all frontends and replicas show the same list", async || {
            let mut seen = Vec::new();
            for frontend in self.shop.names(Tier::Frontend) {
                let mut list = self.list(frontend, id).await;
                // Each frontend adds its own signature to the context.
                let signed = list["context"].as_str().unwrap_or_default();
                list["context"] = json!(signed.rsplit_once('.').expect("a signature").0);
                seen.push(list);
            }
            for cart in self.shop.names(Tier::Cart) {
                let request = self.shop.operator().request(Method::GET, cart, &format!("/objects/list/{id}"));
                seen.push(Answer::to(request).await.has_status(200).json());
            }
            let equal = seen.array_windows().all(|[a, b]| a == b);
            if equal && seen.iter().all(|list| shown(list) == expected) { Ok(()) } else { Err(format!("{seen:?}")) }
        })
        .await;
    }
}

/// Separates one frontend and one cart replica from the others. Both sides write, and no write may be lost afterwards.
async fn write_on_both_sides(trouble: LinkFault) {
    let parted = Parted::opens().await;
    let id = new_list(&parted.shop, "frontend").await;
    parted.puts("frontend", &id, &["momo", "emma"], None).await;
    parted.all_show(&id, &["emma", "momo"]).await;
    for (round, cart) in Replica::CARTS.into_iter().enumerate() {
        let before = parted.list("frontend", &id).await;
        let had: Vec<String> = shown(&before).into_iter().collect();
        parted.links.trouble(&links_around(&[Replica::Frontend, cart]), Some(trouble));
        let (here, there) = (format!("here-{round}"), format!("there-{round}"));
        // One copy is enough to confirm a write, and the answer reports it.
        assert_eq!(parted.puts("frontend", &id, &[&here], None).await, 1);
        assert_eq!(parted.puts("frontendB", &id, &[&there], None).await, 2);
        // One side removes an item that both had seen, and the other adds it again.
        let (off, kept) = had.split_first().expect("there is something");
        let kept: Vec<&str> = kept.iter().map(String::as_str).collect();
        assert_eq!(parted.puts("frontend", &id, &kept, Some(&before)).await, 1);
        let (lists, other) = (parted.list("frontend", &id).await, parted.list("frontendB", &id).await);
        assert!(!shown(&lists).contains(off) && shown(&lists).contains(&here) && !shown(&lists).contains(&there));
        assert!(shown(&other).contains(off) && shown(&other).contains(&there) && !shown(&other).contains(&here));
        parted.links.repair();
        let all: Vec<&str> = kept.into_iter().chain([here.as_str(), there.as_str()]).collect();
        parted.all_show(&id, &all).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn writes_on_both_sides_of_a_partition_survive() {
    write_on_both_sides(LinkFault::Cut).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn both_sides_write_where_the_other_one_is_silent_instead_of_refusing() {
    write_on_both_sides(LinkFault::Blackhole).await;
}
