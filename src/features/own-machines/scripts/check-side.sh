# Reads the state of one machine of the load balancer.
source lib/json.sh
: "${FLOATING:?}"
is_up() {
  if [ "$(systemctl is-active "rke2-action-$1" || true)" = active ]; then
    echo true
  else
    echo false
  fi
}
active=false
if [ "$(ip -o -4 address show to "$FLOATING")" ]; then active=true; fi
servers=$(sed -nE 's/^ *server (.+):6443 .*/\1/p' "$OWN_DATA/balancer/nginx.conf") || true
answer "$(printf '{"nginx":%s,"keepalived":%s,"active":%s,"servers":%s}' \
  "$(is_up nginx)" "$(is_up keepalived)" "$active" "$(json_lines <<<"$servers")")"
