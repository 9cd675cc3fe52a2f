# Joins this machine to the user's tailnet. A login that isn't ours stays as it is, in every state. The auth key goes from Parameter Store to
# Tailscale through a pipe: never onto a command line or a disk.
source lib/json.sh
source lib/own-packages.sh
source lib/parameter-store.sh
source lib/retry.sh
source ./mesh-login.sh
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
  # A teardown turns it off again, unless the owner has it start at each boot.
  if [ ! -e "$dir/packages" ] && [ "$(systemctl is-enabled tailscaled || true)" != enabled ]; then touch "$dir/was-stopped"; fi
  systemctl enable tailscaled
  systemctl start tailscaled
fi

# log_in [FLAG]: without --reset, so that Tailscale refuses to drop settings that the owner has made.
log_in() {
  local key said has_failed=false control=${LOGIN_SERVER:-https://controlplane.tailscale.com}
  key=$(parameter_store get "$KEY_PARAMETER") || fail "cannot read the Tailscale key in the parameter $KEY_PARAMETER"
  # Without a timeout, `tailscale up` waits forever. The machine keeps its own DNS.
  said=$(tailscale up "$@" --auth-key=file:/dev/fd/5 --login-server="$control" --accept-dns=false --timeout=60s 2>&1 5< <(printf %s "$key")) ||
    has_failed=true
  echo "$said"
  read_login
  if [ "$identity" = - ] && [[ $said = *'timeout waiting'* ]]; then
    # tailscaled would go on trying, and nothing would show that a later login is ours.
    systemctl restart tailscaled
    await_login
  fi
  if [ "$identity" != - ]; then echo "$identity" >"$LOGIN_MARK"; fi
  if "$has_failed" && [[ $condition = @(no-login|expired|loading) ]]; then
    if [[ $said = *'requires mentioning all'* ]]; then
      fail "a login with the key would drop settings that were made in Tailscale on this machine. Log it in yourself, with the flags above"
    fi
    curl -sS -m 10 -o /dev/null "$control" || fail "the Tailscale control server $control does not answer"
    fail "cannot log in to Tailscale at $control"
  fi
  if [ "$condition" = connected ] && [ "$tagged" != tagged ]; then
    tailscale logout && rm "$LOGIN_MARK"
    fail "the Tailscale key in the parameter $KEY_PARAMETER has no tag"
  fi
}

await_login
if [ "$condition" = no-login ]; then
  [ "$KEY_PARAMETER" ] || fail "this machine is in no tailnet yet, and there is no tailscale-key"
  rm -f "$LOGIN_MARK"
  log_in
elif [ "$condition" = expired ] && [ "$KEY_PARAMETER" ] && is_our_login; then
  log_in --force-reauth
fi
assert_connected

kept=true
if is_our_login; then
  kept=false
  echo "$identity" >"$LOGIN_MARK"
elif [ "$LOGIN_SERVER" ] && [ "$server" != "$LOGIN_SERVER" ]; then
  fail "this machine is logged in to Tailscale at $server, and tailscale-server is $LOGIN_SERVER. Correct tailscale-server, or move the machine to that tailnet: tailscale login --login-server=$LOGIN_SERVER"
fi
assert_same_address

if [ "$name" = - ]; then name=; fi
is_tagged=false
if [ "$tagged" = tagged ]; then is_tagged=true; fi
answer "{\"address\":\"$address\",\"dnsName\":$(json_string "$name"),\"kept\":$kept,\"tagged\":$is_tagged}"
