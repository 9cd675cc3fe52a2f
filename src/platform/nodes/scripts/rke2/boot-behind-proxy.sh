# In user data, in place of install.sh: lets the SSM agent reach AWS through the proxy. A command starts the download of RKE2 later.
source lib/instance-id.sh
source lib/proxy.sh

install_rke2() {
  # shellcheck disable=SC2034 # read by boot.sh
  fresh=false
  exec 8>/run/rke2-action-proxy.lock
  flock 8
  # An agent that has answered has another way to AWS, and set-proxy.sh does the rest.
  # shellcheck disable=SC2119 # It also adds the other units.
  has_answered || configure_proxy
  exec 8>&-
  has_answered || restart_ssm_agent
}
