# shellcheck shell=bash
# Downloads a version of RKE2 beside the one that runs, and lets that import the new images: as soon as the first server is upgraded, the new Cilium
# starts on all nodes. Deletes the files of former versions first.
# Needs install.sh.
installed=$(cat "$OWN_DATA/installed" 2>/dev/null || true)
for directory in "$OWN_DATA/artifacts"/*/; do
  case $(basename "$directory") in "$installed" | "$RKE2_VERSION" | '*') ;; *) rm -rf "$directory" ;; esac
done
stage_rke2

imported() { journalctl -u rke2-server -u rke2-agent --no-pager -n 500 -o cat | grep -qF "from $1"; }

if [ "$installed" != "$RKE2_VERSION" ]; then
  mkdir -p "$RKE2_DATA/agent/images"
  for name in core cilium; do
    file=rke2-images-$name.linux-$(architecture).tar.zst
    target=$RKE2_DATA/agent/images/next-$RKE2_VERSION-$file
    if [ -e "$target" ]; then continue; fi
    lay_images "$OWN_DATA/artifacts/$RKE2_VERSION" "next-$RKE2_VERSION" "$file"
    # Without these images the node would pull them.
    while ! imported "$target" && ((SECONDS < 600)); do sleep 1; done
  done
fi
answer "{\"version\":\"$RKE2_VERSION\"}"
