# Creates a test run and waits for it, or deletes the leftovers of an earlier one. If IMAGE is set, an
# earlier run with that image continues. After LONGEST seconds this server deletes the run, if nobody else has.
source ./check-tests-run.sh
source lib/detach.sh
source lib/json.sh
: "${MANIFEST:?}" "${IMAGE=}" "${LONGEST:?}" "${LABEL=}" "${REFUSAL:?}"

create() { kube create --validate=false -f - <<<"$MANIFEST" 2>&1; }

# kubectl would create the pod although a namespace is refused, and a pod in a namespace that is being deleted looks alive for a moment.
is_being_deleted() {
  local path
  for path in "/api/v1/namespaces/$NAMESPACE" $ALSO; do
    if [[ $path == /api/v1/namespaces/* && $(api GET "$path" /dev/stdout) == *'"deletionTimestamp"'* ]]; then return 0; fi
  done
  return 1
}

# answer_early PHASE [REFUSAL as JSON]
answer_early() {
  answer '{"phase":"'"$1"'","refusals":['"${2-}"'],"reason":"","node":"","lines":[],"done":0,"total":0,"failed":0,"continued":false,"cleaned":false,"end":true}'
  exit 0
}

continues() {
  local earlier
  [[ $IMAGE ]] && earlier=$(kube -n "$NAMESPACE" get pod "$POD" \
    -o jsonpath='{.spec.containers[0].image} {.status.phase}{.metadata.deletionTimestamp}') &&
    [[ $earlier == "$IMAGE Running" || $earlier == "$IMAGE Pending" ]]
}

# The timer has its own session, to outlive this script. It ends soon after the run or an uninstallation of RKE2, and leaves a later run alone.
delete_later() {
  # shellcheck disable=SC2016
  detach bash -c "$(declare -p as_admin server); $(declare -f api kube interrupt_tests delete_run)"'
    uid() { kube -n "$NAMESPACE" get pod "$POD" --ignore-not-found -o "jsonpath={.metadata.uid}"; }
    pause() { sleep 60; [[ -e $KUBECONFIG ]] || exit; }
    created=$(uid)
    while ((SECONDS < LONGEST)); do
      pause
      if now=$(uid) && [[ $now != "$created" ]]; then exit; fi
    done
    [[ ! $INTERRUPT ]] || interrupt_tests
    until delete_run; do pause; done'
}

export CONTINUED=false
if is_being_deleted; then
  answer_early Leftover
elif continues; then
  CONTINUED=true
elif ! output=$(create); then
  if [[ $output != *AlreadyExists* ]] && refusal=$(grep -Eom 1 "$REFUSAL" <<<"$output"); then
    answer_early Refused "$(json_string "${refusal:0:300}")"
  fi
  # Any other error does not mean that there is an earlier run.
  [[ $output == *AlreadyExists* ]] || fail "$output"
  [[ ! $INTERRUPT ]] || interrupt_tests
  delete_run || true
  answer_early Leftover
else
  delete_later
fi
if [[ $LABEL ]]; then allow_tests || true; fi
source ./check-tests-poll.sh
