# shellcheck shell=bash
# Answers with the files in config.yaml.d that would override a key of CONFIG. Changes nothing.
source lib/check-drop-ins.sh
faults=$(drop_in_faults | { grep -vxFf <(CONFIG='-' drop_in_faults) || true; } | cut -c 1-200 | sed -n '1,8{s/[\\"[:cntrl:]]//g; s/.*/"&"/p}' | paste -sd ,)
answer "{\"faults\":[$faults]}"
