# Last command on a machine whose disk becomes an image: removes what identifies the machine. What services write until they are stopped is
# removed at shutdown, by a unit in /run, which is not on the disk.
source lib/proxy.sh
# import-images.sh leaves only the images of containerd.
agent=$(find "$RKE2_DATA/agent" -mindepth 1 -maxdepth 1 ! -name images || true)
if [ -e "$RKE2_DATA/agent/images/rke2-images-imported.txt" ]; then agent=${agent#"$RKE2_DATA/agent/containerd"}; fi
if [ -e /etc/rancher/rke2 ] || [ -e /etc/rancher/node ] || [ -e "$RKE2_DATA/server" ] || [ "$agent" ]; then
  fail "RKE2 was configured or started on this machine, so its disk holds secrets of a cluster"
fi

# The timer goes on until this machine stops. Its unit on the disk would shut down every new machine.
systemctl disable rke2-action-expiry.service || true
rm -f /etc/systemd/system/rke2-action-expiry.service "$OWN_DATA/expire.sh" "$OWN_DATA/expires-at"
# RKE2 is unpacked, and its images are in its own folder.
find "$OWN_DATA/artifacts" -type f ! -name complete -delete
# A machine from this image would update the snap of the SSM agent at its first boot, while the cluster is being created.
if command -v snap >/dev/null; then snap refresh --hold >/dev/null || true; fi
# Clusters in other networks use the image too.
remove_proxy
trust_certificates ''
rm -f /etc/ssh/ssh_host_* /root/.ssh/authorized_keys /home/*/.ssh/authorized_keys

cat >/run/rke2-action-forget.sh <<SCRIPT
# An empty file gets a new id at the next boot.
: >/etc/machine-id
rm -rf /var/lib/amazon/ssm/* /var/lib/dhcp/* /var/lib/dhclient/* /var/lib/systemd/random-seed
# cloud-init treats a machine without these files as new, creates its SSH keys and runs its user data.
find /var/lib/cloud -mindepth 1 -maxdepth 1 ! -name seed -exec rm -rf {} +
rm -rf "$OWN_DATA/ready" "$OWN_DATA/stage.lock" "$OWN_DATA/kubectl"
find /var/log -type f -delete
rm -rf /var/log/journal/*
SCRIPT
mkdir -p /run/systemd/system
# Units are stopped in the reverse order of their start.
cat >/run/systemd/system/rke2-action-forget.service <<UNIT
[Unit]
Description=Removes what identifies this machine when it stops
Before=amazon-ssm-agent.service snap.amazon-ssm-agent.amazon-ssm-agent.service rsyslog.service

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/bin/true
ExecStop=/bin/bash /run/rke2-action-forget.sh
UNIT
chmod 644 /run/systemd/system/rke2-action-forget.service
systemctl daemon-reload
systemctl start rke2-action-forget.service
answer '{"forgotten":true}'
