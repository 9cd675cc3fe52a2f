# Reads a part of a file of a test run. The first part fetches the file to this machine, and packs it.
source ./check-tests-run.sh
: "${FILE:?}" "${LOG=}" "${PART:?}"
source lib/kube.sh
packed=$OWN_DATA/$NAMESPACE-$FILE.gz

if ((PART == 0)); then
  read_file=(exec "$POD" -c results -- cat "/tmp/results/$FILE")
  [[ ! $LOG ]] || read_file=(logs "$POD" -c "$POD")
  kube --request-timeout=0 -n "$NAMESPACE" "${read_file[@]}" | gzip -9 >"$packed"
fi
source lib/file-part.sh
