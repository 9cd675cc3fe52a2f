# shellcheck shell=sh
# Comes before join-machine.sh, which installs and restarts the SSM agent.
set -eu
[ "$(id -u)" = 0 ] || { echo "Run this as root." >&2 && exit 1; }
# shellcheck source=src/platform/nodes/lib/proxy.sh
. ./proxy.sh
configure_proxy snapd </dev/null
# snapd downloads the agent on a machine that lacks it.
if [ ! -e /snap/amazon-ssm-agent ] && systemctl is-active --quiet snapd; then systemctl restart snapd; fi
set -a
# shellcheck source=/dev/null
[ ! -e "$PROXY_FILE" ] || . "$PROXY_FILE"
set +a
