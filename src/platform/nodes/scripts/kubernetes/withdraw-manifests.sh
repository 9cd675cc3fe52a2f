# Deletes the user's manifests that RKE2 has not applied, with their Addons, except those in KEPT, whose lines are FILE=CHECKSUM. No other object
# is deleted (k3s, pkg/deploy/controller.go).
: "${KEPT?}"
source lib/kube.sh

for path in "$RKE2_DATA"/server/manifests/*.{yaml,yml,json}; do
  file=${path##*/}
  # As in retire-manifests.sh, newer files were put there by hand.
  [[ -f $path && $path -ot /etc/rancher/node/password ]] || continue
  [[ $file != @(rke2-cilium-config.yaml|rke2-action-*) ]] || continue
  if compgen -G "$RKE2_DATA/data/*/charts/$file" >/dev/null; then continue; fi
  if grep -qxF -- "$file=$(sha256sum <"$path" | cut -d ' ' -f 1)" <<<"$KEPT"; then continue; fi
  addon=(-n kube-system addons.k3s.cattle.io "${file%%.*}" --ignore-not-found)
  checksum=$(kube get "${addon[@]}" -o 'jsonpath={.spec.checksum}')
  # An applied file goes too, or the next start of RKE2 would apply its old text again.
  rm "$path"
  if [ -z "$checksum" ]; then kube delete "${addon[@]}"; fi
done
answer '{}'
