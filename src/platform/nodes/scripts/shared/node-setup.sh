# The SSM agent may start before cloud-init has set up the sources of packages, and the timer that ends this machine.
if [[ $AWS_SSM_INSTANCE_ID = i-* ]] && [ ! -d "$OWN_DATA/node-setup" ] && command -v cloud-init; then
  timeout 300 cloud-init status --wait || true
fi
set_up_node
