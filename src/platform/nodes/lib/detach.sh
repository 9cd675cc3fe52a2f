# detach COMMAND…: runs it in the background and in its own session, so that it goes on if the script ends or is killed. 9 is a script's lock.
detach() { setsid "$@" </dev/null >/dev/null 2>&1 3>&- 9>&- & }
