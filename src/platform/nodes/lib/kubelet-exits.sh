# RKE2 stays up when its kubelet exits, and starts it again every 5 s.
kubelet_exits() { journalctl -u "$1" --no-pager -n 2000 -o cat 2>/dev/null | grep -c 'Kubelet exited' || true; }
