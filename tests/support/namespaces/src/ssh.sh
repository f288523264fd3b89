#!/bin/sh
# Runs ssh with the settings beside this file.
#
# Encrypting a copy of the program takes seconds. So the copy is handed to `log-in.sh` in a file, unless `real-copies` exists here.

here=${0%/*}
PATH=${PATH#*:}
case $* in
    *'cat >bookend.new'*)
        if [ ! -e "$here/real-copies" ]; then
            copy=$(mktemp "$here/copy.XXXXXX") && cat >"$copy" || exit 255
            echo "$copy" | ssh -F "$here/config" "$@"
            exit
        fi
        ;;
esac
exec ssh -F "$here/config" "$@"
