# Cuts this machine off from the other nodes for AWAY seconds: Tailscale is suspended, so packets get lost as on a dead link. AWS still reaches
# the machine. Answers with how many containers ran before, and how many of them still do.
: "${AWAY:?}"
containers() { timeout 15 crictl ps --state Running --quiet | sort; }

process=$(systemctl show tailscaled --property MainPID --value)
[ "${process:-0}" != 0 ] || fail "tailscaled is not running"
before=$(containers)
# The timer has its own session, so the link comes back even if this script is killed.
setsid sh -c "sleep $AWAY; kill -CONT $process" </dev/null >/dev/null 2>&1 3>&- &
kill -STOP "$process"
wait
same=$(comm -12 <(printf '%s\n' "$before") <(containers) | grep -c . || true)
answer "{\"containers\":$(grep -c . <<<"$before" || true),\"kept\":$same}"
