# Configures this machine as one side of the load balancer. nginx tests the new configuration first, and loads it without closing a
# connection. The services are our own, so an nginx or keepalived that the machine had before keeps its configuration.
source lib/parameter-store.sh
# shellcheck source-path=SCRIPTDIR
source ./stream-module.sh
: "${NGINX_CONFIG:?}" "${KEEPALIVED_CONFIG:?}" "${FLOATING:?}" "${OWN_ADDRESS:?}" "${IDENTITY:?}" "${CHECK_API:?}" "${CHECK_SERVERS:?}"
dir=$OWN_DATA/balancer
units=/etc/systemd/system
mkdir -p "$dir"

# Moves a new file into place. Returns 1 if nothing has changed.
replace() {
  if cmp -s "$1.new" "$1"; then
    rm "$1.new"
    return 1
  fi
  mv "$1.new" "$1"
}

parameter_store get "$IDENTITY" >"$dir/identity.pem.new" || fail "cannot read parameter $IDENTITY: $(<"$dir/identity.pem.new")"
replace "$dir/identity.pem" || true

module=$(find_stream_module)
printf '%s%s\n' "${module:+load_module $module;$'\n'}" "$NGINX_CONFIG" >"$dir/nginx.conf.new"
nginx -t -c "$dir/nginx.conf.new" || fail "nginx rejects its configuration"

interface=$(ip -o -4 address show to "$OWN_ADDRESS" | awk '{ sub(/@.*/, "", $2); print $2; exit }')
[ "$interface" ] || fail "this machine no longer has the address $OWN_ADDRESS"
# The floating address may be in another of the machine's networks, where a new holder must announce it.
links=$(ip -o -4 route show match "$FLOATING" scope link | awk '$1 != "default" && $2 == "dev" { print $3 }')
floating_interface=$(grep -xF -m 1 "$interface" <<<"$links" || tail -n 1 <<<"$links")
# shellcheck disable=SC2016 # keepalived expands them.
printf '$INTERFACE=%s\n$FLOATING_INTERFACE=%s\n%s\n' "$interface" "${floating_interface:-$interface}" "$KEEPALIVED_CONFIG" >"$dir/keepalived.conf.new"

printf '#!/bin/bash\ndir=%q floating=%q\n%s' "$dir" "$FLOATING" "$CHECK_API" >"$dir/check-api.new"
chmod 700 "$dir/check-api.new"
replace "$dir/check-api" || true
printf '%s' "$CHECK_SERVERS" >"$dir/check-servers.new"
chmod 700 "$dir/check-servers.new"
replace "$dir/check-servers" || true

write_unit() {
  cat >"$units/$1.service.new" <<END
[Unit]
Description=$2
Wants=network-online.target
After=network-online.target

[Service]
ExecStart=$3
ExecReload=/bin/kill -HUP \$MAINPID
Restart=always
RestartSec=1
LimitNOFILE=65536

[Install]
WantedBy=multi-user.target
END
  chmod 644 "$units/$1.service.new"
  replace "$units/$1.service" || true
}
# SELinux confines programs that systemd starts to what their packages' own configuration needs: other ports, and no files of ours. It doesn't
# confine `env`, nor what that starts.
env=$(command -v env)
write_unit rke2-action-nginx "Load balancer of an RKE2 cluster" "$env $(command -v nginx) -c $dir/nginx.conf"
# Without --vrrp, keepalived would take the pid file of an owner's keepalived with virtual servers for its own, and exit.
# One that was built without them lacks the option.
only_vrrp=''
if [[ $(keepalived --help 2>&1) = *'--vrrp '* ]]; then only_vrrp=' --vrrp'; fi
write_unit rke2-action-keepalived "Floating address of an RKE2 cluster" \
  "$env $(command -v keepalived)$only_vrrp -n -l -f $dir/keepalived.conf -p /run/rke2-action-keepalived.pid -r /run/rke2-action-vrrp.pid"
systemctl daemon-reload

changed=false
apply() {
  local unit=rke2-action-$1
  if replace "$dir/$1.conf"; then
    changed=true
    if [ "$(systemctl is-active "$unit" || true)" = active ]; then
      systemctl reload "$unit"
      return
    fi
  fi
  systemctl enable "$unit"
  systemctl start "$unit"
}
# check-servers edits the configuration too. A server that comes back starts without its former failures.
{
  flock 4
  apply nginx 4>&-
  if $changed; then rm -f "$dir"/failures/*; fi
} 4>"$dir/lock"
# Half a minute, because nginx starts slowly on a busy machine.
for _ in {1..300}; do
  if (exec 4<>/dev/tcp/127.0.0.1/6443) 2>/dev/null; then break; fi
  sleep 0.1
done
(exec 4<>/dev/tcp/127.0.0.1/6443) 2>/dev/null || {
  journal_tail rke2-action-nginx
  fail "nginx does not listen on 6443"
}
apply keepalived
answer "{\"changed\":$changed}"
