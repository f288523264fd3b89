#!/bin/sh
# Written by Bookend: runs a command for a shop that was opened on this machine over SSH.
set -u
shops=$HOME/.local/share/bookend
count=0
for script in "$shops"/*/bookend.sh; do
    [ -f "$script" ] || continue
    shop=${script%/*}
    count=$((count + 1))
    # shellcheck disable=SC3013 # every sh has -ef
    if [ "$shop" -ef . ]; then
        count=1
        break
    fi
done

if [ "$count" = 0 ]; then
    echo "bookend: there is no shop in $shops any more. You can remove $0" >&2
    exit 2
fi
# Another shop is meant: one that the environment names, or the one in this folder.
# shellcheck disable=SC3013
if [ -n "${ENV_CFG:-}${DATA_DIR:-}" ] || { [ -f env.cfg ] && ! [ "$shop" -ef . ]; }; then
    exec "$shop/bookend" "$@"
fi
if [ "$count" -gt 1 ]; then
    echo 'bookend: this machine has several shops. Run the command in one of these folders:' >&2
    for script in "$shops"/*/bookend.sh; do echo "  cd ${script%/*}" >&2; done
    exit 2
fi
exec "$shop/bookend.sh" "$@"
