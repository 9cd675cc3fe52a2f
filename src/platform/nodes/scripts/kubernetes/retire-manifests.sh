# Moves the manifests of the cluster's creation out of RKE2's directory, once they are applied. RKE2 applies every file there at each start, whatever
# was changed in the API since, and leaves the objects of a file that is missing (k3s, pkg/deploy/controller.go). GIVEN has names of the user's files.
: "${GIVEN?}"
source lib/kube.sh
manifests=$RKE2_DATA/server/manifests
retired=$RKE2_DATA/server/applied-manifests

# Nothing records which files a cluster was created with. They are older than the node's password, which RKE2 creates at its first start. Newer
# files were put there by hand, and stay.
is_from_creation() {
  if compgen -G "$RKE2_DATA/data/*/charts/$1" >/dev/null; then return 1; fi
  case $1 in rke2-cilium-config.yaml | rke2-action-*) return 0 ;; esac
  grep -qxF -- "$1" <<<"$GIVEN" || [[ $manifests/$1 -ot /etc/rancher/node/password ]]
}

# RKE2 writes a file's checksum into its Addon only when all objects are applied. Any checksum will do for Cilium's file: another server may have
# applied a newer one.
is_applied() {
  local sum=''
  if [ "$1" != rke2-cilium-config.yaml ]; then sum=$(sha256sum <"$manifests/$1" | cut -d ' ' -f 1); fi
  grep -q "^${1%%.*}=${sum:-.}" <<<"$checksums"
}

files=()
for file in "$manifests"/*.{yaml,yml,json}; do
  if [ -f "$file" ] && is_from_creation "${file##*/}"; then files+=("${file##*/}"); fi
done

count=0
if ((${#files[@]})); then
  checksums=$(kube -n kube-system get addons.k3s.cattle.io \
    -o 'jsonpath={range .items[*]}{.metadata.name}={.spec.checksum}{"\n"}{end}')
  for file in "${files[@]}"; do
    is_applied "$file" || continue
    mkdir -p "$retired"
    # A second delivery of this script may have been faster.
    mv -f "$manifests/$file" "$retired/" || [ ! -e "$manifests/$file" ]
    count=$((count + 1))
  done
fi
answer "{\"retired\":$count}"
