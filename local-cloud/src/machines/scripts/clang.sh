#!/bin/sh
# Runs in the container of Cilium's agent, ahead of its clang on the PATH, and compiles the same source only once.
# When an agent has set up its datapath, it sees the new addresses and compiles all programs again (cilium, pkg/datapath/orchestrator).
# Nodes can't share the objects, because each has its own addresses compiled in.
PATH=${PATH#"${0%/*}":}
# Another PATH could lead back to this script.
[ "$(command -v clang)" != "$0" ] || PATH=/usr/local/bin:/usr/bin:/bin

case " $* " in
  *' -g '*' -o - ') ;;
  *) exec clang "$@" ;;
esac

# The directories of headers differ between two compilations, but what they contribute is in the preprocessed source.
describe() {
  for word; do
    case $word in
      -I*) ;;
      *) printf '%s\n' "$word" ;;
    esac
  done
  clang "$@" -E -P
}

cache=${TMPDIR:-/tmp}/compiled
part=$cache/$$
if ! { mkdir -p "$cache" && describe "$@" >"$part" && sum=$(sha256sum <"$part"); } 2>/dev/null; then
  rm -f "$part" 2>/dev/null
  exec clang "$@"
fi
object=$cache/${sum%% *}.o
# The agent kills this script when a pod stops waiting for its network. The subshell goes on, so that the next attempt needn't begin again.
[ -e "$object" ] || (clang "$@" >"$part" && mv "$part" "$object")
status=$?
rm -f "$part"
[ "$status" = 0 ] || exit "$status"
exec cat "$object"
