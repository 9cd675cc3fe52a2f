# Installs nginx with its module for TCP, and keepalived, from the system's packages. Remembers which packages are new, so that a teardown
# removes those and no others. Starts nothing: the services of the packages are not used.
source lib/own-packages.sh
# shellcheck source-path=SCRIPTDIR
source ./stream-module.sh
dir=$OWN_DATA/balancer
mkdir -p "$dir"

has_stream() { has_builtin_stream || [ "$(find_stream_module)" ]; }
has_all() { command -v nginx && command -v keepalived && command -v curl && has_stream; }

# Debian starts a service when it is installed, unless this file forbids it.
policy=/usr/sbin/policy-rc.d
forbid_start() {
  [ -e "$policy" ] || install -m 755 <(printf '#!/bin/sh\n# From rke2-action, while it installs packages.\nexit 101\n') "$policy"
}
allow_start() { if grep -qs 'From rke2-action' "$policy"; then rm -f "$policy"; fi; }

# Only what is missing: an nginx from elsewhere may contain the module, and the system's own module doesn't fit it.
install_packages() {
  local module=nginx-mod-stream packages=()
  if command -v apt-get; then
    module=libnginx-mod-stream
    # Otherwise an update that is under way could not restart the owner's services.
    await_package_locks || fail_if_locked
    forbid_start
  fi
  command -v nginx || packages+=(nginx)
  has_stream || packages+=("$module")
  command -v keepalived || packages+=(keepalived)
  command -v curl || packages+=(curl)
  add_packages "$dir" "${packages[@]}"
}

fresh=false
if ! has_all; then
  fresh=true
  units=()
  for unit in nginx keepalived; do
    if ! systemctl cat "$unit" >/dev/null 2>&1; then units+=("$unit"); fi
  done
  trap 'on_exit; allow_start' EXIT
  install_packages || fail "cannot install nginx with its stream module and keepalived. Install them with your package manager, then try again."
  allow_start
  for unit in "${units[@]}"; do systemctl disable --now "$unit" || true; done
  has_all || fail "nginx has no stream module after the installation. Install it with your package manager, then try again."
fi
answer "{\"fresh\":$fresh}"
