# shellcheck shell=bash
# Proves that commands reach this node and that it has Python, and returns its platform.
source lib/python.sh
require_python
# The time of this file is that of the first command. It names the machine, as a copy has the file of its original.
grep -qsxF "${AWS_SSM_INSTANCE_ID:?}" "$OWN_DATA/ready" || echo "$AWS_SSM_INSTANCE_ID" >"$OWN_DATA/ready"
# shellcheck source=/dev/null
os=$(. /etc/os-release && printf '%s' "${PRETTY_NAME:-Linux}")
answer "{\"arch\":\"$(uname -m)\",\"os\":\"${os//[\"\\]/}\",\"kernel\":\"$(uname -r)\"}"
