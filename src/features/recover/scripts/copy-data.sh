# Stops RKE2, and copies the data of etcd to COPY, with the token, the keys and the configuration. A snapshot would need a quorum. The directory
# gets its name when it is complete, and is never changed again.
source ./recovery.sh
: "${COPY:?}"
if has_quorum; then fail 'etcd has a quorum again, so RKE2 was not stopped here'; fi
rm -rf "$COPY.part"
if [ ! -d "$COPY" ]; then
  # RKE2 makes another, temporary copy when it starts (k3s, pkg/cluster/bootstrap.go, reconcileEtcd).
  needed=$((2 * $(du -sm "$ETCD_DATA" | cut -f 1)))
  free=$(df -Pk "$RKE2_DATA" | awk 'NR == 2 { print int($4 / 1024) }')
  ((free >= needed)) || fail "no space left on device for a copy of etcd: $needed MiB are needed in $RKE2_DATA, $free are free"
fi
stop_member
if [ ! -d "$COPY" ]; then
  mkdir -p "$COPY.part"
  cp -a "$ETCD_DATA" "$RKE2_DATA"/server/{token,tls,cred} "$CONFIG_FILE" "$COPY.part"
  sync -f "$COPY.part"
  checksums() { (cd "$1" && find member -type f -exec cksum {} + | sort); }
  [ "$(checksums "$ETCD_DATA")" = "$(checksums "$COPY.part/etcd")" ] || fail "$COPY.part differs from $ETCD_DATA"
  mv "$COPY.part" "$COPY"
  sync -f "$COPY"
fi
answer '{}'
