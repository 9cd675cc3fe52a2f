# Downloads, verifies and unpacks one RKE2 version: in user data at boot, and again before a start, which then finds it done or waits for
# it. Can run twice at the same time: it uses a lock, and a file gets its final name only when it is complete.
source lib/delete-programs.sh
source lib/retry.sh
source lib/rke2-prefix.sh

architecture() {
  case "$(uname -m)" in
    x86_64) echo amd64 ;;
    aarch64 | arm64) echo arm64 ;;
    *) fail "RKE2 has no artifacts for $(uname -m)" ;;
  esac
}

fetch() {
  local cause
  cause=$(download "$1" "$2") || fail "cannot download $(shown_url "$1"): $cause"
}

# Without these images the first start would pull about 1.2 GB from a registry.
artifacts_of() { printf '%s\n' "rke2.linux-$1.tar.gz" "rke2-images-core.linux-$1.tar.zst" "rke2-images-cilium.linux-$1.tar.zst"; }

stage_one() {
  local file=$1 expected actual
  expected=$(awk -v file="$file" '$2 == file || $2 == "*" file { print $1 }' sha256sum.txt)
  [ -n "$expected" ] || fail "cannot download $file: the checksum list of $RKE2_VERSION does not name it"
  [ -f "$file" ] || fetch "$ARTIFACTS_URL/$file" "$file"
  actual=$(sha256sum "$file" | cut -d ' ' -f 1)
  if [ "$actual" != "$expected" ]; then
    rm -f "$file"
    fail "sha256 of $file is $actual, and should be $expected"
  fi
}

stage_rke2() {
  local arch file pid pids=()
  : "${RKE2_VERSION:?}" "${ARTIFACTS_URL:?}"
  arch=$(architecture)
  mkdir -p "$OWN_DATA/artifacts/$RKE2_VERSION"
  cd "$OWN_DATA/artifacts/$RKE2_VERSION" || fail "no directory for artifacts"
  exec 9>"$OWN_DATA/stage.lock"
  flock 9
  if [ ! -e complete ]; then
    fetch "$ARTIFACTS_URL/sha256sum-$arch.txt" sha256sum.txt
    for file in $(artifacts_of "$arch"); do
      stage_one "$file" 9>&- &
      pids+=("$!")
    done
    for pid in "${pids[@]}"; do wait "$pid"; done
    touch complete
  fi
  exec 9>&-
}

# The names of the images in an archive or a list. RKE2's archives begin with their manifest. Fails on a machine without zstd.
images_in() {
  if [[ $1 == *.txt ]]; then awk NF "$1" && return; fi
  { zstd -dcf "$1" | tar -xO --occurrence manifest.json || true; } 2>/dev/null |
    tr -d ' \n' | grep -o '"RepoTags":\[[^]]*' | cut -d '[' -f 2 | grep -o '[^",]\+'
}

# Whether RKE2 has noted in .cache.json that it imported a file. It skips such a file at its next start.
is_cached() { grep -qsF "\"$1\"" "$RKE2_DATA/agent/images/.cache.json"; }

