#!/usr/bin/env bash
# Downloads a published release of RKE2, and the newest one of the minor before it, as the local cloud reads them. The local cloud verifies
# the checksums. Prints `from=VERSION` and `to=VERSION`. Usage: download-releases.sh CHANNEL-OR-VERSION DIRECTORY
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
for version in "$from" "$to"; do
  mkdir -p "$2/$version"
  for file in rke2.linux-amd64.tar.gz rke2-images-{core,cilium}.linux-amd64.tar.zst sha256sum-amd64.txt; do
    url=https://github.com/rancher/rke2/releases/download/${version/+/%2B}/$file
    cause=$(download "$url" "$2/$version/$file") || { echo "cannot download $url: $cause" >&2; exit 1; }
  done
done
printf 'from=%s\nto=%s\n' "$from" "$to"
