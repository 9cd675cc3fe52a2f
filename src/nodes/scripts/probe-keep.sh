# shellcheck shell=bash
# Continues the probe of this node for KEEP seconds. With 0 it ends, and its files are deleted.
: "${KEEP:?}"
dir=$OWN_DATA/probe
if ((KEEP)); then echo $(($(date +%s) + KEEP)) >"$dir/until"; else rm -rf "$dir"; fi
answer '{"end":true}'
