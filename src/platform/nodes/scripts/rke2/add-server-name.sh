# shellcheck shell=bash
# Adds NAME to the certificates of this server. RKE2 renews them when it starts, and containers keep running meanwhile.
: "${NAME:?}"
source lib/unit.sh

state=$(unit_state rke2-server)
if [ -e "$CONFIG_FILE" ] && ! grep -qF -- "$NAME" "$CONFIG_FILE"; then
  printf 'tls-san+:\n  - %s\n' "$NAME" >>"$CONFIG_FILE"
  if [[ $state = activ* ]]; then restart_rke2 rke2-server; fi
fi
if [[ $state = activ* ]]; then answer '{"isStarted":true}'; else answer '{"isStarted":false}'; fi
