# Continues the requests in the directories SOURCES for KEEP seconds. With 0 they end, and their files are deleted.
: "${SOURCES:?}" "${KEEP:?}"
printf -v now '%(%s)T' -1
for source in $SOURCES; do
  dir=$OWN_DATA/$source
  if ((!KEEP)); then
    rm -rf "$dir"
  elif [[ -s $dir/pid ]] && kill -0 "$(<"$dir/pid")" 2>/dev/null; then
    echo $((now + KEEP)) >"$dir/until"
  fi
done
answer '{"end":true}'
