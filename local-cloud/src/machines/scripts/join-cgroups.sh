#!/bin/sh
# join-cgroups.sh DIRECTORY... -- COMMAND...: executes COMMAND in these control groups.

# COMMAND and its containers inherit this slack, by which the kernel may delay a timer to serve several at once. Idle Go programs wake up
# thousands of times a second, and three servers would spend a third of their processor time on that (proc_pid_timerslack_ns(5)).
echo 4000000 >/proc/self/timerslack_ns

while [ "$1" != -- ]; do
  echo 0 >"$1/cgroup.procs" || exit 1
  shift
done
shift
exec "$@"
