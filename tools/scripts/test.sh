# shellcheck shell=bash
#
# `./runme.sh test`, which reads this file and provides the functions that are not defined here.
#
# The everyday suite is what Cargo runs by default. The slow suite is the rest: the tests marked `#[ignore]`, and the test programs
# with `test = false` in their Cargo.toml. It leaves out the tests in RELEASE_TESTS, which `--full` runs.

# shellcheck source=tools/scripts/test_programs.sh
. "$HERE/tools/scripts/test_programs.sh"

# The everyday suite shares the build of the first start, unless TEST_PROFILE names another profile of Cargo.toml.
TEST_PROFILE=${TEST_PROFILE:-dev}

# Parts of the names of the tests that are run before a release. They are larger versions or variants of the slow suite's tests.
RELEASE_TESTS=(full_bounds with_firefox)

# Saves a process for each test. cargo-nextest needs it only to suspend tests with Ctrl-Z.
export NEXTEST_DOUBLE_SPAWN=0

REPORTS=target/nextest/${NEXTEST_PROFILE:-default}

# The number of tests that have run, the test runner, and whether missing programs are installed.
RAN=0 RUNNER=cargo MAY_INSTALL=0

# profile_option OPTION ARGS...: prints the runner's option that selects TEST_PROFILE, unless these arguments select a profile.
profile_option() {
    case " ${*:2} " in *" --release "* | *" -r "* | *" $1"[=\ ]*) ;; *) printf '%s=%s' "$1" "$TEST_PROFILE" ;; esac
}

# shellcheck disable=SC2046 # one word or none
run_nextest() {
    local report=$REPORTS/junit.xml status=0 count
    rm -f -- "$report"
    NEXTEST_NO_TESTS=pass cargo nextest run --locked $(profile_option --cargo-profile "$@") "$@" || status=$?
    count=$(sed -n 's/^<testsuites .* tests="\([0-9]*\)".*/\1/p' "$report" 2>/dev/null) || true
    RAN=$((RAN + ${count:-0}))
    return $status
}

# shellcheck disable=SC2046 # one word or none
run_cargo_test() {
    local log status=0
    log=$(mktemp)
    case " $* " in *" --no-fail-fast "*) ;; *) set -- --no-fail-fast "$@" ;; esac
    cargo test --locked $(profile_option --profile "$@") "$@" | tee "$log" || status=$?
    RAN=$((RAN + $(awk '/^test result: / { count += $4 + $6 } END { print count + 0 }' "$log")))
    rm -f -- "$log"
    return $status
}

# run WHICH ARGS...: runs tests, without those in SKIP. WHICH is --ignored, --include-ignored or empty; ARGS can override it.
run() {
    local which=$1
    shift
    case " $* " in *-ignored[=\ ]*) which= ;; esac
    case " $* " in *" -- "*) ;; *) set -- "$@" -- ;; esac
    set -- "$@" ${which:+"$which"} ${SKIP[@]+"${SKIP[@]}"}
    if [ $RUNNER = nextest ]; then run_nextest --workspace "$@"; else run_cargo_test --workspace "$@"; fi
}

# test_programs true|false: prints the options that select the everyday (true) or the slow (false) test programs.
test_programs() {
    cargo metadata --no-deps --format-version 1 --locked | grep -o '"kind":\["test"\],[^}]*"test":'"$1" |
        sed 's/.*"name":"\([^"]*\)".*/--test=\1/' | sort -u
}

# shellcheck disable=SC2046 # one word in each line
run_quick() {
    local which=''
    if [ $# != 0 ]; then
        # A test that is asked for runs even if it is slow or needs a program, unless that is a server.
        which=--include-ignored
        provide_small_programs
        SKIP+=(--skip with_postgres --skip with_zookeeper)
    fi
    run "$which" --lib --bins $(test_programs true | grep -Ev '=(headline|launcher)$') "$@"
}

# shellcheck disable=SC2046 # one word in each line
run_slow() {
    local status=0 name
    MAY_INSTALL=1
    provide_programs
    for name in "${RELEASE_TESTS[@]}"; do SKIP+=(--skip "$name"); done
    run --ignored --tests || status=$?
    # Without `bookend` in the selection, only build scripts use `shlex`. Cargo would then compile it, and most of the shop, again.
    if [ $RUNNER = nextest ]; then
        [ ! -f "$REPORTS/junit.xml" ] || mv -- "$REPORTS/junit.xml" "$REPORTS/ignored.xml"
        run --include-ignored --bin=bookend $(test_programs false) || status=$?
    else
        run --include-ignored --bin=bookend $(test_programs false | grep -Ev '=(chaos|proof)$') || status=$?
        # The fault tests and the model checks need all cores.
        RUST_TEST_THREADS=1 run --include-ignored --bin=bookend --test chaos --test proof || status=$?
    fi
    return $status
}

run_full() {
    local status=0
    MAY_INSTALL=1
    provide_programs
    provide_firefox
    # Cargo's runner does not know which tests need all cores.
    RUST_TEST_THREADS=1 run --include-ignored --lib --bins --test '*' -- "${RELEASE_TESTS[@]}" || status=$?
    RUSTDOCFLAGS='-D warnings' cargo doc --workspace --no-deps --locked --keep-going && return $status
}

run_selection() {
    provide_programs
    provide_firefox
    case " $* " in *" --lib "* | *" --bin"* | *" --doc "* | *" --test"[=\ ]*) ;; *) set -- --lib --bins --test '*' "$@" ;; esac
    # The fault tests and the model checks are of no use without optimisation.
    [ "$TEST_PROFILE" != dev ] || set -- --exclude chaos --exclude proof "$@"
    run --include-ignored "$@"
}

