# shellcheck shell=sh
# Runs on a machine of the site: starts the control server of a tailnet, and prints its URL and a key for machines. Prints nothing on a machine
# with the plain tunnel, which needs neither.
set -eu
command -v headscale >/dev/null || exit 0
address=$(ip -o -4 address show dev eth0 | sed -n 's|.* inet \([0-9.]*\)/.*|\1|p')
url=http://$address:8080
mkdir -p /etc/headscale /var/lib/headscale /run/headscale
cat >/etc/headscale/config.yaml <<CONFIG
server_url: $url
listen_addr: 0.0.0.0:8080
metrics_listen_addr: 127.0.0.1:9090
grpc_listen_addr: 127.0.0.1:50443
noise: { private_key_path: /var/lib/headscale/noise_private.key }
prefixes: { v4: 100.64.0.0/10, allocation: sequential }
database: { type: sqlite, sqlite: { path: /var/lib/headscale/db.sqlite } }
unix_socket: /run/headscale/headscale.sock
unix_socket_permission: "0770"
disable_check_updates: true
dns: { magic_dns: false, override_local_dns: false, base_domain: tailnet.example }
log: { level: info }
policy: { mode: file, path: "" }
# The machines must not connect to anything outside the site.
derp:
  server:
    enabled: true
    region_id: 999
    region_code: site
    region_name: Site
    stun_listen_addr: 0.0.0.0:3478
    private_key_path: /var/lib/headscale/derp_server_private.key
    automatically_add_embedded_derp_region: true
    ipv4: $address
  urls: []
  paths: []
  auto_update_enabled: false
CONFIG
systemd-run --unit=headscale headscale serve >/dev/null 2>&1
for _ in $(seq 100); do
  if headscale users create site >/dev/null 2>&1; then break; fi
  sleep 0.2
done
key=$(headscale preauthkeys create --user 1 --reusable --ephemeral --expiration 24h --tags tag:rke2 --output json |
  sed -n 's/.*"key": *"\([^"]*\)".*/\1/p')
[ -n "$key" ] || { journalctl -u headscale -n 20 --no-pager; exit 1; }
printf '%s %s\n' "$url" "$key"
