# In the user data of a copy, in place of install.sh: its disk has RKE2, with the configuration of the original.
source lib/edit-config.sh
source lib/instance-id.sh
source lib/proxy.sh
: "${KEYS?}" "${CONFIG?}"
CONFIG_FILE=/etc/rancher/rke2/config.yaml
# shellcheck disable=SC2034 # read by boot.sh
is_copy=true
# Before the timer starts: the original may have expired long ago. The SSM agent starts before user data, so a command may have set a new time.
if ! has_answered || [ ! /var/lib/rke2-action/expires-at -nt /var/lib/rke2-action/ready ]; then rm -f /var/lib/rke2-action/expires-at; fi
rm -f /var/lib/rke2-action/kubeconfig.sha256
# A copy's backups would replace those of the original.
rm -rf /etc/systemd/system/rke2-action-backup.service /var/lib/rke2-action/{backups,restore}
# The original's proxy is not in the copy's network.
if [ -e "$PROXY_FILE" ]; then
  remove_proxy
  systemctl daemon-reload
  restart_ssm_agent
fi

# RKE2 would import its archives again, about 1.2 GB from a cold disk, though containerd has their images. For a list it only looks each image up and
# pins it (k3s, pkg/agent/containerd/containerd.go). Unlike RKE2's .cache.json, that works in every release. install.sh deletes the list at an upgrade.
replace_archives() {
  local images=$RKE2_DATA/agent/images
  [ -s "$OWN_DATA/pinned-images" ] || return 0
  mv "$OWN_DATA/pinned-images" "$images/rke2-images-imported.txt"
  rm -f "$images"/*rke2-images-*.tar*
}

# All before RKE2 starts: a server that is restarted in its first seconds hangs for 90 s (k3s, pkg/cluster/bootstrap.go).
install_rke2() {
  local id
  id=$(instance_id)
  (umask 077 && edit_config)
  sed -i -E "s|(provider-id=aws:///[^/]*/)i-[0-9a-f]+|\1$id|" "$CONFIG_FILE"
  replace_archives
  bash "$OWN_DATA/resume.sh"
  # shellcheck disable=SC2034 # read by boot.sh
  fresh=false
}
