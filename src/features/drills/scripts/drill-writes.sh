# Summarizes the requests since SINCE (ms since the epoch), and continues them for another KEEP seconds.
: "${SINCE:?}" "${KEEP:?}"

export DIR=$OWN_DATA/drill
export RUNNING=
if [[ -s $DIR/pid ]] && kill -0 "$(<"$DIR/pid")" 2>/dev/null; then
  RUNNING=yes
  echo $(($(date +%s) + KEEP)) >"$DIR/until"
fi
summarize >&3
