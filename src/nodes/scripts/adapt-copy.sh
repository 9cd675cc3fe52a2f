# shellcheck shell=bash
# In the user data of a copy, in place of install.sh: its disk has RKE2, with the configuration of the original.
: "${KEYS?}" "${CONFIG?}"
CONFIG_FILE=/etc/rancher/rke2/config.yaml
# Before the timer starts: the original may have expired long ago.
rm -f /var/lib/rke2-action/{expires-at,ready,kubeconfig.sha256}
# Its backups would replace those of the original.
rm -rf /etc/systemd/system/rke2-action-backup.service /var/lib/rke2-action/{backups,restore}

# All before RKE2 starts: a server that is restarted in its first seconds hangs for 90 s (k3s, pkg/cluster/bootstrap.go).
install_rke2() {
  local id
  id=$(instance_id)
  (umask 077 && edit_config)
  sed -i -E "s|(provider-id=aws:///[^/]*/)i-[0-9a-f]+|\1$id|" "$CONFIG_FILE"
  bash "$OWN_DATA/resume.sh"
  # shellcheck disable=SC2034 # read by boot.sh
  fresh=false
}
