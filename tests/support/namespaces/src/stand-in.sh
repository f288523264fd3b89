#!/bin/sh
# Stands in for crontab, systemctl and loginctl on a machine of a test, and records their effects in the home of its user.
#
# A machine has cron unless the file `no-cron` is there, and systemd if `has-systemd` is. The records are the files `crontab`
# and `lingers`, and a copy in `enabled` for each unit.
cd || exit 1
case ${0##*/} in
    crontab) [ ! -e no-cron ] ;;
    *) [ -e has-systemd ] ;;
esac || { echo "${0##*/}: not found" >&2; exit 127; }

case "${0##*/} $*" in
    'crontab -l') cat crontab 2>/dev/null || { echo 'no crontab for root' >&2; exit 1; } ;;
    'crontab -') cat >./crontab ;;
    'loginctl --no-ask-password enable-linger '*) touch lingers ;;
    'systemctl --user enable '*) mkdir -p enabled && cp ".config/systemd/user/$3" enabled ;;
    'systemctl --user disable '*) rm "enabled/$3" ;;
    *) echo "${0##*/} $*: not simulated" >&2; exit 1 ;;
esac
