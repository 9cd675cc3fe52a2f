# keepalived's health check: fails if the other machine might serve the API better than this one. It must not fail for a fault of the
# servers: both machines would give up the address, and cut every connection.
# configure-balancer.sh puts `dir` and `floating` before it, because the keepalived of an existing pair passes no arguments.
# shellcheck source-path=SCRIPTDIR
source ./readyz.sh

# Prints nothing for a server that this machine can't reach.
state_of() {
  readyz "$1" 1 &
  # Long enough for a second SYN, and for bash to start on a busy machine.
  timeout 2 bash -c ": </dev/tcp/$1/6443" 2>/dev/null || return
  if wait $!; then
    echo ready
  elif grep -q "server $1:6443 .* down;" "$dir/nginx.conf"; then
    echo unused
  else
    echo failing
  fi
}

# One failing server is enough: nginx sends it every request while it has the fewest connections, until check-servers takes it out.
is_fault_of_servers() {
  local servers server states
  mapfile -t servers < <(list_servers)
  states=$(for server in "${servers[@]}"; do state_of "$server" & done)
  if [[ $states == *ready* ]]; then
    [[ $states == *failing* ]]
  else
    # Otherwise this machine may be cut off together with a minority.
    [ $((2 * $(wc -w <<<"$states"))) -gt "${#servers[@]}" ]
  fi
}

# can_serve PORT: whether the API answers through that port of this machine.
can_serve() {
  readyz 127.0.0.1 1.5 "$1" && return
  # nginx doesn't listen.
  [ $? != 7 ] || return
  # Three attempts take longer than nginx needs to leave out a server without power. One comes last, as the servers may just have recovered.
  readyz 127.0.0.1 1.5 "$1" || is_fault_of_servers || readyz 127.0.0.1 1.5 "$1"
}

# check PORT DIRECTORY
# keepalived starts a check every second, even when it logs "skipping run" (v2.2.7, vrrp_script_thread). On a busy machine they would
# pile up until all time out, so those that overlap repeat the last result, which the directory keeps.
check() {
  local failed=$2/api-failed
  if ! flock -n 4; then
    [ ! -e "$failed" ]
  elif can_serve "$1"; then
    [ ! -e "$failed" ] || rm -f "$failed"
  else
    : >"$failed"
    return 1
  fi 4<"$2"
}

check 6443 "$dir"
result=$?

# While prove-check.sh waits, the check also runs against a port without nginx. keepalived doesn't get that result, so the address stays.
trial=$dir/trial
if [ -d "$trial" ]; then
  : >"$trial/ran"
  [ "$result" != 0 ] || : >"$trial/passed"
  check 1 "$trial" || : >"$trial/failed"
fi
exit "$result"
