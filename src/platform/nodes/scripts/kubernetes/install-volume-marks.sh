# Installs the unit that runs mark-volumes.py when this server starts, and when it shuts down.
: "${PROGRAM:?}" "${CLUSTER:?}" "${TAG:?}"
unit=rke2-action-volumes
program=$OWN_DATA/mark-volumes.py
base64 -d <<<"$PROGRAM" | gunzip >"$program.$$"
mv "$program.$$" "$program"
env | grep -E '^(AWS_(SSM_|ENDPOINT_URL)|(PATH|OWN_DATA|RKE2_DATA)=)' >"$OWN_DATA/mark-volumes.env"

# systemd stops units in the reverse order of their start, so the API and the network still work for ExecStop.
text="[Unit]
Description=Notes the reclaim policies of EBS volumes at shutdown
Wants=network-online.target
After=network-online.target rke2-server.service

[Service]
Type=oneshot
RemainAfterExit=yes
EnvironmentFile=$OWN_DATA/mark-volumes.env
ExecStart=$(command -v python3) -IS $program clear $CLUSTER $TAG
ExecStop=$(command -v python3) -IS $program note $CLUSTER $TAG
TimeoutStopSec=45
Restart=on-failure
RestartSec=60

[Install]
WantedBy=multi-user.target"
if [ "$(cat "/etc/systemd/system/$unit.service" 2>/dev/null)" != "$text" ]; then
  printf '%s\n' "$text" >"/etc/systemd/system/$unit.service"
  chmod 644 "/etc/systemd/system/$unit.service"
  systemctl daemon-reload
fi
systemctl enable "$unit"
systemctl start --no-block "$unit"
answer '{}'
