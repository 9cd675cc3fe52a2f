# Answers with how many milliseconds ago a request of this node's probe last failed.
failed=$(awk '$3 == "no" { last = $1 } END { print last ? last : 0 }' "$OWN_DATA/probe/requests")
answer "{\"quietMs\":$(($(date +%s%N) / 1000000 - failed)),\"end\":true}"
