# Answers with the part number $PART of the file $packed, encrypted if there is a PART_KEY.
: "${packed:?}" "${PART:?}"
# In base64, a part of this size fits into the 24,000 characters of an answer.
BYTES=17000
size=$(stat -c %s "$packed")
encrypt() {
  if [ -z "${PART_KEY:-}" ]; then
    cat
    return
  fi
  python3 -ISc '
import hashlib, os, sys
data, nonce = sys.stdin.buffer.read(), os.urandom(16)
stream = hashlib.shake_256(os.environ["PART_KEY"].encode() + nonce).digest(len(data) + 1)
sys.stdout.buffer.write(nonce + bytes(a ^ b for a, b in zip(data, stream)))'
}
part=$(dd if="$packed" bs=$BYTES skip="$PART" count=1 status=none | encrypt | base64 -w 0)
answer "{\"parts\":$(((size + BYTES - 1) / BYTES)),\"part\":\"$part\",\"end\":true}"
