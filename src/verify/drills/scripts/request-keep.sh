# shellcheck shell=bash
# Continues the requests in the directory SOURCE for KEEP seconds. With 0 they end, and their files are deleted.
: "${SOURCE:?}" "${KEEP:?}"
dir=$OWN_DATA/$SOURCE
if ((KEEP)); then
  echo $(($(date +%s) + KEEP)) >"$dir/until"
else
  rm -rf "$dir"
fi
answer '{"end":true}'
