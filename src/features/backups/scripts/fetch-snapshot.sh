# Runs fetch-snapshot.py. The URL of the snapshot is a secret, so it is in no argument.
source lib/parameter-store.sh
if [ -n "${URL_PARAMETER:-}" ]; then
  # Parameter Store may not have the new value yet.
  for _ in 1 2 3 4 5; do
    SNAPSHOT_URL=$(parameter_store get "$URL_PARAMETER") && [[ $SNAPSHOT_URL == https://* ]] && break
    sleep 1
  done
  [[ $SNAPSHOT_URL == https://* ]] || fail "the parameter $URL_PARAMETER has no URL"
  export SNAPSHOT_URL
fi
fetch_snapshot >&3
