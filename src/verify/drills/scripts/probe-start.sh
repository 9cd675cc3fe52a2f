# shellcheck shell=bash
# Starts to request URL all the time, for KEEP seconds unless request-keep.sh extends that. An earlier probe ends, as its log is deleted.
: "${URL:?}" "${ADDRESS:?}" "${KEEP:?}"
DIR=$OWN_DATA/probe
rm -rf "$DIR"
mkdir -p "$DIR"
echo $(($(date +%s) + KEEP)) >"$DIR/until"
send_probes >"$DIR/error" 2>&1 || fail "$(tail -n 1 "$DIR/error")"
answer '{"end":true}'
