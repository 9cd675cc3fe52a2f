# shellcheck shell=bash
# Puts the files of keep-settings.sh back, and restarts UNIT. Without the copy, this script has run before.
source lib/unit.sh
kept=$OWN_DATA/former-settings.tar
if [ -e "$kept" ]; then
  tar -xPf "$kept"
  rm "$kept"
  restart_rke2 "${UNIT:?}"
fi
answer '{}'
