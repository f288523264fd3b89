#!/usr/bin/env bash
#
# Builds the shop and runs it from this repository. All other commands are those of the program `bookend`.

# `. ./runme.sh` reads this file into the user's own shell, which `exit`, `exec` and `set -e` would end.
if (return 0 2>/dev/null); then
    bash "${BASH_SOURCE[0]:-$0}" "$@"
    return
fi

set -euo pipefail

HERE=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")" && pwd -P)

# shellcheck source=tools/scripts/install.sh
. "$HERE/tools/scripts/install.sh"

absolute() { case $1 in /*) printf '%s' "$1" ;; *) printf '%s/%s' "$PWD" "$1" ;; esac; }

usage() {
    cat <<'TEXT'
Usage: ./runme.sh [COMMAND]

  (none)         build, open the shop, show how it works, and stay in the foreground; Ctrl-C closes the shop
  demo           open a temporary shop with sample traffic, and a page on which you can stop and kill its replicas
  build          build bookend with all optimisations; from then on, this script starts that build
  test           run the everyday tests, as `cargo test` does. They need nothing but Rust and a C compiler
  test --slow    run the slow tests, in an optimised build: browsers, database servers, model checks and faults. As root, it
                 installs the programs that they need; otherwise it skips the tests whose program is missing
  test --all     run both
  test --full    run the tests before a release: model checks, faults and random tests at their full bounds, the browser tests in
                 Firefox, and a check of the doc comments
  test --quick [ARGS]
                 run the everyday tests without those that start replicas as processes. ARGS go to the test runner, and
                 may also name a slow test that starts no such process
  test [--slow] ARGS
                 run the tests that these arguments of the test runner select, such as a part of a name; --slow selects them in
                 the optimised build of the slow suite, which also has the model checks and faults
  sandbox --payments
                 open a temporary shop with a simulation of Stripe, to try online payment without an account
  load [SCENARIO [OPTIONS]]
                 run a load test against the open shop: throughput, latency, and an audit of every order; the default is mixed
  bench          measure a temporary shop beside a bare handler, PostgreSQL or another build
  chaos          break links, processes and data of a temporary shop while customers buy, and check its promises
  lighthouse     measure all pages with Lighthouse
  pictures       take the manual's pictures again, in a temporary shop
  simulate, explore
                 check the protocol in simulated shops, and in every state of a small one
  COMMAND        any command of bookend: up, down, reload, status, logs, kill, catalog, order, cart, and more

Environment: ENV_CFG and DATA_DIR select another shop. BIN_DIR names a directory with built programs.

TEXT
}

# build PACKAGE...: builds programs unless BIN_DIR has them.
build() {
    local package packages=()
    if [ -n "${BUILT:-}" ]; then
        for package in "$@"; do [ -x "$BIN_DIR/$package" ] || die "There is no $package in BIN_DIR, which is $BIN_DIR."; done
        return 0
    fi
    if ! has cargo; then
        [ -x "$BIN_DIR/$1" ] || die "cargo is missing: install Rust from https://rustup.rs and try again."
        say "cargo is missing: starting what was built before."
        return 0
    fi
    need cc gcc "a C compiler, which builds SQLite" || exit 1
    for package in "$@"; do packages+=(-p "${package/#client/load-client}"); done
    (cd -- "$HERE" && cargo build --profile "$PROFILE" --locked "${packages[@]}") >&2 || die "The build failed."
    if [ "$PROFILE" = dev ]; then
        # An open shop restarts its replicas from these links, so a build for the tests does not change its program.
        mkdir -p -- "$BIN_DIR"
        for package in "$@"; do [ "$TARGET/debug/$package" -ef "$BIN_DIR/$package" ] || ln -f -- "$TARGET/debug/$package" "$BIN_DIR"; done
    fi
}

# tool PACKAGE ARGS...: runs a program that opens a temporary shop.
tool() {
    build bookend "$1"
    unset ENV_CFG DATA_DIR SUPERVISE MOST_DATA_MIB
    export BIN_DIR
    exec "$BIN_DIR/$1" "${@:2}"
}

load() {
    local frontend pid shop
    [ $# != 0 ] || set -- mixed
    build bookend client
    frontend=$("$BIN_DIR/bookend" status | awk '$1 == "frontend" { print $2, $3 }') ||
        die "The shop is closed or has an alarm: see ./runme.sh status. To open it, run ./runme.sh up."
    read -r pid shop <<<"$frontend"
    # The shop may have been opened before the optimised program was built.
    if [ "${PROFILE:-}" = dev ] || cmp -s "/proc/$pid/exe" "$TARGET/quick/bookend"; then
        say "This measures an unoptimised build, which is several times slower than a real shop."
        say "For real figures, run ./runme.sh build, and close and open the shop."
    fi
    # Ctrl-C reaches `tee` too, and the client still has its report to print.
    "$BIN_DIR/client" run --target "$shop" --runme "$BIN_DIR/bookend" "$@" | tee -ia "$DATA_DIR/logs/client.log"
}

# Builds the program unless replicas run: one that is restarted has to match the others.
build_unless_open() {
    "$BIN_DIR/bookend" status 2>/dev/null | grep -Eq '^[A-Za-z]+ +[0-9]+ ' || build bookend
}

lighthouse() {
    local version=13.9.1 stock
    browser_tool "$TARGET/lighthouse-$version" lighthouse "$version"
    build bookend
    stock=$TARGET/lighthouse-titles.csv
    "$BIN_DIR/bookend" catalog generate 5000 >"$stock"
    # A frontend that the script kills has to stay away.
    exec "$BIN_DIR/bookend" sandbox --stock "$stock" --supervise off -- node "$HERE/tools/scripts/lighthouse.mjs" \
        "$TARGET/lighthouse-$version" "$TARGET/lighthouse" "$TARGET/lighthouse.md" "$@"
}

pictures() {
    local version=26.3.0 tools language chrome_options=(--headless)
    tools=$TARGET/puppeteer-$version
    browser_tool "$tools" puppeteer-core "$version"
    build bookend client
    unset SEED SHOP_CURRENCY SHOP_URL
    "$BIN_DIR/bookend" catalog generate 10000 >"$TARGET/load-titles.csv"
    "$BIN_DIR/bookend" sandbox --stock "$TARGET/load-titles.csv" -- "$HERE/runme.sh" load failover --report "$TARGET/load-report"
    # Chrome's sandbox refuses to run as root.
    [ "$(id -u)" != 0 ] || chrome_options+=(--no-sandbox)
    "$CHROME_PATH" "${chrome_options[@]}" --hide-scrollbars --window-size=1100,1305 --screenshot="$HERE/docs/pictures/load.png" \
        "file://$TARGET/load-report/failover.html"
    for language in en de; do
        "$BIN_DIR/bookend" sandbox -- node "$HERE/tools/scripts/first_day.mjs" "$tools" "$HERE/docs/pictures" "$BIN_DIR/bookend" "$language"
    done
    exec "$BIN_DIR/bookend" sandbox -- node "$HERE/tools/scripts/pictures.mjs" "$tools" "$HERE/docs/pictures" "$BIN_DIR/bookend"
}

# browser_tool DIRECTORY PACKAGE VERSION: finds Chromium, and installs an npm package that drives it.
browser_tool() {
    has_node || die "Node.js 26 or later is missing: install it from https://nodejs.org and try again."
    if [ -z "${CHROME_PATH:-}" ]; then
        CHROME_PATH=$(command -v chromium || command -v chromium-browser || command -v google-chrome) ||
            { need chromium chromium "a Chromium browser" && CHROME_PATH=$(command -v chromium); } || exit 1
    fi
    export CHROME_PATH
    [ -d "$1/node_modules/$2" ] || npm install --prefix "$1" --no-audit --no-fund --loglevel=error "$2@$3" >&2
}

ENV_CFG=$(absolute "${ENV_CFG:-$HERE/env.cfg}")
DATA_DIR=$(absolute "${DATA_DIR:-$HERE/data}")
export ENV_CFG DATA_DIR
PATH=$PATH:${CARGO_HOME:-${HOME:-}/.cargo}/bin
TARGET=$(cd -- "$HERE" && absolute "${CARGO_TARGET_DIR:-target}")
if [ -n "${BIN_DIR:-}" ]; then
    BUILT=yes BIN_DIR=$(absolute "$BIN_DIR")
else
    # The first start shares its build with the tests. Once there is an optimised program, every start takes that.
    case ${1:-} in
        build | bench | chaos | simulate | explore | lighthouse) PROFILE=release ;;
        *) if [ -x "$TARGET/release/bookend" ]; then PROFILE=release; else PROFILE=dev; fi ;;
    esac
    BIN_DIR=$TARGET/${PROFILE/dev/quick}
fi

case ${1:-} in
    '')
        build_unless_open
        [ "${PROFILE:-}" != dev ] || say "This program is not optimised, so that it compiles sooner. For a faster shop, run ./runme.sh build once."
        say "Where a message or the manual names a command such as \`bookend down\`, type ./runme.sh down."
        exec "$BIN_DIR/bookend" run --sample-purchases
        ;;
    build) build bookend ;;
    test)
        # shellcheck source=tools/scripts/test.sh
        . "$HERE/tools/scripts/test.sh"
        run_tests "${@:2}"
        ;;
    load) load "${@:2}" ;;
    bench) tool bench run "${@:2}" ;;
    chaos) tool chaos "${@:2}" ;;
    simulate | explore) build proof; exec "$BIN_DIR/proof" "$@" ;;
    lighthouse) lighthouse "${@:2}" ;;
    pictures) pictures ;;
    help | -h | --help) usage ;;
    up | run | reload | sandbox | demo) build_unless_open; exec "$BIN_DIR/bookend" "$@" ;;
    *) [ -x "$BIN_DIR/bookend" ] || build bookend; exec "$BIN_DIR/bookend" "$@" ;;
esac
exit $?
