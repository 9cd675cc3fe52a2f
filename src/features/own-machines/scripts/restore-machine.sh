# Cleans one of the user's own machines: removes what our marks show that our scripts have put there, and nothing else.
# Answers with what is left of that. The registration with Systems Manager ends last, as this answer needs it.
source ./agent-keys.sh
source ./mesh-login.sh
source ./mesh-rules.sh
source ./uninstall-rke2.sh
source lib/json.sh
source lib/ownership.sh
source lib/package-locks.sh
source lib/proxy.sh
left=() notes=() had_rke2=false
# A run whose answer was lost has started this timer, and systemd refuses a second one.
systemctl stop rke2-action-leave.timer 2>/dev/null || true
if [ -e /etc/systemd/system/rke2-action-backup.service ]; then
  systemctl disable --now rke2-action-backup || true
  rm /etc/systemd/system/rke2-action-backup.service
fi
if has_own_rke2; then
  had_rke2=true
  uninstall_rke2
elif has_other_rke2; then
  notes+=("RKE2 and its data stay, because nothing shows that rke2-action installed them")
fi
rm -rf "$OWN_DATA"/{backups,restore}

# remove_packages DIR [PATTERN]: a package stays if it matches, or if something else needs it by now.
remove_packages() {
  local packages
  mapfile -t packages < <(grep -Ev "${2:-^$}" "$1/packages" 2>/dev/null)
  [ "${#packages[@]}" != 0 ] || return 0
  if command -v dpkg >/dev/null; then
    when_unlocked dpkg --purge "${packages[@]}" || true
  else
    when_unlocked remove_rpms "${packages[@]}" || true
  fi
  if [ "$package_lock" ]; then
    left+=("the packages ${packages[*]} ($package_lock)")
  elif [[ $package_errors = *@(No space left on device|Read-only file system)* ]]; then
    notes+=("the packages ${packages[*]} may stay, because a disk is full or read-only")
  fi
}

# rpm removes all or none, and the order that works is unknown.
remove_rpms() {
  local package removed=yes
  if rpm -e "$@"; then return; fi
  while [ "$removed" ]; do
    removed=
    for package; do if rpm -q "$package" && rpm -e "$package"; then removed=yes; fi; done
  done
  return 1
}

# Removes the Tailscale login if it is ours, and Tailscale if we installed it.
mesh=$OWN_DATA/mesh
leave_tailnet() {
  local reason
  read_login
  if is_our_login; then
    timeout 60 tailscale logout || notes+=("its Tailscale control server did not answer, and may list it until its key expires")
    rm "$LOGIN_MARK"
    return
  fi
  if [ "$condition" = no-login ]; then return; fi
  # Without its state, as after an earlier teardown, Tailscale has no login.
  if [ "$condition" = silent ] && [ ! -d /var/lib/tailscale ]; then return; fi
  reason="its login is not the cluster's"
  if [ "$identity" = - ]; then reason="it does not tell whose its login is"; fi
  if [ -e "$mesh/packages" ] || [ -e "$LOGIN_MARK" ]; then notes+=("Tailscale stays, because $reason"); fi
  if [ -e "$LOGIN_MARK" ]; then rm -f "$mesh/was-stopped"; fi
  rm -f "$mesh/packages" "$LOGIN_MARK"
}
if [ -d "$mesh" ]; then
  # An earlier teardown may have deleted the unit's file, and `disable --now` stops no unit without one.
  systemctl stop rke2-action-mesh || true
  systemctl disable rke2-action-mesh || true
  rm -f /etc/systemd/system/rke2-action-mesh.service
  # A unit that has failed doesn't run its ExecStop.
  sh -c "$(delete_rules_command); $DELETE_GUARDS; true"
  leave_tailnet
  if [ -e "$mesh/was-stopped" ]; then systemctl disable --now tailscaled || true; fi
  if [ -e "$mesh/packages" ]; then
    systemctl disable --now tailscaled || true
    remove_packages "$mesh"
    rm -rf /var/lib/tailscale /var/cache/tailscale
    rm -f /usr/share/keyrings/rke2-action-tailscale.gpg /etc/apt/sources.list.d/rke2-action-tailscale.list \
      /etc/yum.repos.d/rke2-action-tailscale.repo
  fi
  systemctl daemon-reload
fi

