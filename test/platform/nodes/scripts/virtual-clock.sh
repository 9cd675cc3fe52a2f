# shellcheck shell=bash
# Time passes only in `sleep`, which returns at once. Fakes can read how much has passed from SLEPT_MS.
: "${STARTED_MS:?}"
export SLEPT_MS=0
# Once it was unset, it is an ordinary variable.
unset SECONDS
SECONDS=0

sleep() {
  local ms
  printf -v ms %.0f "${1}e3"
  SLEPT_MS=$((SLEPT_MS + ms))
  SECONDS=$((SLEPT_MS / 1000))
}

date() {
  local now=$((STARTED_MS + SLEPT_MS))
  [[ " $* " == *' -d '* ]] || set -- "$@" -d "@${now%???}.${now: -3}"
  command date "$@"
}
