# shellcheck shell=bash
#
# `./runme.sh test`, which reads this file and provides the functions that are not defined here.
#
# Every test is in one of two suites. It is in the slow suite if one of the next three lists has its package, its test program or a
# part of its name. All other tests are the everyday suite.

# shellcheck source=tools/scripts/test_programs.sh
. "$HERE/tools/scripts/test_programs.sh"

SLOW_PACKAGES=(bench chaos proof)
SLOW_PROGRAMS=(browser life shop)
SLOW_NAMES=(slow:: "${PROGRAMS[@]/#/with_}")

# The everyday test programs that start shops as processes. `--quick` leaves them out.
SHOP_PROGRAMS=(headline launcher)

# The everyday suite shares the build of the first start, unless TEST_PROFILE names another profile of Cargo.toml.
TEST_PROFILE=${TEST_PROFILE:-dev}

# The number of tests that have run, the test runner, and whether missing programs are installed.
RAN=0 RUNNER=cargo MAY_INSTALL=0

# alternatives WORD...: prints a regular expression for any of these words.
alternatives() { local IFS='|'; printf '%s' "$*"; }

# profile_option OPTION ARGS...: prints the runner's option that selects TEST_PROFILE, unless these arguments select a profile.
profile_option() {
    case " ${*:2} " in *" --release "* | *" -r "* | *" $1"[=\ ]*) ;; *) printf '%s=%s' "$1" "$TEST_PROFILE" ;; esac
}

# shellcheck disable=SC2046 # one word or none
run_nextest() {
    local report=target/nextest/${NEXTEST_PROFILE:-default}/junit.xml status=0 count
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
    # The documentation has no tests, and looking for them takes long.
    case " $* " in *" --lib "* | *" --bin"* | *" --test"[s=\ ]*) ;; *) set -- --lib --bins --tests "$@" ;; esac
    case " $* " in *" --no-fail-fast "*) ;; *) set -- --no-fail-fast "$@" ;; esac
    # Many tests wait most of the time, but more shops at once would starve each other on two cores.
    RUST_TEST_THREADS=${RUST_TEST_THREADS:-4} cargo test --locked $(profile_option --profile "$@") "$@" | tee "$log" || status=$?
    RAN=$((RAN + $(awk '/^test result: / { count += $4 + $6 } END { print count + 0 }' "$log")))
    rm -f -- "$log"
    return $status
}

# run ARGS...: runs tests, without those in SKIP.
run() {
    case " $* " in *" -- "*) ;; *) set -- "$@" -- ;; esac
    set -- "$@" ${SKIP[@]+"${SKIP[@]}"}
    if [ $RUNNER = nextest ]; then run_nextest "$@"; else run_cargo_test "$@"; fi
}

# everyday_targets [PROGRAM...]: prints the options of cargo that select the everyday test programs, without these.
everyday_targets() {
    printf '%s\n' --workspace "${SLOW_PACKAGES[@]/#/--exclude=}" --lib --bins
    # The test program of a slow package has the name of that package.
    cargo metadata --no-deps --format-version 1 --locked | grep -o '"kind":\["test"\],[^}]*' | sed 's/.*"name":"\([^"]*\)".*/\1/' |
        sort -u | grep -Evx "$(alternatives "${SLOW_PACKAGES[@]}" "${SLOW_PROGRAMS[@]}" "$@")" | sed 's/^/--test=/'
}

# run_without_slow_names ARGS...
run_without_slow_names() {
    local SKIP=() name
    for name in "${SLOW_NAMES[@]}"; do SKIP+=(--skip "$name"); done
    run "$@"
}

# shellcheck disable=SC2046 # one word in each line
run_everyday() { run_without_slow_names $(everyday_targets); }

# shellcheck disable=SC2046 # one word in each line
run_quick() {
    if [ $# = 0 ]; then
        run_without_slow_names $(everyday_targets "${SHOP_PROGRAMS[@]}")
        return
    fi
    # A test that is asked for runs even if it is slow or needs a program, unless that is a server.
    provide_small_programs
    SKIP+=(--skip with_postgres --skip with_zookeeper)
    run $(everyday_targets "${SHOP_PROGRAMS[@]}") "$@"
}

# shellcheck disable=SC2046 # one word in each line
run_slow() {
    local packages programs names
    MAY_INSTALL=1
    provide_programs
    if [ $RUNNER = nextest ]; then
        packages="package(/^($(alternatives "${SLOW_PACKAGES[@]}"))$/)"
        programs="package(tests) and binary(/^($(alternatives "${SLOW_PROGRAMS[@]}"))$/)"
        names="test(/$(alternatives "${SLOW_NAMES[@]}")/)"
        run --workspace -E "$packages or ($programs) or $names" || return
    else
        # `cargo test` has no such filter. The first run also builds the program that the others start.
        run $(everyday_targets) -- "${SLOW_NAMES[@]}" || return
        run --workspace "${SLOW_PROGRAMS[@]/#/--test=}" || return
        # With the tests of the program, its dependencies keep their features. The fault tests and model checks need both cores.
        RUST_TEST_THREADS=1 run --package=bookend "${SLOW_PACKAGES[@]/#/--package=}" || return
    fi
    check_api
}

# exit_unless_tests_run ARGS...: ends the script if these arguments told the runner to run no test.
exit_unless_tests_run() {
    case " $* " in *" --no-run "* | *" --list "* | *" --help "* | *" -h "*) exit 0 ;; esac
}

