#!/bin/bash
# The active health check that nginx lacks without a subscription; keepalived runs it. Asks each server's API whether it is ready, and marks
# those that failed three times in a row as `down` for both ports. While no server is ready, none is marked: nothing would be gained.
# Usage: check-servers DIRECTORY FLOATING-ADDRESS
dir=$1
floating=$2
# shellcheck source-path=SCRIPTDIR
source ./readyz.sh
config=$dir/nginx.conf
failures=$dir/failures
mkdir -p "$failures"

mapfile -t servers < <(list_servers)
for server in "${servers[@]}"; do
  # The file of a server has one byte for each failure in a row.
  if readyz "$server" 3; then
    rm -f "$failures/$server"
  elif [ "$(cat "$failures/$server" 2>/dev/null)" != xxx ]; then
    printf x >>"$failures/$server"
  fi &
done
wait

down=()
is_any_ready=false
for server in "${servers[@]}"; do
  if [ ! -e "$failures/$server" ]; then
    is_any_ready=true
  elif [ "$(<"$failures/$server")" = xxx ]; then
    down+=("$server")
  fi
done
$is_any_ready || down=()
edits=(-e 's/ down;$/;/')
for server in "${down[@]}"; do edits+=(-e "/^ *server ${server//./\\.}:/s/;\$/ down;/"); done

# configure-balancer.sh replaces the file under the same lock.
exec 4>"$dir/lock"
flock 4
sed "${edits[@]}" "$config" >"$config.checked" || exit 0
cmp -s "$config.checked" "$config" && exit 0
mv "$config.checked" "$config"
systemctl reload rke2-action-nginx
# A reload keeps open connections, whose clients would wait for the silent server. Not every kernel can close them.
for server in "${down[@]}"; do ss -K state established dst "$server:6443" >/dev/null 2>&1; done
exit 0
