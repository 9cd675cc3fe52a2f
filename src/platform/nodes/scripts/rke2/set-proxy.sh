# Gives a machine the proxy and the CA. The SSM agent, which runs this, is not restarted.
source lib/ownership.sh
source lib/proxy.sh
units=(snapd)
# On the user's own machines, automatic updates are the owner's matter.
is_users_machine || units+=(apt-daily apt-daily-upgrade dnf-automatic dnf-automatic-install)
# User data may be doing the same.
is_users_machine || { exec 8>/run/rke2-action-proxy.lock && flock 8; }
configure_proxy "${units[@]}" || fail "cannot set up node-proxy and node-ca"
answer '{}'