# run_selection ARGS...
run_selection() {
    local packages=(--workspace)
    # The fault tests and the model checks are of no use without optimisation.
    [ "$TEST_PROFILE" != dev ] || packages+=(--exclude chaos --exclude proof)
    provide_programs
    run "${packages[@]}" "$@" && exit_unless_tests_run "$@"
}

# Sends a temporary shop what its OpenAPI document allows and forbids. Rules that the document can't state are in contract_hooks.py.
check_api() {
    local version=4.32.5 venv=$TARGET/contract-4.32.5
    if [ ! -x "$venv/bin/st" ] && ! install_python_package "$venv" "schemathesis==$version"; then
        MISSING+="${MISSING:+; }schemathesis $version for the check of the API, which python3 can't install"
        return 0
    fi
    export SCHEMATHESIS_HOOKS=$HERE/tools/scripts/contract_hooks.py NO_PROXY='*'
    # shellcheck disable=SC2016 # the shop's address is known in the sandbox
    "$TARGET/$TEST_PROFILE/bookend" sandbox -- sh -c 'cd "$DATA_DIR" && "$0" --no-color run "$SHOP_ORIGIN/api/openapi.json" --seed 677 \
        --max-examples 50 --checks all --continue-on-failure --request-timeout 10 --no-shrink' "$venv/bin/st"
}

# count_skipped: prints the number of tests whose program is missing.
count_skipped() {
    cargo test --workspace --locked --profile "$TEST_PROFILE" --lib --bins --tests -- --list 2>/dev/null |
        grep -Ec "($SKIPPED_NAMES).*: test$" || true
}

# report MODE STATUS: prints the last line, with what ran and how to run the rest.
report() {
    local suite rest='' result=Passed noun=tests
    [ "$RAN" != 1 ] || noun='test'
    [ "$2" = 0 ] || result=FAILED
    case $1 in
        everyday) suite='the everyday suite' rest='For the rest (browsers, servers, model checks, faults), run ./runme.sh test --slow' ;;
        quick) suite='the tests in process' rest='For real shops, run ./runme.sh test; for all tests, ./runme.sh test --all' ;;
        slow) suite='the slow suite' rest='For the rest, run ./runme.sh test' ;;
        all) suite='the everyday suite and the slow suite' ;;
        selection)
            suite='the selected tests' rest='For all tests, run ./runme.sh test --all'
            [ "$TEST_PROFILE" != dev ] || rest="To select model checks and fault tests too, add --slow. $rest"
            ;;
    esac
    if [ -n "$MISSING" ] && { [ "$1" = selection ] || [ "$1" = quick ] || [ -z "$SKIPPED_NAMES" ]; }; then
        rest="Tests that need these were skipped: $MISSING. $rest"
    elif [ -n "$MISSING" ]; then
        rest="$(count_skipped) more were skipped, because they need: $MISSING. $rest"
    fi
    say "$result: $suite, $RAN $noun in $((SECONDS / 60)) min $((SECONDS % 60)) s. $rest"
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
        --slow | --all)
            TEST_PROFILE=optimised
            [ $# != 1 ] || mode=${1#--}
            shift
            ;;
    esac
    case $mode in
        slow | all) need cc gcc "a C compiler, which builds SQLite" || exit 1 ;;
        *) has cc || die "cc is missing: install a C compiler, which builds SQLite. On Debian or Ubuntu: sudo apt install gcc" ;;
    esac
    case $mode in
        everyday) run_everyday ;;
        quick) run_quick "$@" && exit_unless_tests_run "$@" ;;
        slow) run_slow ;;
        all) run_everyday && run_slow ;;
        selection) run_selection "$@" ;;
    esac || status=$?
    [ $status != 0 ] || [ $RAN != 0 ] ||
        die "No test matches \"$*\". For a model check or a fault test, run ./runme.sh test --slow NAME"
    report "$mode" $status
    return $status
}
