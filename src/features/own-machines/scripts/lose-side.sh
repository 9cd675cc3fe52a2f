# Simulates a power loss of this machine of the load balancer for AWAY seconds: keepalived does not announce its end, and nothing answers
# at the floating address.
source lib/detach.sh
: "${FLOATING:?}" "${AWAY:?}"
interface=$(ip -o -4 address show to "$FLOATING" | awk '{ print $2; exit }')
[ "$interface" ] || fail "this machine does not have the address $FLOATING"

# A separate session restarts the services even if this script is killed.
detach sh -c "sleep $AWAY; systemctl start rke2-action-nginx rke2-action-keepalived"

systemctl kill --signal=KILL rke2-action-keepalived rke2-action-nginx
ip address del "$FLOATING/32" dev "$interface" || true
# Otherwise systemd restarts the services after a second.
systemctl stop rke2-action-keepalived rke2-action-nginx
wait
answer '{"back":true}'
