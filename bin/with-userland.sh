#!/usr/bin/env bash
# with-userland.sh DIRECTORY COMMAND...: runs a command with the files of DIRECTORY laid over /usr, such as other coreutils, sudo or Python
# in DIRECTORY/bin. The local cloud's machines get them too. Other processes see no change. Needs root.
set -euo pipefail
if (($# < 2)) || [ ! -d "$1/bin" ]; then
  echo 'usage: with-userland.sh DIRECTORY COMMAND..., where DIRECTORY/bin has the programs' >&2
  exit 2
fi
# shellcheck disable=SC2016 # The inner shell expands them.
exec unshare --mount bash -ec 'mount -t overlay -o "lowerdir=$0:/usr" userland /usr; exec "$@"' "$(realpath "$1")" "${@:2}"
