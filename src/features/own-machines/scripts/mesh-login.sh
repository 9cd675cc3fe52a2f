# This machine's login to Tailscale: its condition, and whose it is.
# Needs mesh-login.py as `describe_login`.
LOGIN_MARK=$OWN_DATA/mesh/joined

# shellcheck disable=SC2034 # The scripts that include this one read them.
read_login() { read -r condition identity address name tagged server health < <(describe_login); }

# Gives a tailscaled that has just started 15 s to connect.
await_login() {
  local deadline=$((SECONDS + 15))
  read_login
  while [[ $condition = @(silent|loading|connecting) ]] && [ "$SECONDS" -lt "$deadline" ]; do
    sleep 0.2
    read_login
  done
}

# The mark has the identity of the login that we have made. Earlier releases wrote its address.
is_our_login() {
  [ "$identity" != - ] && grep -qsxF -e "$identity" -e "$address" "$LOGIN_MARK"
}

# Fails with the meaning of the condition, unless the other nodes can reach this machine.
assert_connected() {
  local reports=
  if [ "$health" != - ]; then reports=" Tailscale reports: $health"; fi
  case "$condition" in
    connected) ;;
    silent) fail "tailscaled does not answer. Start it, or see: journalctl -u tailscaled" ;;
    loading) fail "Tailscale has had no answer from its control server $server since it started, or can't read its state. Let this machine reach that server, and see: tailscale status.$reports" ;;
    connecting) fail "Tailscale is logged in, but reaches neither a relay nor another machine. Allow outbound HTTPS, and see: tailscale netcheck.$reports" ;;
    no-login) fail "this machine is in no tailnet. Log it in with tailscale up, or give the cluster a tailscale-key" ;;
    expired) fail "the Tailscale login of this machine has expired, or the machine was removed from the tailnet. Renew it there with: tailscale up --force-reauth. Then disable key expiry for the machine in the admin console, or give it a tag" ;;
    logging-out) fail "somebody has logged this machine out of Tailscale, but the control server $server has not confirmed it. Finish that with: systemctl restart tailscaled && sleep 5 && tailscale logout. Or log in again: tailscale login" ;;
    unapproved) fail "this machine is waiting for approval in the tailnet. Approve it in the admin console. With a pre-approved key, new machines don't wait" ;;
    stopped) fail "Tailscale is stopped on this machine. Start it with: tailscale up" ;;
    userspace) fail "tailscaled runs with --tun=userspace-networking, so this machine has no interface in the tailnet. Remove that flag, usually from /etc/default/tailscaled, and restart tailscaled" ;;
    unsigned) fail "Tailnet Lock keeps this machine out until it is signed. This prints the command for a signing node: tailscale lock status" ;;
    shielded) fail "Tailscale blocks all incoming connections on this machine. Allow them with: tailscale set --shields-up=false" ;;
    no-address) fail "the tailnet gives this machine no IPv4 address, which a node needs. Remove disable-ipv4 from its attributes, or give Headscale an IPv4 prefix" ;;
    *) fail "Tailscale is in the state $condition, which rke2-action does not know. See: tailscale status.$reports" ;;
  esac
}

# A machine that was removed from the tailnet gets another address when it comes back.
assert_same_address() {
  local before
  before=$(sed -n 's/^node-ip: //p' "$CONFIG_FILE" 2>/dev/null || true)
  if [ "$before" ] && [ "$before" != "$address" ]; then
    fail "the tailnet changed the address of this machine to $address, but the cluster knows it as $before. Give it $before again in Tailscale's admin console (Edit machine IPv4). Otherwise, on an agent, set node-ip in $CONFIG_FILE to $address, and restart rke2-agent. A server must be replaced, because etcd knows it by its address"
  fi
}
