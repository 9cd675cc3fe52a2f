# Gives await-server.py what only the shell has. Needs the program as `await_server`.
source lib/kubelet-exits.sh
source lib/other-data.sh
export -f journal_tail kubelet_exits
other=false
if has_other_data; then other=true; fi
OTHER_DATA=$other await_server
