//! Saves the last list in a file, so that it is available after a start without ZooKeeper.
//!
//! Like every list it is only a hint: without a valid file, the process starts without one. Members that the process does not
//! accept any more are ignored.

use crate::accepted::AcceptedReplicas;
use crate::boot::BootId;
use crate::node::Address;
use crate::view::{ListedMember, Source, View};
use config::ClusterId;
use serde::{Deserialize, Serialize};
use std::fs::{self, File};
use std::io::{self, Read as _};
use std::path::Path;

/// Maximum length of a valid file, in bytes.
const MAX_BYTES: u64 = 64 * 1024;

#[derive(Serialize, Deserialize)]
struct List {
    cluster: String,
    since_ms: u64,
    members: Vec<Entry>,
}

#[derive(Serialize, Deserialize)]
struct Entry {
    name: String,
    address: config::Host,
    port: u16,
    boot: Option<String>,
}

/// Reads the list at `path`; `None` if there is none yet.
///
/// # Errors
/// Why the file can't be used, as a message for operators.
pub(crate) fn load(path: &Path, cluster: ClusterId, accepted: &AcceptedReplicas) -> Result<Option<View>, String> {
    let file = match File::open(path) {
        Ok(file) => file,
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(None),
        Err(error) => return Err(error.to_string()),
    };
    let mut bytes = Vec::new();
    file.take(MAX_BYTES + 1).read_to_end(&mut bytes).map_err(|error| error.to_string())?;
    if bytes.len() as u64 > MAX_BYTES {
        return Err(format!("it is longer than {MAX_BYTES} bytes"));
    }
    let list: List = serde_json::from_slice(&bytes).map_err(|error| error.to_string())?;
    if list.cluster != cluster.to_string() {
        return Err("it belongs to another cluster".to_owned());
    }
    let find_saved = |entry: &Entry| {
        let member = accepted.check(&entry.name.parse().ok()?, Address::new(entry.address.clone(), entry.port)).ok()?;
        let boot = entry.boot.as_ref().and_then(|boot| boot.parse::<BootId>().ok());
        Some(ListedMember { member, boot })
    };
    let members = list.members.iter().filter_map(find_saved).collect();
    Ok(Some(View::of_list(members, &accepted.members, list.since_ms, Source::Remembered)))
}

/// Writes the list of `view` to `path` and syncs it to disk. Creates the directory: a replica whose data is in PostgreSQL has none.
pub(crate) fn save(path: &Path, cluster: ClusterId, view: &View) -> io::Result<()> {
    let entry = |ListedMember { member, boot }: &ListedMember| Entry {
        name: member.name.to_string(),
        address: member.host.clone(),
        port: member.port,
        boot: boot.as_ref().map(ToString::to_string),
    };
    let members = view.members.iter().map(entry).collect();
    let list = List { cluster: cluster.to_string(), since_ms: view.since_ms, members };
    path.parent().map_or(Ok(()), fs::create_dir_all)?;
    config::replace_file(path, &serde_json::to_vec(&list)?, 0o644)
}

#[cfg(test)]
mod tests {
    use super::{MAX_BYTES, load, save};
    use crate::boot::BootId;
    use crate::node::tests::{accepting, member, members};
    use crate::view::{ListedMember, Source, View};
    use config::ClusterId;
    use std::fs;

    fn cluster(digit: char) -> ClusterId {
        digit.to_string().repeat(32).parse().expect("an id")
    }

    fn view() -> View {
        let present = |name: &str, boot| ListedMember { member: member(name), boot: Some(BootId::from_bits(boot)) };
        View::of_list(vec![present("orderA", 1), present("orderC", u64::MAX)], &members(), 7, Source::ZooKeeper)
    }

    #[test]
    fn a_saved_list_is_equal_when_loaded_and_is_replaced_by_a_later_one() {
        let directory = tempfile::tempdir().expect("a directory");
        let path = directory.path().join("cartA/membership.json");
        assert_eq!(load(&path, cluster('1'), &accepting(members(), false)), Ok(None));
        save(&path, cluster('1'), &View::of_env_cfg(&members(), 3, true)).expect("written");
        save(&path, cluster('1'), &view()).expect("written again");
        let read = load(&path, cluster('1'), &accepting(members(), false)).expect("of use").expect("there");
        assert_eq!(read, View { source: Source::Remembered, healthy: false, ..view() });
        let files: Vec<_> = fs::read_dir(directory.path()).expect("a directory").collect();
        assert_eq!(files.len(), 1, "{files:?}");
    }

    #[test]
    fn members_with_another_address_or_not_in_env_cfg_are_omitted() {
        let directory = tempfile::tempdir().expect("a directory");
        let path = directory.path().join("membership.json");
        save(&path, cluster('1'), &view()).expect("written");
        let mut moved = member("orderC");
        moved.port += 1;
        let all = [member("orderB"), moved];
        let read = load(&path, cluster('1'), &accepting(all.to_vec(), false)).expect("of use").expect("there");
        assert_eq!((read.members.len(), read.others), (0, all.to_vec()));
    }

    #[test]
    fn an_invalid_file_is_an_error() {
        let directory = tempfile::tempdir().expect("a directory");
        let path = directory.path().join("membership.json");
        save(&path, cluster('1'), &view()).expect("written");
        let error = load(&path, cluster('2'), &accepting(members(), false)).expect_err("to another cluster");
        assert_eq!(error, "it belongs to another cluster");
        let whole = fs::read(&path).expect("there");
        for end in 0..whole.len() {
            fs::write(&path, &whole[..end]).expect("written");
            assert!(load(&path, cluster('1'), &accepting(members(), false)).is_err(), "torn at {end}");
        }
        fs::write(&path, vec![b' '; usize::try_from(MAX_BYTES).expect("small") + 1]).expect("written");
        assert_eq!(
            load(&path, cluster('1'), &accepting(members(), false)),
            Err("it is longer than 65536 bytes".to_owned())
        );
    }
}
