//! Test vectors for this crate and its JavaScript counterpart in browsers; `tests/vectors/README.md` describes them.
//! `UPDATE_VECTORS=1` rewrites every `then` with the results of the crate. If they change, the protocol changes.

use crdt::{Actor, Content, Context, CounterMap, Delta, EditError, ElementSet, Lines, Object, VersionVector};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::{env, fs};

/// An operation at the replica `at`, which is created when it is first named.
#[derive(Serialize, Deserialize)]
#[serde(tag = "op", rename_all = "snake_case", deny_unknown_fields)]
enum Do {
    Add { at: String, actor: String, item: String, by: i64 },
    Remove { at: String, actor: String, item: String },
    Set { at: String, actor: String, item: String, field: String, value: String, stamp: u64 },
    Put { at: String, actor: String, context: String, items: Lines, stamp: u64 },
    Take { at: String, actor: String, units: BTreeMap<String, i64> },
    Sweep { at: String, actor: String },
    Include { at: String, actor: String, element: String, stamp: u64 },
    Exclude { at: String, actor: String, element: String, stamp: u64 },
    PutElements { at: String, actor: String, context: String, elements: BTreeSet<String>, stamp: u64 },
    Context { at: String, name: String },
    Delta { at: String, since: String, name: String },
    Merge { at: String, from: String },
    MergeDelta { at: String, delta: String },
}

