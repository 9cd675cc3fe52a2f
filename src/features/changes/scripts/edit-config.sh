# Replaces KEYS in RKE2's config.yaml by CONFIG, without a restart.
source lib/edit-config.sh
: "${KEYS:?}" "${CONFIG?}"

edit_config
answer '{}'
