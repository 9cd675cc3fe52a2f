#!/bin/sh
# Runs user data like cloud-init: a script runs once per instance, as root, and its output is saved.
instance=/var/lib/cloud/instance
finish() { : >"$instance/boot-finished"; }
if [ ! -s "$instance/user-data.txt" ] || [ -e "$instance/sem/config_scripts_user" ]; then
  finish
  exit 0
fi
mkdir -p "$instance/sem" "$instance/scripts"
: >"$instance/sem/config_scripts_user"
if [ "$(head -c 2 "$instance/user-data.txt")" != '#!' ]; then
  echo 'WARNING: Unhandled non-multipart (text/x-not-multipart) userdata'
  finish
  exit 0
fi
: >>/var/log/cloud-init-output.log
install -m 0700 "$instance/user-data.txt" "$instance/scripts/part-001"
{
  "$instance/scripts/part-001" </dev/null 2>&1
  echo $? >"$instance/sem/part-001.status"
} | while IFS= read -r line || [ -n "$line" ]; do
  # Not tee: that of uutils 0.8.0 ends after its first short read, which would kill the script.
  printf '%s\n' "$line" >>/var/log/cloud-init-output.log
  printf '%s\n' "$line"
done
status=$(cat "$instance/sem/part-001.status")
[ "$status" = 0 ] || echo "Failed to run $instance/scripts/part-001 [$status]"
finish
exit "$status"
