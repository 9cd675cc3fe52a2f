# Restores the files that keep-settings.sh saved, and restarts UNIT. Without the copy, this script has run before.
source lib/unit.sh
kept=$OWN_DATA/former-settings.tar
if [ -e "$kept" ]; then
  tar -xPf "$kept"
  rm "$kept"
  restart_rke2 "${UNIT:?}"
fi
answer '{}'
