#!/bin/sh
# Runs the SSH server of a machine of a test, with the home $1 and the host key $2. Only this server and its logins see its mounts.
set -e

# A login must not find a Bookend that is really installed here: the test's commands would change its shop.
for directory in /usr/bin /usr/local/bin; do
    [ -e "$directory/bookend" ] || continue
    layer=$(mktemp -d "$1.XXXX")
    # In an overlay, this device stands for a deleted file.
    mknod "$layer/bookend" c 0 0
    mount -t overlay -o "lowerdir=$layer:$directory" overlay "$directory"
done
mount --bind "$1" ~
exec dropbear -F -s -r "$2" -p 22 -P "$1/pid"
