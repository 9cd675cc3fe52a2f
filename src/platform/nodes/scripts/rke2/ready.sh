# Proves that commands reach this node and that it has Python, and returns its platform.
source lib/json.sh
source lib/python.sh
require_python
# This file's time records the first command. It holds the instance id, as a copy inherits the file from its original.
grep -qsxF "${AWS_SSM_INSTANCE_ID:?}" "$OWN_DATA/ready" || echo "$AWS_SSM_INSTANCE_ID" >"$OWN_DATA/ready"
# shellcheck source=/dev/null
os=$(. /etc/os-release && printf '%s' "${PRETTY_NAME:-Linux}")
answer "{\"arch\":\"$(uname -m)\",\"os\":$(json_string "$os"),\"kernel\":$(json_string "$(uname -r)")}"
