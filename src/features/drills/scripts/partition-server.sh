# Cuts this server off from its PEERS (addresses) for AWAY seconds. AWS, agents and the load balancer still reach it. Answers with whether it
# accepted a write meanwhile, which it must not.
source lib/detach.sh
source lib/kube.sh
: "${PEERS:?}" "${AWAY:?}" "${CONFIG_MAP:?}"
command -v nft >/dev/null || fail 'there is no nft on this server. Install the nftables package'

table=rke2_action_drill
# The timer starts first, in its own session, so the connection comes back even if this script is killed. A restart ends the cut too.
detach sh -c "sleep $AWAY; nft delete table inet $table"
nft -f - <<RULES
table inet $table {
  chain in { type filter hook input priority -300; ip saddr { ${PEERS// /, } } drop; }
  chain out { type filter hook output priority -300; ip daddr { ${PEERS// /, } } drop; }
}
RULES
# A leader needs up to 10 s to notice that it has lost its followers.
sleep $((AWAY / 2))
accepted=false
if kube --request-timeout=5s -n kube-system patch configmap "$CONFIG_MAP" --type merge -p '{"data":{"alone":"yes"}}'; then
  accepted=true
fi
wait
if nft list table inet "$table"; then fail "the rules are still there: run nft delete table inet $table"; fi
answer "{\"accepted\":$accepted,\"end\":true}"
