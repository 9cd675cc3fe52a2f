# The shutdown timer. Its time is absolute, so a reboot does not change it. The time is in a file, which move-expiry.sh changes; without a valid file,
# EXPIRES_AT counts. The time may pass while a machine is off, so after a reboot a run gets GRACE_SECONDS to move it.
write_timer() {
  : >"$OWN_DATA/timer-ran"
  cat >"$OWN_DATA/expire.sh.new" <<EXPIRE
#!/usr/bin/env bash
GRACE_SECONDS=900
earliest=0
if [ -e "$OWN_DATA/timer-ran" ]; then earliest=\$((\$(date +%s) + GRACE_SECONDS)); fi
: >"$OWN_DATA/timer-ran"
while :; do
  until=\$(cat "$OWN_DATA/expires-at" 2>/dev/null) || until=
  if ! [[ \$until =~ ^[0-9]{1,12}\$ ]]; then until=$EXPIRES_AT; fi
  left=\$(((until > earliest ? until : earliest) - \$(date +%s)))
  if [ "\$left" -le 0 ]; then break; fi
  sleep "\$((left < 60 ? left : 60))"
done
exec shutdown -P now
EXPIRE
  mv "$OWN_DATA/expire.sh.new" "$OWN_DATA/expire.sh"
}
