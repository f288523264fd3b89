//! Decides which shop a command acts on while the Debian package is installed, and what the operator is told about it. Pure.

const STRAY_FILE: &str = "Note: the env.cfg in this folder is not used. The shop's settings are in /etc/bookend/env.cfg: \
    move your lines there.";
const OTHER_SHOP: &str = "Note: this command is for a shop in this folder, not for the Debian package's shop in /var/lib/bookend. \
    For that one, run `sudo /usr/bin/bookend` in another folder.";
const NEEDS_ROOT: &str = "bookend: there is no shop in this folder. For the Debian package's shop in /var/lib/bookend, put `sudo` before \
    the command.";

/// What the current folder has.
#[derive(Clone, Copy, Debug)]
pub(super) enum Folder {
    Empty,
    /// An `env.cfg` without replicas, as `echo … >>env.cfg` leaves in the wrong folder.
    StrayFile,
    /// A shop of its own.
    Shop,
    /// The package's shop.
    Package,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Situation {
    pub(super) folder: Folder,
    /// Whether root runs the package's program.
    pub(super) can_pass_on: bool,
    pub(super) package_has_shop: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Target {
    /// The shop that the command or its folder names.
    AsTyped,
    /// The package's shop, through its script.
    Package,
    /// The command needs a shop, and can't reach the only one.
    Nothing,
}

/// Returns the target of a command with these arguments, and a remark for the operator.
pub(super) fn decide(situation: Situation, arguments: &[&str]) -> (Target, Option<&'static str>) {
    let has =
        |words: &[&str]| arguments.iter().any(|argument| words.contains(&argument.split('=').next().unwrap_or("")));
    let needs_no_shop =
        arguments.is_empty() || has(&["--help", "-h", "help", "version", "--version", "-V", "routes", "generate"]);
    let Situation { folder, can_pass_on, package_has_shop } = situation;
    match folder {
        _ if has(&["--env", "--data", "--rehearsal", "sandbox"]) => (Target::AsTyped, None),
        Folder::Empty | Folder::Package if can_pass_on => (Target::Package, None),
        Folder::StrayFile if can_pass_on => (Target::Package, Some(STRAY_FILE)),
        Folder::Package => (Target::AsTyped, None),
        _ if needs_no_shop || !package_has_shop => (Target::AsTyped, None),
        Folder::Shop => (Target::AsTyped, Some(OTHER_SHOP)),
        Folder::Empty | Folder::StrayFile if has(&["up", "run", "restore", "join"]) => {
            (Target::AsTyped, Some(OTHER_SHOP))
        }
        Folder::Empty | Folder::StrayFile => (Target::Nothing, Some(NEEDS_ROOT)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_command_that_misses_the_package_s_shop_names_it() {
        for (folder, can_pass_on, command, expected) in [
            (Folder::Empty, true, "down", (Target::Package, None)),
            (Folder::StrayFile, true, "down", (Target::Package, Some(STRAY_FILE))),
            (Folder::Shop, true, "down", (Target::AsTyped, Some(OTHER_SHOP))),
            (Folder::Empty, false, "down", (Target::Nothing, Some(NEEDS_ROOT))),
            (Folder::StrayFile, false, "status", (Target::Nothing, Some(NEEDS_ROOT))),
            (Folder::Empty, false, "up", (Target::AsTyped, Some(OTHER_SHOP))),
            (Folder::Package, false, "run --here", (Target::AsTyped, None)),
            (Folder::Empty, true, "--env=other.cfg down", (Target::AsTyped, None)),
            (Folder::Empty, false, "--version", (Target::AsTyped, None)),
        ] {
            let situation = Situation { folder, can_pass_on, package_has_shop: true };
            let arguments: Vec<&str> = command.split(' ').collect();
            assert_eq!(decide(situation, &arguments), expected, "{folder:?} {command}");
        }
    }
}
