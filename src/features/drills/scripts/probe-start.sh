# Starts to request URL all the time, for KEEP seconds unless request-keep.sh extends that. An earlier probe ends, as its log is deleted.
source lib/json.sh
: "${URL:?}" "${ADDRESS:?}" "${KEEP:?}"
DIR=$OWN_DATA/probe
rm -rf "$DIR"
mkdir -p "$DIR"
echo $(($(date +%s) + KEEP)) >"$DIR/until"
failure=
send_probes >"$DIR/error" 2>&1 || failure=$(tail -n 1 "$DIR/error" | grep .)
answer "{\"failure\":$(json_string "${failure:0:300}"),\"end\":true}"
