# Installs the program that takes backups on a server, and starts or stops its schedule.
: "${PROGRAM:?}" "${BACKUP_CONFIG:?}" "${SCHEDULED:?}"
home=$OWN_DATA/backups
unit=rke2-action-backup
mkdir -p "$home"

place() { cat >"$home/$1.$$" && mv "$home/$1.$$" "$home/$1"; }
base64 -d <<<"$PROGRAM" | gunzip | place backup.py
place config.json <<<"$BACKUP_CONFIG"
# The SSM agent's variables: this machine's identity, and how to reach AWS.
env | grep -iE '^(AWS_(SSM_|ENDPOINT_URL|SHARED_CRED|PROFILE)|(https?_proxy|no_proxy|HAS_NODE_PROXY|PATH|HOME|RKE2_DATA)=)' | place environment

if [ "$SCHEDULED" = true ]; then
  cat >"/etc/systemd/system/$unit.service" <<UNIT
[Unit]
Description=Backups of etcd to S3

[Service]
EnvironmentFile=$home/environment
ExecStart=$(command -v python3) -IS $home/backup.py schedule
Restart=always
RestartSec=60

[Install]
WantedBy=multi-user.target
UNIT
  chmod 644 "/etc/systemd/system/$unit.service"
  systemctl daemon-reload
  systemctl enable "$unit"
  systemctl restart "$unit"
elif [ -e "/etc/systemd/system/$unit.service" ]; then
  systemctl disable --now "$unit"
  rm "/etc/systemd/system/$unit.service"
  systemctl daemon-reload
fi
answer '{}'