# The machine may be one side of a load balancer.
balancer=$OWN_DATA/balancer
floating=$(sed -n 's|^ *\([0-9.]*\)/32 dev .*|\1|p' "$balancer/keepalived.conf" 2>/dev/null || true)
# The owner uses a program if its own service runs, or if it has settings from before or after our installation, which a purge would delete.
is_used_by_owner() {
  [ "$(systemctl is-active "$1" || true)" = active ] ||
    [ "$(find "/etc/$1" ! -type d \( ! -cnewer "$OWN_DATA/joined" -o -cnewer "$balancer/packages" \) -print -quit 2>/dev/null)" ]
}
if [ -d "$balancer" ]; then
  # As above, their files may be deleted already.
  systemctl stop rke2-action-keepalived rke2-action-nginx || true
  systemctl disable rke2-action-keepalived rke2-action-nginx || true
  rm -f /etc/systemd/system/rke2-action-{nginx,keepalived}.service
  systemctl daemon-reload
  kept=
  for program in nginx keepalived; do
    if grep -qs "$program" "$balancer/packages" && is_used_by_owner "$program"; then
      kept+=${kept:+|}$program
      notes+=("the packages of $program stay, because it is in use outside of the cluster")
    fi
  done
  remove_packages "$balancer" "$kept"
fi

drop_in=/etc/systemd/networkd.conf.d/90-rke2-action.conf
if [ -e "$drop_in" ]; then
  rm -f "$drop_in"
  rmdir --ignore-fail-on-non-empty "${drop_in%/*}"
  systemctl restart systemd-networkd || true
fi
if [ -e "$OWN_DATA/nm-cloud-setup" ]; then systemctl enable --now nm-cloud-setup.timer || true; fi
# Packed logs, see pack-files.sh, and the sockets of recorders, which end without them.
rm -f /dev/shm/rke2-action-*.{gz,sock} /run/rke2-action-*.gz
# What scripts keep in memory while the disk is full.
rm -rf /run/rke2-action/exec /run/rke2-action.{key,log}
rmdir /run/rke2-action 2>/dev/null || true
# Written for `profile: cis`. The kernel keeps the settings until the next boot.
rm -f /etc/sysctl.d/90-rke2-action-cis.conf
if grep -q '^etcd:.*:etcd of RKE2:' /etc/passwd; then userdel etcd || true; fi

for unit in rke2-action-{nginx,keepalived,mesh,backup}.service; do
  if [ -e "/etc/systemd/system/$unit" ]; then left+=("/etc/systemd/system/$unit"); fi
  if [ "$(systemctl is-active "$unit" || true)" = active ]; then left+=("the running service $unit"); fi
done
if { "$had_rke2" || [ -e "$OWN_DATA/uninstalled" ]; } && ! has_other_rke2; then
  for link in cilium_host cilium_vxlan cilium_wg0; do
    if [ -e "/sys/class/net/$link" ]; then left+=("network interface $link"); fi
  done
  if [ -e /sys/fs/bpf/cilium ]; then left+=("Cilium eBPF programs"); fi
  if (exec 4<>/dev/tcp/127.0.0.1/10250) 2>/dev/null; then left+=("a process on the kubelet's port 10250"); fi
fi
if [ -e "$mesh/packages" ] && [ -e /sys/class/net/tailscale0 ]; then left+=("network interface tailscale0"); fi
for port in 6443 9345; do
  if [ -d "$balancer" ] && (exec 4<>"/dev/tcp/127.0.0.1/$port") 2>/dev/null; then left+=("a process on port $port"); fi
done
if [ "$floating" ] && [ "$(ip -o -4 address show to "$floating")" ]; then left+=("the floating address $floating"); fi

if [ "${#left[@]}" = 0 ]; then
  # Until now a later run may have needed them. The running agent keeps what it has read.
  remove_proxy
  trust_certificates '' || notes+=("its trusted certificates could not be updated, and may still have those of node-ca")
  systemctl daemon-reload || true
  find_keys
  # Detached, with time for this answer to arrive.
  # shellcheck disable=SC2016 # The unit's own bash expands it.
  systemd-run --collect --unit=rke2-action-leave --on-active=30 bash -c "$(declare -f has_keys forget_keys; declare -p heading keys)"'
    agent=/snap/amazon-ssm-agent/current/amazon-ssm-agent unit=snap.amazon-ssm-agent.amazon-ssm-agent
    if [ ! -x "$agent" ]; then agent=amazon-ssm-agent unit=amazon-ssm-agent; fi
    systemctl stop "$unit"
    "$agent" -register -clear
    rm -rf /var/lib/rke2-action /var/log/rke2-action.log
    forget_keys
    if ! grep -q "[^[:space:]]" "$keys"; then rm -f "$keys"; fi
    rmdir --ignore-fail-on-non-empty /root/.aws || true'
fi
# Before 4.4, bash takes an empty array for an unset one.
set +u
left_json=$(printf '%s\n' "${left[@]}" | json_lines)
notes_json=$(printf '%s\n' "${notes[@]}" | json_lines)
answer "{\"left\":$left_json,\"notes\":$notes_json}"
