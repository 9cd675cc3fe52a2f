# keepalived's health check: fails if the other machine might serve the API better than this one. configure-balancer.sh puts `dir` and
# `floating` before it.
: "${dir:?}" "${floating:?}"

# ask ADDRESS SECONDS
ask() {
  curl -sf -m "$2" -o /dev/null --cacert "$dir/identity.pem" --cert "$dir/identity.pem" \
    --connect-to "$floating:6443:$1:6443" "https://$floating:6443/readyz"
}

ask 127.0.0.1 1.5
case $? in
  0) exit 0 ;;
  # nginx doesn't listen.
  7) exit 1 ;;
esac

mapfile -t servers < <(sed -nE 's/^ *server (.+):6443 .*/\1/p' "$dir/nginx.conf")
exec 3< <(
  for server in "${servers[@]}"; do
    ask "$server" 1 && echo ready &
    timeout 1 bash -c ": </dev/tcp/$server/6443" 2>/dev/null && echo listens &
  done
)
# Every attempt may reach another server. Three take longer than nginx needs to leave out a server without power.
if ask 127.0.0.1 1.5 || ask 127.0.0.1 1.5; then exit 0; fi

# If the servers themselves are slow or not ready, both machines would give up the address, and cut every connection.
direct=$(cat <&3)
[[ $direct != *ready* ]] && [ $((2 * $(grep -c listens <<<"$direct"))) -gt "${#servers[@]}" ]
