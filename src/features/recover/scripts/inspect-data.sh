# Answers with what this server has of etcd. Changes nothing.
source ./recovery.sh
healthy=false
if has_quorum; then healthy=true; fi
listed=$(ask_etcd members)
HEALTHY=$healthy LISTED=$listed NAMES=$(cat "$GIVEN_UP" 2>/dev/null || true) inspect_data >&3
