#!/bin/sh
# Runs the command of an SSH login on a machine of a test. `ssh.sh` explains how copies of the program arrive.

here=${0%/*}
PATH=$here:$PATH
case $SSH_ORIGINAL_COMMAND in
    *'cat >bookend.new'*) [ -e "$here/real-copies" ] || { read -r copy && exec <"$copy" && rm "$copy"; } ;;
esac
# shellcheck source=/dev/null
[ ! -f ~/login.sh ] || . ~/login.sh
eval "$SSH_ORIGINAL_COMMAND"
