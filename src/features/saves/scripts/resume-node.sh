# Makes sure that RKE2 starts on a paused machine, or on a copy of one, where user data does it. Answers with the time when the save SAVE had
# removed all its pods; 0 if it never got that far.
: "${SAVE:?}" "${AWS_SSM_INSTANCE_ID:?}"
printf '%s' "$SAVE" >"$OWN_DATA/resumed"
flock /run/rke2-action-pause.lock true
if grep -qs "^$AWS_SSM_INSTANCE_ID " "$OWN_DATA/paused"; then bash "$OWN_DATA/resume.sh"; fi
while [ -e "$OWN_DATA/paused" ]; do
  if [ "$SECONDS" -gt 300 ]; then
    tail -n 10 /var/log/cloud-init-output.log /var/log/rke2-action-install.log || true
    fail "the user data of this machine has not started RKE2"
  fi
  sleep 0.2
done
at=$(sed -n "s|^$SAVE ||p" "$OWN_DATA/paused-at" || true)
answer "{\"pausedAt\":${at:-0}}"
