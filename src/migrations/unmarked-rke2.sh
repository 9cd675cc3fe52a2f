# Up to c687163b, our installations had no mark. They have a note of the version, and RKE2's archive has a number in front of its name.
has_unmarked_rke2() {
  [ -e "$OWN_DATA/installed" ] && compgen -G "$RKE2_DATA/agent/images/1-*rke2-images-core.linux-*.tar.zst" >/dev/null
}