# count_skipped: prints the number of tests whose program is missing.
count_skipped() {
    cargo test --workspace --locked --profile "$TEST_PROFILE" --lib --bins --test '*' -- --list 2>/dev/null |
        grep -Fv "${RELEASE_TESTS[@]/#/-e}" | grep -Ec "($SKIPPED_NAMES).*: test$" || true
}

# report MODE STATUS: prints the last line, with what ran and how to run the rest.
report() {
    local suite rest='' result=Passed noun=tests
    local release='For the full bounds, Firefox and the doc comments, run ./runme.sh test --full'
    [ "$RAN" != 1 ] || noun='test'
    [ "$2" = 0 ] || result=FAILED
    case $1 in
        everyday) suite='the everyday suite' rest='For the rest (browsers, servers, model checks, faults), run ./runme.sh test --slow' ;;
        quick) suite='the tests in process' rest='For real shops, run ./runme.sh test; for both suites, ./runme.sh test --all' ;;
        slow) suite='the slow suite' rest="For the everyday suite, run ./runme.sh test. $release" ;;
        all) suite='the everyday suite and the slow suite' rest=$release ;;
        full) suite='the tests before a release' rest='For the rest, run ./runme.sh test --all' ;;
        selection)
            suite='the selected tests' rest='For both suites, run ./runme.sh test --all'
            [ "$TEST_PROFILE" != dev ] || rest="To select model checks and fault tests too, add --slow. $rest"
            ;;
    esac
    if [ -n "$MISSING" ] && { [ "$1" = selection ] || [ "$1" = quick ] || [ "$1" = full ]; }; then
        rest="Tests that need these were skipped: $MISSING. $rest"
    elif [ -n "$MISSING" ]; then
        rest="$(count_skipped) more were skipped, because they need: $MISSING. $rest"
    fi
    say "$result: $suite, $RAN $noun in $((SECONDS / 60)) min $((SECONDS % 60)) s. $rest"
}

# Several shops and browsers on one disk can delay each other's fsync beyond the timeouts of replicas. So their files are kept in
# memory, if it has 8 GiB of room and programs may run there. Set TMPDIR to keep them elsewhere.
keep_files_in_memory() {
    [ -z "${TMPDIR:-}" ] && MEMORY_DIR=$(mktemp -d /dev/shm/XXXX 2>/dev/null) || return 0
    trap 'rm -rf -- "$MEMORY_DIR"' EXIT
    # PostgreSQL runs as another user.
    chmod 1777 "$MEMORY_DIR"
    install /dev/null "$MEMORY_DIR/probe"
    if [ -x "$MEMORY_DIR/probe" ] && [ "$(df -Pk "$MEMORY_DIR" | awk 'NR == 2 { print $4 }')" -ge 8388608 ]; then
        export TMPDIR=$MEMORY_DIR
    fi
}

run_tests() {
    local mode=selection status=0
    cd -- "$HERE" || exit
    unset ENV_CFG DATA_DIR BIN_DIR SUPERVISE
    has cargo || die "cargo is missing: install Rust from https://rustup.rs and try again."
    ! cargo nextest --version >/dev/null 2>&1 || RUNNER=nextest
    case ${1:-} in
        '') mode=everyday ;;
        --quick) mode=quick; shift ;;
        --slow | --all | --full)
            TEST_PROFILE=optimised
            [ $# != 1 ] || mode=${1#--}
            shift
            ;;
    esac
    case $mode in
        slow | all | full) need cc gcc "a C compiler, which builds SQLite" || exit 1 ;;
        *) has cc || die "cc is missing: install a C compiler, which builds SQLite. On Debian or Ubuntu: sudo apt install gcc" ;;
    esac
    keep_files_in_memory
    case $mode in
        everyday) run '' ;;
        quick) run_quick "$@" ;;
        slow) run_slow ;;
        all) run '' && run_slow ;;
        full) run_full ;;
        selection) run_selection "$@" ;;
    esac || status=$?
    case " $* " in *" --no-run "* | *" --list "* | *" --help "* | *" -h "*) return $status ;; esac
    [ $status != 0 ] || [ $RAN != 0 ] ||
        die "No test matches \"$*\". For a model check or a fault test, run ./runme.sh test --slow NAME"
    report "$mode" $status
    return $status
}
