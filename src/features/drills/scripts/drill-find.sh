# Answers with the drill that was started on this server, and with how long its run is sure to need it: see drill-writer.sh.
source lib/json.sh
dir=$OWN_DATA/drill
now=$(date +%s)
run=$(cat "$dir/run" 2>/dev/null || true)
until=$(cat "$dir/until" 2>/dev/null || true)
# JSON from the runner.
holder=$(cat "$dir/holder" 2>/dev/null || true)

# A stopped drill has no writer, and only reserves the cluster for the next drill of its run.
stopped=true
if [[ -s $dir/pid ]]; then
  stopped=false
elif ((now >= until)); then
  # The reservation has expired.
  run=
fi

# An empty file is being written now.
: "${until:=$((now + 1))}" "${holder:=null}"
answer "$(printf '{"run":%s,"holder":%s,"stopped":%s,"until":%s,"now":%s,"end":true}' \
  "$(json_string "$run")" "$holder" "$stopped" "$until" "$now")"
