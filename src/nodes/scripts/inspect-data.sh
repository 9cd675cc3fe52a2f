# shellcheck shell=bash
# Answers with what this server has of etcd. Changes nothing.
healthy=false
if has_quorum; then healthy=true; fi
listed=$(ETCD_SECONDS=2 etcd_call cluster/member/list '{}' || echo '{}')
HEALTHY=$healthy LISTED=$listed NAMES=$(cat "$GIVEN_UP" 2>/dev/null || true) inspect_data >&3
