# shellcheck shell=bash
# Reads the state of one machine of the load balancer.
: "${FLOATING:?}"
is_up() { if [ "$(systemctl is-active "rke2-action-$1" || true)" = active ]; then echo true; else echo false; fi; }
active=false
if [ "$(ip -o -4 address show to "$FLOATING")" ]; then active=true; fi
servers=$(sed -nE 's/^ *server (.+):6443 .*/"\1"/p' "$OWN_DATA/balancer/nginx.conf" | paste -sd,) || true
answer "{\"nginx\":$(is_up nginx),\"keepalived\":$(is_up keepalived),\"active\":$active,\"servers\":[$servers]}"
