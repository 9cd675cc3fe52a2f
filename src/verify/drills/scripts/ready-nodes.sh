# shellcheck shell=bash
# Answers with how many of NODES Kubernetes counts as Ready.
: "${NODES:?}"
source lib/kube.sh
# shellcheck disable=SC2086 # several names
states=$(kube --request-timeout=10s get nodes $NODES --no-headers)
answer "{\"ready\":$(awk '$2 ~ /^Ready/ { count++ } END { print count + 0 }' <<<"$states"),\"end\":true}"