#[derive(Serialize, Deserialize)]
struct VectorStep {
    #[serde(rename = "do")]
    operation: Do,
    #[serde(default)]
    then: Value,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Scene {
    title: String,
    steps: Vec<VectorStep>,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Script {
    r#type: String,
    actors: BTreeMap<String, Actor>,
    scenes: Vec<Scene>,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Case {
    #[serde(rename = "why")]
    reason: String,
    of: String,
    given: Value,
    #[serde(default)]
    then: Value,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Cases {
    cases: Vec<Case>,
}

/// The replicas, contexts and deltas of a scene.
struct SceneState<'a> {
    new: Object,
    actors: &'a BTreeMap<String, Actor>,
    replicas: BTreeMap<String, Object>,
    contexts: BTreeMap<String, Context>,
    deltas: BTreeMap<String, Option<Delta>>,
}

fn error(error: EditError) -> &'static str {
    match error {
        EditError::Count => "count",
        EditError::NotThere => "not_there",
        EditError::Stamp => "stamp",
        EditError::Exhausted => "exhausted",
    }
}

impl SceneState<'_> {
    fn object(&mut self, at: &str) -> &mut Object {
        let new = &self.new;
        self.replicas.entry(at.to_owned()).or_insert_with(|| new.clone())
    }

    fn map(&mut self, at: &str) -> &mut CounterMap {
        if let Object::Counters(map) = self.object(at) { map } else { panic!("{at} is no map of counters") }
    }

    fn set(&mut self, at: &str) -> &mut ElementSet {
        if let Object::Elements(set) = self.object(at) { set } else { panic!("{at} is no element set") }
    }

    /// Returns the result of an edit and the new state of the replica.
    fn edited<T: Serialize>(&mut self, at: &str, name: &str, result: Result<T, EditError>) -> Value {
        match result {
            Ok(value) => self.state(at, json!({ name: value })),
            Err(refused) => self.state(at, json!({"error": error(refused)})),
        }
    }

    fn state(&mut self, at: &str, mut then: Value) -> Value {
        let object = self.object(at);
        then["shown"] = match object.content() {
            Content::Counters { items } => json!(items),
            Content::Elements { elements } => json!(elements),
        };
        then["state"] = json!(object);
        then
    }

    fn edit(&mut self, operation: &Do) -> Value {
        let actor = |actor: &String| self.actors[actor];
        match operation {
            Do::Add { at, actor: writer, item, by } => {
                let dot = self.map(at).add(actor(writer), item, *by).map(|dot| dot.map(|dot| dot.n));
                self.edited(at, "dot", dot)
            }
            Do::Remove { at, actor: writer, item } => {
                let dot = self.map(at).remove(actor(writer), item).map(|dot| dot.map(|dot| dot.n));
                self.edited(at, "dot", dot)
            }
            Do::Set { at, actor: writer, item, field, value, stamp } => {
                let dot = self.map(at).set(actor(writer), item, field, value, *stamp).map(|dot| dot.n);
                self.edited(at, "dot", dot)
            }
            Do::Put { at, actor: writer, context, items, stamp } => {
                let context = self.contexts[context].clone();
                let dot = self.map(at).put(actor(writer), &context, items, *stamp).map(|dot| dot.n);
                self.edited(at, "dot", dot)
            }
            Do::Take { at, actor: writer, units } => {
                let taken = CounterMap::taken(actor(writer), units);
                let changed = taken.map(|taken| self.map(at).merge(&taken));
                self.edited(at, "changed", changed)
            }
            Do::Sweep { at, actor: writer } => {
                let dot = self.map(at).sweep(actor(writer)).map(|dot| dot.map(|dot| dot.n));
                self.edited(at, "dot", dot)
            }
            Do::Include { at, actor: writer, element, stamp } => {
                let done = self.set(at).add(actor(writer), element, *stamp).map(|()| true);
                self.edited(at, "changed", done)
            }
            Do::Exclude { at, actor: writer, element, stamp } => {
                let done = self.set(at).remove(actor(writer), element, *stamp);
                self.edited(at, "changed", done)
            }
            Do::PutElements { at, actor: writer, context, elements, stamp } => {
                let context = self.contexts[context].clone();
                let done = self.set(at).put(actor(writer), &context, elements, *stamp).map(|()| true);
                self.edited(at, "changed", done)
            }
            _ => self.exchange(operation),
        }
    }

    fn exchange(&mut self, operation: &Do) -> Value {
        match operation {
            Do::Context { at, name } => {
                let context = self.object(at).context();
                self.contexts.insert(name.clone(), context.clone());
                json!({"context": context})
            }
            Do::Delta { at, since, name } => {
                let base = match self.contexts.get(since) {
                    Some(context) => context.seen().clone(),
                    None => self.map(since).version().clone(),
                };
                let delta = self.map(at).delta_since(&base);
                let then = json!({"since": base, "delta": delta});
                self.deltas.insert(name.clone(), delta);
                then
            }
            Do::Merge { at, from } => {
                let other = self.object(from).clone();
                let changed = self.object(at).merge(&other).expect("of one type");
                self.state(at, json!({"changed": changed}))
            }
            Do::MergeDelta { at, delta } => {
                let delta = self.deltas[delta].clone();
                let merged = delta.map_or(Ok(false), |delta| self.map(at).merge_delta(&delta));
                let then = match merged {
                    Ok(changed) => json!({"changed": changed}),
                    Err(gap) => {
                        json!({"gap": {"actor": gap.since.actor, "since": gap.since.n, "known": gap.last_seen}})
                    }
                };
                self.state(at, then)
            }
            _ => unreachable!("an edit"),
        }
    }
}

fn run_script(script: &mut Script) {
    let new = match script.r#type.as_str() {
        "counters" => Object::Counters(CounterMap::new()),
        "elements" => Object::Elements(ElementSet::new()),
        other => panic!("{other} is no type"),
    };
    for scene in &mut script.scenes {
        let (replicas, contexts, deltas) = (BTreeMap::new(), BTreeMap::new(), BTreeMap::new());
        let mut scene_state = SceneState { new: new.clone(), actors: &script.actors, replicas, contexts, deltas };
        scene_state.contexts.insert("nothing".to_owned(), Context::default());
        for step in &mut scene.steps {
            step.then = scene_state.edit(&step.operation);
        }
    }
}

