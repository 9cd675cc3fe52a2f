# Writes files. FILES has their paths, one per line, and TEXT_0, TEXT_1, … their texts in base64. Without a directory, they are manifests that RKE2
# applies.
: "${FILES:?}"
mkdir -p "$RKE2_DATA/server/manifests"
cd "$RKE2_DATA/server/manifests" || fail "no directory for manifests"
count=0
while read -r file; do
  text=TEXT_$count
  mkdir -p "$(dirname "$file")"
  base64 -d <<<"${!text}" >"$file"
  count=$((count + 1))
done <<<"$FILES"
answer "{\"written\":$count}"
