//! Finds the program `bookend`. The tests do not build it: cargo does so before it runs them.

use launch::Program;
use std::path::{Path, PathBuf};

/// Returns the program `bookend` from `BIN_DIR` if that is set, otherwise from the build of the running test.
///
/// # Panics
/// If the program does not exist.
pub fn bookend() -> Program {
    Program::in_directory(&programs()).unwrap_or_else(|error| panic!("{error}"))
}

/// Returns the directory of the program.
pub fn programs() -> PathBuf {
    if let Some(directory) = std::env::var_os("BIN_DIR") {
        return directory.into();
    }
    // The test is target/<profile>/build/<package>/<hash>/out/<test>.
    let test = std::env::current_exe().expect("a running program has a path");
    let build = test.ancestors().find(|directory| directory.ends_with("build"));
    build.and_then(Path::parent).expect("tests run from target/<profile>/build").to_owned()
}

/// Returns the root of the repository.
pub fn repository() -> PathBuf {
    let here = Path::new(env!("CARGO_MANIFEST_DIR"));
    here.parent().expect("tests/ is in the repository").to_owned()
}