fn hex(bytes: &[u8]) -> String {
    bytes
        .iter()
        .flat_map(|byte| [byte >> 4, byte & 15])
        .filter_map(|digit| char::from_digit(digit.into(), 16))
        .collect()
}

fn run_cases(cases: &mut Cases) {
    fn read<T: for<'a> Deserialize<'a>>(given: &Value) -> Value {
        json!({"accepted": serde_json::from_value::<T>(given.clone()).is_ok()})
    }
    for case in &mut cases.cases {
        case.then = match case.of.as_str() {
            "object" => read::<Object>(&case.given),
            "delta" => read::<Delta>(&case.given),
            "context" => read::<Context>(&case.given),
            "version" => read::<VersionVector>(&case.given),
            "content" => read::<Content>(&case.given),
            "bytes" => {
                let object: Object = serde_json::from_value(case.given.clone()).expect("an object");
                json!({"bytes": hex(&object.canonical_bytes()), "digest": hex(&object.digest())})
            }
            other => panic!("{other} is nothing that can be read"),
        };
    }
}

fn line(value: &impl Serialize) -> String {
    serde_json::to_string(value).expect("JSON")
}

/// Writes each step in two lines: the operation and its result.
fn text_of_script(script: &Script) -> String {
    let mut scenes = Vec::new();
    for scene in &script.scenes {
        let step =
            |step: &VectorStep| format!("  {{\"do\": {},\n   \"then\": {}}}", line(&step.operation), line(&step.then));
        let steps: Vec<_> = scene.steps.iter().map(step).collect();
        scenes.push(format!(" {{\"title\": {}, \"steps\": [\n{}\n ]}}", line(&scene.title), steps.join(",\n")));
    }
    let head = format!("\"type\": {},\n\"actors\": {}", line(&script.r#type), line(&script.actors));
    format!("{{{head},\n\"scenes\": [\n{}\n]}}\n", scenes.join(",\n"))
}

fn text_of_cases(cases: &Cases) -> String {
    let case = |case: &Case| {
        let (reason, of, given) = (line(&case.reason), line(&case.of), line(&case.given));
        format!(" {{\"why\": {reason}, \"of\": {of},\n  \"given\": {given},\n  \"then\": {}}}", line(&case.then))
    };
    format!("{{\"cases\": [\n{}\n]}}\n", cases.cases.iter().map(case).collect::<Vec<_>>().join(",\n"))
}

fn parsed<T: for<'a> Deserialize<'a>>(path: &Path, text: &str) -> T {
    serde_json::from_str(text).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// Returns the file with its results computed anew.
fn updated_text(path: &Path) -> String {
    let text = fs::read_to_string(path).expect("a vector can be read");
    if text.starts_with("{\"cases\"") {
        let mut cases: Cases = parsed(path, &text);
        run_cases(&mut cases);
        return text_of_cases(&cases);
    }
    let mut script: Script = parsed(path, &text);
    run_script(&mut script);
    text_of_script(&script)
}

#[test]
fn every_vector_has_the_expected_results() {
    let directory = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("tests/vectors");
    let files = fs::read_dir(directory).expect("the vectors are there").map(|file| file.expect("a file").path());
    let files: Vec<_> = files.filter(|path| path.extension().is_some_and(|extension| extension == "json")).collect();
    assert!(files.len() >= 8, "{} files", files.len());
    for path in files {
        let (written, updated_text) = (fs::read_to_string(&path).expect("a vector can be read"), updated_text(&path));
        if env::var_os("UPDATE_VECTORS").is_some() {
            fs::write(&path, updated_text).expect("a vector can be written");
            continue;
        }
        let lines = written.lines().zip(updated_text.lines()).enumerate();
        for (number, (written, updated_text)) in lines {
            assert_eq!(written, updated_text, "{}, line {}", path.display(), number + 1);
        }
        assert_eq!(written.len(), updated_text.len(), "{}", path.display());
    }
}
