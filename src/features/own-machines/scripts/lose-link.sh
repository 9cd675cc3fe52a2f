# Cuts this machine off from the other nodes for AWAY seconds: Tailscale is suspended, so packets get lost as on a dead link. AWS still reaches
# the machine. Answers with how many containers ran before, how many of them still do, and the names of some that don't.
source lib/detach.sh
source lib/json.sh
source lib/steady-containers.sh
: "${AWAY:?}"

process=$(systemctl show tailscaled --property MainPID --value)
[ "${process:-0}" != 0 ] || fail "tailscaled is not running"
before=$(steady_containers)
# The timer has its own session, so the link comes back even if this script is killed.
detach sh -c "sleep $AWAY; kill -CONT $process"
kill -STOP "$process"
wait
exited=$(comm -23 <(printf '%s\n' "$before") <(steady_containers))
count() { grep -c . <<<"$1" || true; }
names=$(sed -n '1,8s/.* //p' <<<"$exited" | json_lines)
answer "{\"containers\":$(count "$before"),\"kept\":$(($(count "$before") - $(count "$exited"))),\"exited\":$names}"
