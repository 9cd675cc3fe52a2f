# Answers with the part number $PART of the file $packed.
: "${packed:?}" "${PART:?}"
# In base64, a part of this size fits into the 24,000 characters of an answer.
BYTES=17000
size=$(stat -c %s "$packed")
part=$(dd if="$packed" bs=$BYTES skip="$PART" count=1 status=none | base64 -w 0)
answer "{\"parts\":$(((size + BYTES - 1) / BYTES)),\"part\":\"$part\",\"end\":true}"
