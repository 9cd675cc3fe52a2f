# Packs what node-logs.sh writes. Run Command keeps 24,000 characters of an answer. Compressed
# logs have a tenth of their size. If they are still too long, the oldest lines are dropped.
collect() {
# shellcheck source=src/platform/nodes/scripts/shared/node-logs.sh
source ./node-logs.sh
}
# The file is in memory, as the disk may be full.
if has_room /dev/shm 1000000; then logs=$(mktemp -p /dev/shm); else logs=$(mktemp -p /run); fi
collect 3>"$logs" || true
if ! redact_sections "$logs"; then
  rm -f "$logs"
  fail 'The secrets in the logs could not be removed, so they stay on this machine.'
fi
for bytes in 400000 200000 100000 50000 25000 12000; do
  packed=$(tail -c "$bytes" "$logs" | gzip -9 | base64 -w 0)
  [ "${#packed}" -gt 20000 ] || break
done
rm -f "$logs"
answer "{\"packed\":\"$packed\"}"
