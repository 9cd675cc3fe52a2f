#!/bin/sh
# The subset of ctr that the local cloud supports, with these two options first: ctr --address SOCKET --namespace k8s.io COMMAND…
set -eu
if [ "$1 $3 $4" != '--address --namespace k8s.io' ]; then
  echo "ctr: the local cloud needs --address and --namespace k8s.io" >&2
  exit 1
fi
socket=$2
shift 4
if [ "$1 $2" = 'images import' ]; then
  exec curl -sS --fail-with-body --unix-socket "$socket" --upload-file - http://localhost/import
fi
printf '%s\0' "$@" | curl -sS --fail-with-body --unix-socket "$socket" --data-binary @- http://localhost/ctr
echo
