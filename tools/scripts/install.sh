# shellcheck shell=bash
#
# Finds and installs other programs, for `runme.sh` and `.ci/run`.

say() { printf '%s\n' "$*" >&2; }
die() { say "$*"; exit 1; }

has() { command -v "$1" >/dev/null; }
can_install() { [ "$(id -u)" = 0 ] && has apt-get; }

# install_packages PACKAGES [OPTION]: installs them on Debian or Ubuntu, with this option of apt-get.
install_packages() {
    say "Installing $1."
    # shellcheck disable=SC2086 # several packages
    { apt-get install -y ${2:-} $1 || { apt-get update && apt-get install -y ${2:-} $1; }; } >/dev/null 2>&1
}

# install_from_conda PACKAGE DIRECTORY: installs a program that Debian lacks, in DIRECTORY/bin. It needs micromamba.
install_from_conda() {
    say "Installing $1."
    micromamba create -y -q -p "$2" -c conda-forge "$1" >/dev/null 2>&1
}

# Debian's Node.js is too old, so the scripts don't install it.
has_node() { has node && [ "$(node -p 'parseInt(process.versions.node)')" -ge 26 ]; }

# need COMMAND PACKAGE HINT: installs a package as root on Debian or Ubuntu; returns 1 where it can't.
need() {
    has "$1" || { can_install && install_packages "$2"; } || { say "$1 is missing: install $3."; return 1; }
}
