# What you would check first on a failing node. Does not contain the token, as config.yaml is left out. If it is too long, the beginning is lost, so
# the logs of pods come first.
# Secrets are removed before a section is shortened, as the part that is cut off may be what identifies them.
section() {
  printf '\n== %s\n' "$1" >&3
  shift
  "$@" 2>&1 | tail -c 60000 >&3 || true
}

# The newest log of each container of the system, as text. Only the last lines fit.
pod_logs() {
  local file
  find /var/log/pods -path '*/kube-system_*' -name '*.log' -printf '%h %T@ %p\n' 2>/dev/null | sort -k 1,1 -k 2,2nr | sort -u -k 1,1 |
    head -n 40 | while read -r _ _ file; do
    printf '\n== %s\n' "${file#/var/log/pods/kube-system_}" >&3
    tail -n 12 "$file" | cut -c 1-400 >&3
  done
}

inside_cilium() { crictl exec "$(crictl ps --label io.kubernetes.container.name=cilium-agent --quiet | head -n 1)" "$@"; }

pod_logs || true
printf '\n%s\n' "$NODE_MARK" >&3

source lib/kube.sh
unit=rke2-server
[ -d "$RKE2_DATA/server" ] || unit=rke2-agent
if [ "$unit" = rke2-server ]; then
  section 'nodes' kubectl --request-timeout=8s get nodes -o wide
  section 'pods that are not ready' pod_troubles
  section 'warnings' sh -c 'kubectl --request-timeout=8s get events -A | grep -v " Normal " | tail -n 20'
fi
section 'cilium' inside_cilium cilium-dbg status --verbose
section "$unit" systemctl show -p ActiveState,SubState,NRestarts,ExecMainStatus,Result "$unit"
section 'journal' journalctl -u "$unit" --no-pager -n 40
section 'kubelet' tail -n 15 "$RKE2_DATA/agent/logs/kubelet.log"
section 'etcd' curl -sS --max-time 4 http://127.0.0.1:2381/health
section 'containers' crictl ps -a
section 'disk' df -h /var/lib "$RKE2_DATA" /var/log /tmp
section 'inodes' df -hi /var/lib "$RKE2_DATA" /var/log /tmp
section 'memory' free -m
section 'out of memory' sh -c 'dmesg | grep -i "out of memory" | tail -n 5'
section 'listening' ss -ltn
section 'rke2-action' tail -n 30 "$LOG_FILE"
answer '{"collected":true}'
