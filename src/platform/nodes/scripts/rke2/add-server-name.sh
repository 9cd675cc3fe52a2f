# Adds NAME to the certificates of this server. RKE2 renews them when it starts, and then replaces etcd and the API server, which both serve
# the name (k3s, pkg/daemons/control/deps/deps.go; rke2, pkg/podtemplate/podtemplate.go). Other containers keep running.
: "${NAME:?}"
source lib/unit.sh

add_to_config() {
  if grep -qx 'tls-san+:' "$CONFIG_FILE"; then
    sed -i "/^tls-san+:\$/a\\  - $NAME" "$CONFIG_FILE"
  else
    printf 'tls-san+:\n  - %s\n' "$NAME" >>"$CONFIG_FILE"
  fi
}

is_in_certificate() {
  # Without openssl only the configuration can tell.
  if ! command -v openssl >/dev/null; then
    [ "$was_configured" = true ]
    return
  fi
  [[ $(openssl x509 -noout -text -in "$RKE2_DATA/server/tls/serving-kube-apiserver.crt") == *"DNS:$NAME"* ]]
}

was_configured=true
if [ -e "$CONFIG_FILE" ] && ! grep -qF -- "$NAME" "$CONFIG_FILE"; then
  add_to_config
  was_configured=false
fi
if [[ $(unit_state rke2-server) = activ* ]]; then
  # The certificate decides, because an earlier run may have been cancelled between the configuration and the restart.
  await_start rke2-server
  # The former API server ends now. Otherwise it would pass for the new one, and go down while the next server restarts.
  is_in_certificate || restart_rke2 rke2-server leave
  answer '{"isStarted":true}'
else
  answer '{"isStarted":false}'
fi
