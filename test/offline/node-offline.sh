#!/bin/sh
# Runs Node in a network namespace with only loopback, for a jest worker and its child processes.
# There is no server to trust in it, and each process would take a tenth of a second to parse this machine's authorities.
unset NODE_EXTRA_CA_CERTS AWS_CA_BUNDLE
exec unshare --net sh -c 'ip link set lo up && exec "$OFFLINE_NODE" "$@"' node "$@"
