# shellcheck shell=bash
# Starts to request URL all the time, for KEEP seconds unless probe-keep.sh extends that. An earlier probe ends, as its log is deleted.
: "${URL:?}" "${ADDRESS?}" "${KEEP:?}"
export DIR=$OWN_DATA/probe
rm -rf "$DIR"
mkdir -p "$DIR"
echo $(($(date +%s) + KEEP)) >"$DIR/until"
# Without our file descriptors, or Run Command would wait for its end.
send_probes >"$DIR/error" 2>&1 3>&- || fail "$(tail -n 1 "$DIR/error")"
answer '{"end":true}'
