# Functions that ask containerd about its images.
source lib/install.sh

ctr_k8s() { ctr --address /run/k3s/containerd/containerd.sock --namespace k8s.io "$@"; }

short_names() { sed -E 's,^(index\.)?docker\.io/,,; s,^library/,,'; }

# Whether containerd has every image of an archive, and RKE2 is done with the archive. RKE2 v1.33.0 leaves its cache empty. On a machine that can't
# read the archive, the cache alone decides.
is_imported() {
  local wanted present
  if [ -s "$RKE2_DATA/agent/images/.cache.json" ] && ! is_cached "$1"; then return 1; fi
  present=$(ctr_k8s images ls -q 2>/dev/null | short_names) || return 1
  if wanted=$(images_in "$1" | short_names); then
    ! grep -qvxFf <(printf '%s\n' "$present") <<<"$wanted"
  else
    is_cached "$1"
  fi
}
