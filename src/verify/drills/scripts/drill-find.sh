# shellcheck shell=bash
# Answers with the drill that was started on this server, and with how long its run is sure to need it: see drill-writer.sh.
dir=$OWN_DATA/drill
now=$(date +%s)
run=$(cat "$dir/run" 2>/dev/null || true)
until=$(cat "$dir/until" 2>/dev/null || true)
# Versions before 1.0 don't say who it is.
holder=$(cat "$dir/holder" 2>/dev/null || echo null)
# One that was stopped has no writer any more, and only keeps the cluster for the next drill of its run.
stopped=true
if [[ -s $dir/pid ]]; then stopped=false; elif ((now >= until)); then run=; fi
# It is being written at this moment.
: "${until:=$((now + 1))}"
answer "{\"run\":\"$run\",\"holder\":$holder,\"stopped\":$stopped,\"until\":$until,\"now\":$now,\"end\":true}"
