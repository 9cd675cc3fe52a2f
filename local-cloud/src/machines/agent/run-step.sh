#!/usr/bin/env bash
# The SSM agent's worker for one step of a document. Like the real one it outlives the agent, so results are written
# to files. Arguments: the step's directory, the script's path, the directory to run in.
step=$1 script=$2 directory=$3
mkfifo -m 0600 "$step/out" "$step/err"
cat <"$step/out" >>"$step/stdout" &
out=$!
cat <"$step/err" >>"$step/stderr" &
err=$!
exec 3>"$step/out" 4>"$step/err"
cd "$directory" || exit
# Job control gives the script its own process group, so that a timeout can kill all of its processes.
set -m
sh -c "$script" </dev/null >&3 2>&4 3>&- 4>&- &
script_pid=$!
set +m
echo "$script_pid" >"$step/group"
exec 3>&- 4>&-
wait "$script_pid" 2>/dev/null
code=$?
# A background process that holds stdout open keeps the step running.
wait "$out" "$err"
echo "$code" >"$step/exit.part"
mv "$step/exit.part" "$step/exit"
