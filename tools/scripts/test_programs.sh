# shellcheck shell=bash
#
# Finds or installs the programs that tests need, for `test.sh`.
#
# A test that needs another program has `with_NAME` in its name, and fails without the program. This file lets the runner skip the
# tests that the machine can't run.

# The arguments of the runner that skip tests, the names of these tests as a regular expression, and what they need.
SKIP=() SKIPPED_NAMES='' MISSING=''

has_age() { has age && has age-keygen; }
has_caddy() { has caddy; }
has_chromium() { has chromium && has chromedriver; }
has_curl() { has curl; }
has_firefox() { has firefox-esr || has firefox; }
has_fonts() { [[ -f /usr/share/fonts/truetype/noto/NotoSansArabic-Regular.ttf && -f /usr/share/fonts/opentype/noto/NotoSansCJK-Regular.ttc ]]; }
has_keepalived() { has_server keepalived && [ -x /usr/bin/curl ]; }
has_nginx() { has_server nginx; }
has_pdftotext() { has pdftotext; }
has_pebble() { has pebble; }
has_promtool() { has promtool; }
has_zbar() { has zbarimg && has pdftoppm; }
has_ssh() { has dropbear && has ssh-keygen && has ip; }
has_zookeeper() { has java && { [[ -f /usr/share/java/zookeeper.jar && -d /usr/share/zookeeper ]] || has zkServer.sh; }; }
has_postgres() { compgen -G '/usr/lib/postgresql/*/bin/initdb' >/dev/null || { has initdb && has pgbench && has psql; }; }

# Only root has /usr/sbin on its path.
has_server() { has "$1" || [ -x "/usr/sbin/$1" ]; }

# Tries what the tests do, because root in a container may not be allowed to.
has_namespaces() {
    local name=bookend-probe-$$ status=0
    ip netns add "$name" || return 1
    ip -n "$name" link add bridge type bridge && ip -n "$name" link add port type veth peer name eth0 &&
        ip netns exec "$name" true || status=1
    ip netns delete "$name"
    return $status
} 2>/dev/null

# skip NAME REASON: leaves out the tests that have with_NAME in their names.
skip() {
    SKIP+=(--skip "with_$1")
    SKIPPED_NAMES+=${SKIPPED_NAMES:+|}with_$1
    MISSING+=${MISSING:+; }$2
}

# install_server PACKAGES: installs them, and keeps the service of the first one from starting, now and at the next boot.
install_server() (
    local server=${1%% *} policy=/usr/sbin/policy-rc.d is_new=1
    ! has_server "$server" || is_new=0
    # Debian's packages ask this script whether they may start a service; 101 forbids it. Most containers have one.
    if [ ! -e "$policy" ]; then
        trap 'rm -f /usr/sbin/policy-rc.d' EXIT
        printf '#!/bin/sh\nexit 101\n' >"$policy" && chmod 755 "$policy" || return 1
    fi
    # A recommended package may bring another service.
    install_packages "$1" --no-install-recommends || return 1
    [ "$is_new" = 0 ] || { systemctl disable "$server" || update-rc.d "$server" disable; } >/dev/null 2>&1 || true
)

# provide NAME PACKAGES [INSTALLER]: skips the tests with_NAME unless their program is there. Only a whole suite installs it.
provide() {
    "has_$1" && return 0
    if [ "$MAY_INSTALL" = 1 ] && can_install; then
        "${3:-install_packages}" "$2" && "has_$1" && return 0
        [ "${REQUIRE_PROGRAMS:-}" != 1 ] || die "REQUIRE_PROGRAMS is 1, but apt-get install $2 did not provide $1."
    fi
    skip "$1" "$2"
}

# install_python_package DIRECTORY PACKAGE: installs it in a virtual environment of its own, or leaves nothing.
install_python_package() {
    { python3 -m venv --clear "$1" && "$1/bin/pip" install -q --no-compile "$2"; } >/dev/null 2>&1 && return 0
    rm -rf -- "$1"
    return 1
}

# provide_from_python NAME PACKAGE VERSION: skips the tests with_NAME unless the package is in $TARGET/PACKAGE-VERSION.
provide_from_python() {
    local venv=$TARGET/$2-$3
    "$venv/bin/pip" show "$2" >/dev/null 2>&1 && return 0
    if [ "$MAY_INSTALL" = 1 ]; then
        install_python_package "$venv" "$2==$3" && return 0
        [ "${REQUIRE_PROGRAMS:-}" != 1 ] || die "REQUIRE_PROGRAMS is 1, but python3 can't install $2 $3."
    fi
    skip "$1" "$2 $3 for Python, which ./runme.sh test --slow installs with python3 and its venv"
}

# Gives the tests a Python with Stripe's library, in the release of the API version that crates/payments names.
provide_stripe_library() {
    local version=17.2.0
    export STRIPE_PYTHON=$TARGET/stripe-$version/bin/python
    provide_from_python stripe_library stripe $version
}

# The same for Square's library, in the release of the API version that crates/square names.
provide_square_library() {
    local version=46.1.0.20261118
    export SQUARE_PYTHON=$TARGET/squareup-$version/bin/python
    provide_from_python square_library squareup $version
}

provide_schemathesis() {
    local version=4.32.5
    export SCHEMATHESIS=$TARGET/schemathesis-$version/bin/st
    provide_from_python schemathesis schemathesis $version
}

# provide_from_conda NAME PROGRAM PACKAGE: skips the tests with_NAME unless the program is on the path. For what Debian lacks.
provide_from_conda() {
    export PATH=$PATH:$TARGET/$2/bin
    has "$2" && return 0
    if [ "$MAY_INSTALL" = 1 ] && has micromamba; then
        install_from_conda "$3" "$TARGET/$2" && has "$2" && return 0
        [ "${REQUIRE_PROGRAMS:-}" != 1 ] || die "REQUIRE_PROGRAMS is 1, but micromamba can't install $3."
    fi
    skip "$1" "$2, which is installed from conda-forge if micromamba is there"
}

provide_firefox() {
    provide firefox firefox-esr
    provide_from_conda firefox geckodriver geckodriver
}

# Provides the programs that tests in process run.
provide_small_programs() {
    has_node || skip node "Node.js 26 or later"
    [ "${REQUIRE_NODE:-}" != 1 ] || has_node || die "REQUIRE_NODE is 1: install Node.js 26 or later."
    provide pdftotext poppler-utils
    provide zbar "zbar-tools poppler-utils"
    provide fonts "fonts-noto-core fonts-noto-cjk"
    provide_stripe_library
    provide_square_library
}

provide_programs() {
    provide_small_programs
    provide chromium "chromium chromium-driver"
    [ "${REQUIRE_BROWSER:-}" != 1 ] || has_chromium || die "REQUIRE_BROWSER is 1: install chromium and chromium-driver."
    # It only makes the tests faster, so they run without it too.
    has chromium-headless-shell || [ "$MAY_INSTALL" != 1 ] || ! can_install || install_packages chromium-headless-shell || true
    provide zookeeper zookeeper
    provide postgres postgresql
    provide ssh "dropbear-bin openssh-client iproute2"
    provide age age
    provide_from_conda minio minio minio-server
    provide_schemathesis
    provide curl curl
    provide pebble pebble
    provide caddy caddy install_server
    provide nginx nginx install_server
    provide keepalived "keepalived curl" install_server
    # Debian 12 has it only in the package of the whole server.
    provide promtool prometheus install_server
    has_namespaces || skip namespaces "network namespaces, which need root and iproute2"
}
