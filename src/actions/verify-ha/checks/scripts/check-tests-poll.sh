# Waits for the end of the tests, for at most WITHIN seconds, and reports their progress. After their end it reports the summary of the log,
# and deletes the run, unless its files are still needed: with KEEP, or after a failure.
source ./check-tests-run.sh
: "${WITHIN:?}" "${KEEP=}" "${PATTERNS:?}"

dir=$(mktemp -d)
trap 'on_exit; rm -rf "$dir"' EXIT
pod=/api/v1/namespaces/$NAMESPACE/pods/$POD

# A missing pod is an empty file.
read_pod() {
  local code
  code=$(api GET "$pod" "$dir/pod")
  case $code in
    200) ;;
    404) : >"$dir/pod" ;;
    *) fail "the pod: HTTP $code $(head -c 200 "$dir/pod")" ;;
  esac
}
# Another container may keep the pod alive, but none ends before the tests.
ENDED='"phase": *"(Succeeded|Failed)"|"terminated": *\{'
ended() { grep -Eq "$ENDED" "$dir/pod"; }

# Watches the pod, to notice its end at once without polling.
await_end() {
  local watch="/api/v1/namespaces/$NAMESPACE/pods?watch=true&fieldSelector=metadata.name%3D$POD"
  exec 4< <(exec "${as_admin[@]}" -N -m "$WITHIN" "$server$watch")
  local watcher=$!
  grep -Eqm 1 "$ENDED" <&4 || true
  kill "$watcher" 2>/dev/null || true
  exec 4<&-
}

read_pod
if ! ended && ((WITHIN)); then
  await_end
  read_pod
fi
# If the log can't be read there is no summary, and a run that has ended counts as failed.
code=$(api GET "$pod/log?container=$POD" "$dir/log")
[[ $code == 200 ]] || : >"$dir/log"
# read_log exists if the tests' log is not made of lines.
if declare -F read_log >/dev/null && read_log "$dir/log" >"$dir/lines"; then mv "$dir/lines" "$dir/log"; fi
cleaned=false
if [[ ! $KEEP ]] && grep -Eq '"phase": *"Succeeded"' "$dir/pod" && delete_run; then cleaned=true; fi

ALSO="$ALSO" CLEANED="$cleaned" DIR="$dir" report_progress
