#!/usr/bin/env bash
# pid 1 of the local cloud's namespaces. Standard input is a pipe from the launcher: when the launcher ends, for whatever
# reason, the pipe closes and this process exits. The kernel then removes every process, mount and interface of the cloud.
state=$1
shift
mount -t tmpfs -o mode=0755 store "$state/store" || exit 1
# Temporary files are deleted together with the store.
export TMPDIR=$state/store
exec 3<&0
cat <&3 >/dev/null &
"$@" </dev/null 3<&- 7<&- &
wait -n
code=$?
umount --lazy "$state/store"
rm -rf "$state"
exit "$code"
