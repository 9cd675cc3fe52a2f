#!/usr/bin/env bash
# detach.sh STDIN STDOUT STDERR COMMAND...: starts COMMAND in a new session, with these named pipes as its streams.
# A pipe that is opened for reading and writing never blocks, even if the caller has died meanwhile.
# `cat` ends when the command has left this session; before that, the end of sudo's terminal would kill it.
# shellcheck disable=SC2016 # The inner bash expands it.
setsid --fork bash -c 'exec 3<>"$1" <"$1" 3<&- 1<>"$2" 2<>"$3" && exec "${@:4}"' detach "$@" | cat
