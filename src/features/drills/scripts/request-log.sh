# Packs the log of lib/background.py in the directory SOURCE, with the time of its end.
: "${SOURCE:?}" "${PART:?}"
packed=$OWN_DATA/$SOURCE/requests.gz
if ((PART == 0)); then
  printf '\n%s end\n' $(($(date +%s%N) / 1000000)) | cat "$OWN_DATA/$SOURCE/requests" - | gzip >"$packed"
fi
source lib/file-part.sh
