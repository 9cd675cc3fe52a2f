# Routing rules that keep Tailscale and Cilium apart. They come before Tailscale's own, 5200 to 5299, which it alone adds and deletes
# (tailscale/tailscale, wgengine/router/osrouter/router_linux.go).

# Tailscale takes a packet with 8 in the third byte of its mark for one of its own, and hides the tailnet's routes, table 52, from it. Cilium
# keeps the sender's identity there, and then also sets 0x400 or 0x800 (cilium/cilium, MARK_MAGIC_* in bpf/lib/common.h).
IDENTITY_RULES=('pref 5190 fwmark 0x80400/0xff0400 lookup 52' 'pref 5191 fwmark 0x80800/0xff0800 lookup 52')

# Tailscale offers the address of cilium_host to its peers, and they prefer a private address. But that path leads through Tailscale itself.
# This rule also needs `to` with the pods' range.
LOOP_RULE='pref 5192 fwmark 0x80000 unreachable'

# While Tailscale has no route to a node, packets for it would go to the internet, and traffic of pods is not encrypted there. So each node's
# address has an unreachable route with this metric. Providers use the rest of 100.64.0.0/10 for their DNS servers, mirrors and metadata.
GUARD_METRIC=4278198272
# shellcheck disable=SC2034 # The scripts that include this one read it.
DELETE_GUARDS="ip -4 route flush type unreachable metric $GUARD_METRIC"

# Prints a command that deletes the rules.
delete_rules_command() { printf 'ip rule del %s 2>/dev/null; ' "${IDENTITY_RULES[@]}" "$LOOP_RULE" && echo true; }