# Runs before each start of RKE2. Releases before July 2026 don't pin the images of a skipped file, so the kubelet's garbage collection could delete
# them for good. A list with a new name pins them again (k3s, pkg/agent/containerd/watcher.go). With an empty cache, RKE2 imports everything.
check_image_cache() {
  local file names='' images=$RKE2_DATA/agent/images
  rm -f "$images"/0-rke2-images-*.txt
  # See order-imports.sh.
  find "$images" -name '*.tar.zst.held' | while read -r file; do flock -n "$file" mv "$file" "${file%.held}" || true; done
  # The cache stores whole seconds. Some releases compare them with the exact time, and would import every archive again.
  find "$images" -name '*rke2-images-*.tar.zst' | while read -r file; do touch -d "@$(stat -c %Y "$file")" "$file"; done
  # Only an import gives the images the names of another registry.
  if [ ! -e "$RKE2_DATA/agent/containerd/io.containerd.metadata.v1.bolt/meta.db" ] ||
    grep -qsE 'system-default-registry|airgap-extra-registry' /etc/rancher/rke2/config.yaml{,.d/*}; then : >"$images/.cache.json"; fi
  while read -r file; do
    if is_cached "$file"; then names+=$(images_in "$file")$'\n' || : >"$images/.cache.json"; fi
  done < <(find "$images" -type f)
  if [ -n "$names" ] && [ -s "$images/.cache.json" ]; then printf '%s' "$names" >"$images/0-rke2-images-$(date +%s%N).txt"; fi
}

enable_image_cache() {
  local unit check=$OWN_DATA/check-image-cache.sh
  mkdir -p "$RKE2_DATA/agent/images"
  printf '%s\n' "RKE2_DATA=$RKE2_DATA" "$(declare -f images_in is_cached check_image_cache)" check_image_cache >"$check"
  for unit in "$RKE2_UNITS"/rke2-{server,agent}.service; do
    if [ -e "$unit" ] && ! grep -qF "$check" "$unit"; then sed -i "/^ExecStart=/i ExecStartPre=-/bin/bash $check" "$unit"; fi
  done
  touch "$RKE2_DATA/agent/images/.cache.json"
  systemctl daemon-reload
}

# Puts the downloaded archives where RKE2 imports them. RKE2's cache knows a file by its path, so the path has the version.
# RKE2 imports them sorted by name.
lay_images() {
  lay_archive 1 core
  lay_archive 2 cilium
}

# lay_archive ORDER NAME
lay_archive() {
  local file target
  file=$OWN_DATA/artifacts/$RKE2_VERSION/rke2-images-$2.linux-$(architecture).tar.zst
  target=$RKE2_DATA/agent/images/$1-$RKE2_VERSION-${file##*/}
  if [ ! -e "$target" ] && ! ln "$file" "$target" 2>/dev/null; then
    cp "$file" "$target.part"
    mv "$target.part" "$target"
  fi
}

# Units and programs must be readable by all users, unlike other files of these scripts. The machine's own directories and links stay as they are.
unpack() {
  # Unlike tar, mkdir doesn't replace a file or a dangling link.
  (umask 022 && mkdir -p "$RKE2_PREFIX"/{bin,lib/systemd/system,share} &&
    tar -xzf "$1" -C "$RKE2_PREFIX" --keep-directory-symlink --no-overwrite-dir) || return
  [ -x "$RKE2_PREFIX/bin/rke2" ] || { echo "$RKE2_PREFIX/bin is mounted with noexec" && return 1; }
}

# install_programs ARCHIVE: a first installation goes to /opt/rke2 if /usr/local doesn't work.
install_programs() {
  local is_first=true
  [ ! -e "$RKE2_PREFIX/bin/rke2" ] || is_first=false
  if ! unpack "$1"; then
    "$is_first" || fail "cannot install RKE2 in $RKE2_PREFIX"
    delete_programs || true
    use_opt_prefix
    if ! unpack "$1"; then
      delete_programs || true
      fail "cannot install RKE2 in /usr/local or $RKE2_PREFIX"
    fi
  fi
  if [ "$RKE2_PREFIX" != /usr/local ]; then
    sed -i "s|/usr/local|$RKE2_PREFIX|g" "$RKE2_PREFIX"/{bin/rke2-*.sh,lib/systemd/system/rke2-*.service}
  fi
  if [ "$RKE2_UNITS" = /etc/systemd/system ]; then install -m 644 "$RKE2_PREFIX"/lib/systemd/system/rke2-{server,agent}.service "$RKE2_UNITS"; fi
}

# Unpacks the downloaded files, with the same lock. Does not start RKE2. Sets `fresh`.
install_rke2() {
  local arch staged
  stage_rke2
  arch=$(architecture)
  staged=$OWN_DATA/artifacts/$RKE2_VERSION
  fresh=false
  exec 9>"$OWN_DATA/stage.lock"
  flock 9
  if [ "$(cat "$OWN_DATA/installed" 2>/dev/null)" != "$RKE2_VERSION" ]; then
    install_programs "$staged/rke2.linux-$arch.tar.gz"
    enable_image_cache
    find "$RKE2_DATA/agent/images" -maxdepth 1 -name '*rke2-images-*' ! -name "?-$RKE2_VERSION-*" -delete
    lay_images
    printf '%s' "$RKE2_VERSION" >"$OWN_DATA/installed"
    # shellcheck disable=SC2034 # read by the caller
    fresh=true
  fi
  exec 9>&-
}
