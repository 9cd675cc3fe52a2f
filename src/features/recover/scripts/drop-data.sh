# Deletes the data of a former member of etcd, so that its server can join again. Its snapshots stay.
source ./recovery.sh
: "${COPY:?}"
[ -d "$COPY" ] || fail "there is no copy of the data in $COPY"
if [ -d "$ETCD_DATA" ] && ! has_quorum; then
  stop_member
  # Rename first: RKE2 would mistake a half-deleted directory for a member.
  rm -rf "$ETCD_DATA.dropped"
  mv "$ETCD_DATA" "$ETCD_DATA.dropped"
fi
rm -rf "$ETCD_DATA.dropped"
answer '{}'
