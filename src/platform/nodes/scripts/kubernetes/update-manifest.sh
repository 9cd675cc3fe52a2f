# Gives the cluster the manifest FILE with the base64 TEXT. Its Addon records which text the cluster has, as for the files of the first start.
: "${FILE:?}" "${TEXT:?}" "${WAS_APPLIED:?}"
source lib/kube.sh
path=$RKE2_DATA/server/manifests/$FILE
draft=$(mktemp -p "$RKE2_DATA/server")
trap 'rm -f "$draft"' EXIT
base64 -d <<<"$TEXT" >"$draft"

record() {
  kube apply -f - <<ADDON
apiVersion: k3s.cattle.io/v1
kind: Addon
metadata: {name: "${FILE%%.*}", namespace: kube-system}
spec: {source: "$path", checksum: "$1"}
ADDON
}

if [ "$WAS_APPLIED" = true ]; then
  # RKE2 would delete the objects that the new text leaves out, such as a namespace with its volumes.
  kube apply --validate=false -f - <"$draft" || fail "the API refuses $FILE"
  record "$(sha256sum <"$draft" | cut -d ' ' -f 1)"
else
  # RKE2 retries until the kinds of all objects exist. The wait for that needs the Addon, and RKE2 may take 15 s to find the file.
  record ''
  # Its age tells our files from those that somebody has put there by hand.
  touch -d 2000-01-01 "$draft"
  mv "$draft" "$path"
fi
answer '{}'
