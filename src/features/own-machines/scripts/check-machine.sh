# Describes this machine, so that the run can refuse it before anything is installed.
# Needs check-machine.py as `describe_machine`, and `ssm_url`.
: "${ROLE:?}" "${AWS_SSM_REGION_NAME:?}"
source lib/ownership.sh
source lib/python.sh
require_python
# Written once, so the file's time is that of the first command. If that fails, the description says why.
grep -qsxF "${AWS_SSM_INSTANCE_ID:?}" "$OWN_DATA/ready" || echo "$AWS_SSM_INSTANCE_ID" >"$OWN_DATA/ready" || true
stage=new
if [ "$ROLE" = balancer ]; then
  if [ -d "$OWN_DATA/balancer" ]; then stage=installed; fi
elif has_own_rke2; then
  stage=installed
elif [ -d "$OWN_DATA/artifacts" ] && ! has_other_rke2; then
  stage=prepared
fi
describe_machine "$stage" "$(ssm_url)"
