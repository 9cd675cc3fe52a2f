# Ends the schedule of backups on a server, and deletes its settings. The last backups stay on its disk.
unit=rke2-action-backup
if [ -e "/etc/systemd/system/$unit.service" ]; then
  systemctl disable --now "$unit"
  rm "/etc/systemd/system/$unit.service"
  systemctl daemon-reload
fi
rm -f "$OWN_DATA"/backups/{config,status}.json
answer '{}'
