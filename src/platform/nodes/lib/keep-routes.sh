# Other programs of a machine that change routes would cut off pods.
keep_routes() {
  stop_cloud_setup
  keep_foreign_routes
}

# On Red Hat's images for clouds this timer adds routes of its own. RKE2 advises to disable it, and does not start beside it before v1.35.
stop_cloud_setup() {
  if [ "$(systemctl is-enabled nm-cloud-setup.timer 2>/dev/null || true)" != enabled ]; then return; fi
  mkdir -p /var/lib/rke2-action
  touch /var/lib/rke2-action/nm-cloud-setup
  systemctl disable --now nm-cloud-setup.timer nm-cloud-setup.service
}

# systemd-networkd deletes foreign routes and rules, including those of Cilium, whenever it configures a link (Ubuntu since 22.04, Debian since
# 12, Amazon Linux 2023). It reads this file at start. Does nothing with another network manager.
keep_foreign_routes() {
  local file=/etc/systemd/networkd.conf.d/90-rke2-action.conf
  if [ -e "$file" ] || [ "$(systemctl is-active systemd-networkd || true)" != active ]; then return; fi
  (umask 022 && mkdir -p "${file%/*}" &&
    printf '[Network]\nManageForeignRoutes=no\nManageForeignRoutingPolicyRules=no\n' >"$file")
  systemctl restart systemd-networkd
}
