# Joins this machine to the user's tailnet. If it is in one already, that stays as it is. The auth key goes from Parameter Store to Tailscale
# through a pipe: never onto a command line or a disk.
# Needs mesh-state.py as `mesh_state`.
source lib/json.sh
source lib/own-packages.sh
source lib/parameter-store.sh
source lib/retry.sh
source ./mesh-unit.sh
: "${KEY_PARAMETER?}" "${LOGIN_SERVER?}" "${AWS_SSM_INSTANCE_ID:?}"
dir=$OWN_DATA/mesh
mkdir -p "$dir"

keyring=/usr/share/keyrings/rke2-action-tailscale.gpg
# The key that signs Tailscale's packages, 2596 A99E AAB3 3821 893C 0A79 458C A832 957F 5868. It is the same for every distribution.
keyring_sha256=3e03dacf222698c60b8e2f990b809ca1b3e104de127767864284e6c228f1fb39
packages=https://pkgs.tailscale.com/stable

fetch() {
  local cause
  cause=$(download "$1" "$2") || { echo "$1: $cause" && return 1; }
}

add_apt_repository() {
  local ID VERSION_CODENAME
  # shellcheck source=/dev/null
  . /etc/os-release
  fetch "$packages/$ID/$VERSION_CODENAME.noarmor.gpg" "$dir/keyring" || return 1
  printf '%s  %s\n' "$keyring_sha256" "$dir/keyring" | sha256sum -c - || return 1
  install -m 644 "$dir/keyring" "$keyring"
  install -m 644 <(printf 'deb [signed-by=%s] %s/%s %s main\n' "$keyring" "$packages" "$ID" "$VERSION_CODENAME") \
    /etc/apt/sources.list.d/rke2-action-tailscale.list
}

# Amazon Linux and Fedora have directories of their own there, all others use that of Red Hat.
add_dnf_repository() {
  local ID VERSION_ID place
  # shellcheck source=/dev/null
  . /etc/os-release
  case "$ID" in
    fedora) place=fedora ;;
    amzn) place=amazon-linux/$VERSION_ID ;;
    *) place=rhel/${VERSION_ID%%.*} ;;
  esac
  fetch "$packages/$place/tailscale.repo" /etc/yum.repos.d/rke2-action-tailscale.repo
}

add_repository() {
  if command -v apt-get >/dev/null; then
    add_apt_repository
  else
    add_dnf_repository
  fi
}

has_tailscale() { command -v tailscale && command -v tailscaled; } >/dev/null
if ! has_tailscale; then
  # Few systems have the package themselves.
  ATTEMPTS=1 add_packages "$dir" tailscale || { add_repository && add_packages "$dir" tailscale; } ||
    fail "cannot install Tailscale. Install it with your package manager, then try again."
fi
if [ "$(systemctl is-active tailscaled || true)" != active ]; then
  if [ ! -e "$dir/packages" ]; then touch "$dir/was-stopped"; fi
  systemctl enable tailscaled
  systemctl start tailscaled
fi

read_state() { read -r state address name tagged server < <(mesh_state); }
for _ in {1..75}; do
  read_state
  case "$state" in - | NoState | Starting) sleep 0.2 ;; *) break ;; esac
done

log_in() {
  local key control=${LOGIN_SERVER:-https://controlplane.tailscale.com}
  [ "$KEY_PARAMETER" ] || fail "this machine is in no tailnet yet, and there is no tailscale-key"
  key=$(parameter_store get "$KEY_PARAMETER") || fail "cannot read the Tailscale key in the parameter $KEY_PARAMETER"
  # Mark first, so that a teardown logs out whatever happens next.
  : >"$dir/joined"
  # Without a timeout, `tailscale up` waits forever. The machine keeps its own DNS.
  if ! tailscale up --reset --auth-key=file:/dev/fd/5 --login-server="$control" --accept-dns=false --timeout=60s 5< <(printf %s "$key"); then
    curl -sS -m 10 -o /dev/null "$control" || fail "the Tailscale control server $control does not answer"
    fail "cannot log in to Tailscale at $control"
  fi
  read_state
  if [ "$tagged" != tagged ]; then
    tailscale logout || true
    fail "the Tailscale key in the parameter $KEY_PARAMETER has no tag"
  fi
}

kept=false
case "$state" in
  Running) if [ ! -e "$dir/joined" ]; then kept=true; fi ;;
  Stopped) fail "Tailscale is stopped on this machine. Start it with: tailscale up. Or log out, so that rke2-action can log in: tailscale logout" ;;
  *) log_in ;;
esac
if [ "$kept" = true ] && [ "$LOGIN_SERVER" ] && [ "$server" != "$LOGIN_SERVER" ]; then
  fail "this machine is logged in to Tailscale at $server, and tailscale-server is $LOGIN_SERVER. Log out first: tailscale logout"
fi
if [ "$state" != Running ] || [ "$address" = - ]; then
  fail "Tailscale is not connected: $state. If the machine is waiting for approval, approve it in the admin console, or use a pre-approved key"
fi

# The address lets a teardown tell our login from a later one by the owner.
if [ -e "$dir/joined" ] && [ ! -s "$dir/joined" ]; then echo "$address" >"$dir/joined"; fi

# A machine that was removed from the tailnet gets another address when it comes back.
before=$(sed -n 's/^node-ip: //p' "$CONFIG_FILE" 2>/dev/null || true)
if [ "$before" ] && [ "$before" != "$address" ]; then
  fail "the tailnet changed the address of this machine to $address, but the cluster knows it as $before"
fi

start_mesh_unit "$address"
if [ "$name" = - ]; then name=; fi
is_tagged=false
if [ "$tagged" = tagged ]; then is_tagged=true; fi
answer "{\"address\":\"$address\",\"dnsName\":$(json_string "$name"),\"kept\":$kept,\"tagged\":$is_tagged}"
