# shellcheck shell=bash
# Gives await-server.py what only the shell has. Needs other-data.sh, and the program as `await_server`.
export -f journal_tail
other=false
if has_other_data; then other=true; fi
OTHER_DATA=$other await_server
