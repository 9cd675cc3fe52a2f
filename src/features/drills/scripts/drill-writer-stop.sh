# Stops the writer of RUN, and deletes everything that it created. The cluster stays reserved for the next drill of the same run for KEEP seconds.
source lib/kube.sh
: "${RUN:?}" "${KEEP:?}" "${CONFIG_MAP:?}"

dir=$OWN_DATA/drill
if [[ -s $dir/run && $(<"$dir/run") == "$RUN" ]]; then
  # The writer has its own process group. Once it has ended by itself, another program may have its PID.
  if [[ -s $dir/pid ]] && (($(date +%s) <= $(<"$dir/until") + 2)); then kill -- "-$(<"$dir/pid")" 2>/dev/null || true; fi
  kube --request-timeout=15s -n kube-system delete configmap "$CONFIG_MAP" --ignore-not-found
  find "$dir" -type f ! -name run ! -name holder -delete
  echo $(($(date +%s) + KEEP)) >"$dir/until"
fi
answer '{"end":true}'
