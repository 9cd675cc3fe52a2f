# Changes when this machine shuts itself down. Its timer reads the file at least once a minute.
source lib/timer.sh
: "${EXPIRES_AT:?}"
printf '%s\n' "$EXPIRES_AT" >"$OWN_DATA/expires-at.new"
mv "$OWN_DATA/expires-at.new" "$OWN_DATA/expires-at"
write_timer
answer '{"moved":true}'
