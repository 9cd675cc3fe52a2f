# Finds problems of an image that would make RKE2 or Cilium fail minutes later. WIREGUARD: whether Cilium should encrypt.
source lib/other-data.sh

check_image() {
  if has_other_data; then
    fail "$RKE2_DATA holds the data of another node: the image was made from a former node"
  fi
  if [ "${WIREGUARD:-}" = true ] && command -v modprobe && ! modprobe --dry-run --quiet wireguard; then
    fail "the kernel $(uname -r) has no WireGuard"
  fi
}
