//! The keys that encrypt a shop's backups. Pure.

use crate::job::Target;

/// Returns the public keys whose private keys the owner has saved. Without any, no backup may leave the server.
///
/// `of_env_cfg` are those of `backup_recipient`, with which the operator decides that administrators can't read the shop's secrets.
/// The others are the texts of two settings, which the desk stores only after the owner has entered the code from the saved file.
pub fn saved_keys(of_env_cfg: &[String], backup_key: &str, offsite_target: &str) -> Vec<String> {
    if !of_env_cfg.is_empty() {
        return of_env_cfg.to_vec();
    }
    let mut keys = serde_json::from_str(offsite_target).map_or_default(|target: Target| target.recipients);
    keys.extend((!backup_key.is_empty()).then(|| backup_key.to_owned()));
    keys
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_operators_key_replaces_those_of_the_desk() {
        let target = Target { bucket: config::BucketSettings::default(), recipients: vec!["recovery".into()] };
        let target = serde_json::to_string(&target).expect("a JSON form");
        assert_eq!(saved_keys(&[], "", ""), [""; 0]);
        assert_eq!(saved_keys(&[], "desk", &target), ["recovery", "desk"]);
        assert_eq!(saved_keys(&["operator".into()], "desk", &target), ["operator"]);
    }
}
