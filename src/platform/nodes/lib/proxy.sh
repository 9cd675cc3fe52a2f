# shellcheck shell=sh
# Gives a machine the company's proxy and CA, or takes them away. The script that joins one of the user's own machines runs this with sh.
PROXY_FILE=/var/lib/rke2-action/proxy.env
PROXY_DROP_IN=rke2-action-proxy.conf
SSM_UNITS='amazon-ssm-agent snap.amazon-ssm-agent.amazon-ssm-agent'

# trust_certificates PEM: replaces those that were added before.
trust_certificates() (
  umask 022
  anchors=/usr/local/share/ca-certificates update=update-ca-certificates
  if command -v update-ca-trust >/dev/null; then anchors=/etc/pki/ca-trust/source/anchors update=update-ca-trust; fi
  [ "$(cat "$anchors"/rke2-action-*.crt 2>/dev/null)" != "$1" ] || exit 0
  rm -f "$anchors"/rke2-action-*.crt
  # Debian's program keeps what it has added unless it starts afresh.
  [ ! -e /etc/ssl/certs/rke2-action-1.pem ] && [ ! -L /etc/ssl/certs/rke2-action-1.pem ] || update="$update --fresh"
  mkdir -p "$anchors"
  # OpenSSL finds a certificate in a directory only if it has a file of its own.
  printf '%s\n' "$1" | awk -v anchors="$anchors" '/BEGIN/ { file = anchors "/rke2-action-" ++count ".crt" } file { print >file }'
  $update || { rm -f "$anchors"/rke2-action-*.crt && exit 1; }
)

remove_proxy() {
  rm -f "$PROXY_FILE"
  for drop_in in /etc/systemd/system/*.d/"$PROXY_DROP_IN"; do
    [ -e "$drop_in" ] || continue
    rm "$drop_in"
    rmdir --ignore-fail-on-non-empty "${drop_in%/*}"
  done
}

# Both systemd and the prelude of our scripts read this file. Only root may, because the URL can have a login.
write_proxy_file() (
  umask 077
  # The machine's own networks may have public addresses.
  direct=$DIRECT_HOSTS$(ip -o -4 route show proto kernel scope link | awk '{ printf ",%s", $1 }')
  mkdir -p "${PROXY_FILE%/*}"
  printf "%s='%s'\n" HAS_NODE_PROXY true HTTP_PROXY "$PROXY_URL" HTTPS_PROXY "$PROXY_URL" NO_PROXY "$direct" \
    http_proxy "$PROXY_URL" https_proxy "$PROXY_URL" no_proxy "$direct" >"$PROXY_FILE.new"
  mv "$PROXY_FILE.new" "$PROXY_FILE"
)

# configure_proxy UNIT...: needs PROXY_URL, DIRECT_HOSTS and CERTIFICATES. Our units and the given ones use the proxy from their next start.
configure_proxy() {
  trust_certificates "$CERTIFICATES" || return
  if [ "$PROXY_URL" ]; then
    write_proxy_file || return
    for unit in rke2-server rke2-agent rke2-action-volumes $SSM_UNITS "$@"; do
      (umask 022 && mkdir -p "/etc/systemd/system/$unit.service.d" &&
        printf '%s\n' '[Service]' "EnvironmentFile=-$PROXY_FILE" >"/etc/systemd/system/$unit.service.d/$PROXY_DROP_IN") || return
    done
  else
    remove_proxy
  fi
  systemctl daemon-reload
}

restart_ssm_agent() {
  for unit in $SSM_UNITS; do
    if systemctl is-active --quiet "$unit"; then systemctl restart "$unit"; fi
  done
}
