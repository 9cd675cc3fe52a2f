# Downloads a version of RKE2 beside the one that runs, and lets the running RKE2 import the new images: as soon as the first server is upgraded, the new Cilium
# starts on all nodes. Deletes the files of former versions first.
source lib/install.sh
source lib/is-imported.sh
source lib/ownership.sh
: "${WITH_NGINX:?}"
mark_own_rke2
installed=$(cat "$OWN_DATA/installed" 2>/dev/null || true)
# A node that has this version is resuming the upgrade, and a rollback would need the version before.
if [ "$installed" != "$RKE2_VERSION" ]; then
  for directory in "$OWN_DATA/artifacts"/*/; do
    case $(basename "$directory") in "$installed" | "$RKE2_VERSION" | '*') ;; *) rm -rf "$directory" ;; esac
  done
fi
stage_rke2

lacks=
if [ "$installed" != "$RKE2_VERSION" ]; then
  enable_image_cache
  lay_images
  nginx=rke2-images-ingress-nginx.linux-$(architecture).tar.zst
  if [ "$WITH_NGINX" = true ] && grep -qF "$nginx" sha256sum.txt; then
    # A mirror may lack this archive. Nodes then pull the images.
    if (flock 9 && stage_one "$nginx") 3>&- 9>"$OWN_DATA/stage.lock"; then
      lay_archive 1 ingress-nginx
    else
      lacks=',"lacksNginx":true'
    fi
  fi
  for archive in "$RKE2_DATA/agent/images"/?-"$RKE2_VERSION"-*.tar.zst; do
    # What is not imported by then, or while RKE2 is stopped, is imported at RKE2's next start.
    until is_imported "$archive" || ! ctr_k8s images ls -q >/dev/null || ((SECONDS > 600)); do sleep 1; done
  done
fi
answer "{\"version\":\"$RKE2_VERSION\"$lacks}"
