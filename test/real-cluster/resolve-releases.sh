#!/usr/bin/env bash
# Prints `to=VERSION` for a published release of RKE2, and `from=VERSION` for the newest one of the minor before it.
# Usage: resolve-releases.sh CHANNEL-OR-VERSION
set -euo pipefail
# shellcheck source=src/platform/nodes/lib/retry.sh
source "$(dirname "$0")/../../src/platform/nodes/lib/retry.sh"

# A channel redirects to the page of its release.
resolve() {
  local url=$1 channel=https://update.rke2.io/v1-release/channels/$1
  [[ $1 == *+rke2r* ]] || url=$(retry curl -fsS --max-time 15 -o /dev/null -w '%{redirect_url}' "$channel") ||
    { echo "cannot look up $channel" >&2; exit 1; }
  url=${url//%2B/+}
  [[ ${url##*/} =~ ^v1\.[0-9]+\.[0-9]+\+rke2r[0-9]+$ ]] || { echo "$1 is no release of RKE2: $url" >&2; exit 1; }
  echo "${url##*/}"
}

to=$(resolve "$1")
IFS=. read -r _ minor _ <<<"$to"
from=$(resolve "v1.$((minor - 1))")
printf 'from=%s\nto=%s\n' "$from" "$to"
