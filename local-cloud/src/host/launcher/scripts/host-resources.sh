#!/usr/bin/env bash
# Provides what machines with containers need from the host: control groups, and enough inotify instances.
# Runs as root outside the cloud's namespaces and outlives the cloud, so that the host is restored however the cloud ends.
# If this script is killed too, the next start or `sweep` restores the host. Records in /run are lost at a reboot, as are the changes.
# Kernel modules and cgroup controllers are never turned off again, because nothing shows who else uses them: an interface holds no
# reference on its driver, and is deleted with it; a group loses its limits when its parent stops delegating their controller.
#   host-resources.sh run NAME DIRECTORY... -- COMMAND...    NAME ends in -PID-STARTTIME of the owner
#   host-resources.sh sweep
set -euo pipefail
record=/run/rke2-local-cloud
holders=$record/holders
originals=$record/originals
# So that every user can see what is left.
umask 022

# Each pod takes at least one inotify instance: two nodes exhaust the default of 128.
inotify=/proc/sys/fs/inotify/max_user_instances
inotify_least=1024

# A holder's name includes the start time of its process, because pids are reused.
is_alive() {
  local pid start stat fields
  IFS=- read -r pid start <<<"${1##*cloud-}"
  stat=$(cat "/proc/$pid/stat" 2>/dev/null) || return 1
  read -ra fields <<<"${stat##*) }"
  [ "${fields[0]}" != Z ] && [ "${fields[19]}" = "$start" ]
}

raise_inotify_limit() {
  [ "$(cat "$inotify")" -lt "$inotify_least" ] || return 0
  printf '%s\t%s\n' "$inotify" "$(cat "$inotify")" >>"$originals"
  echo "$inotify_least" >"$inotify"
}

# The most instances that one user has open. An inherited one counts twice, which errs on the safe side.
inotify_in_use() {
  { find /proc/[0-9]*/fd -lname anon_inode:inotify -printf '%U\n' 2>/dev/null || true; } | sort | uniq -c |
    awk '$1 > most { most = $1 } END { print most + 0 }'
}

# restore_sysctl FILE VALUE
restore_sysctl() {
  # Somebody else has set the limit since, or needs it.
  if [ "$1" = "$inotify" ] && { [ "$(cat "$1")" != "$inotify_least" ] || [ "$(inotify_in_use)" -ge "$2" ]; }; then return; fi
  echo "$2" >"$1"
}

# v1: a new cpuset group has no processors until they are assigned. v2: a group has the controllers that its parent delegates.
make_cgroup() {
  local directory=$1 parent file controller controllers
  parent=$(dirname "$directory")
  mkdir -p "$directory"
  for file in cpuset.cpus cpuset.mems; do
    if [ -e "$parent/$file" ] && [ ! -e "$parent/cgroup.controllers" ]; then cat "$parent/$file" >"$directory/$file"; fi
  done
  [ -e "$parent/cgroup.controllers" ] || return 0
  # Mounted beside v1 the file may be empty.
  read -ra controllers <"$parent/cgroup.controllers" || return 0
  for controller in "${controllers[@]}"; do
    case " $(cat "$parent/cgroup.subtree_control") " in *" $controller "*) continue ;; esac
    echo "+$controller" >"$parent/cgroup.subtree_control" || {
      echo "can't delegate the cgroup controller $controller from $parent: it contains processes. In a container, run it with --cgroupns=host." >&2
      return 1
    }
  done
  for controller in "${controllers[@]}"; do echo "+$controller" >"$directory/cgroup.subtree_control"; done
}

remove_cgroup() {
  local directory=$1 group left
  for ((left = 50; left > 0; left--)); do
    [ -d "$directory" ] || return 0
    while read -r group; do
      # Its processes are left from a cloud that has ended.
      xargs -r kill -9 <"$group/cgroup.procs" 2>/dev/null || true
      rmdir "$group" 2>/dev/null || true
    done < <(find "$directory" -depth -type d)
    sleep 0.1
  done
  echo "can't remove the control group $directory" >&2 || true
}

# Must hold the lock. Restores what no running cloud needs; the cloud passed as argument counts as ended.
sweep() {
  local holder directory file value
  for holder in "$holders"/*; do
    [ -e "$holder" ] || continue
    [ "$1" = "${holder##*/}" ] || ! is_alive "$holder" || continue
    while read -r directory; do remove_cgroup "$directory"; done <"$holder"
    rm -f "$holder" "/var/tmp/${holder##*/}".*
  done
  [ -z "$(ls -A "$holders")" ] || return 0
  while IFS=$'\t' read -r file value; do restore_sysctl "$file" "$value" || true; done < <(tac "$originals" 2>/dev/null)
  rm -rf "$record"
}

locked() {
  # Lock the directory itself: a lock file would be left behind.
  exec 9</run
  flock 9
  mkdir -p "$holders"
  "$@"
  exec 9<&-
}

lend() {
  local name=$1 directory
  shift
  sweep ''
  mkdir -p "$holders"
  printf '%s\n' "$@" >"$holders/$name"
  raise_inotify_limit
  for directory in "$@"; do make_cgroup "$directory"; done
}

run() {
  local directories=() code=0
  name=$1
  shift
  while [ "$1" != -- ]; do
    directories+=("$1")
    shift
  done
  shift
  # Signals must not end this script before the cloud; child processes get the default handlers.
  trap : INT TERM HUP PIPE
  # Also if the set-up fails half-way.
  trap 'locked sweep "$name"' EXIT
  locked lend "$name" "${directories[@]}"
  "$@" || code=$?
  return "$code"
}

case $1 in
  run) run "${@:2}" ;;
  sweep) locked sweep '' ;;
esac
