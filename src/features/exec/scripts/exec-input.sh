# Functions that receive the stdin of a command. exec.py passes the file `input` on, and deletes it.
source lib/command-directory.sh
mkdir -p "$COMMAND_DIRECTORY"
cd "$COMMAND_DIRECTORY" || exit
# A second delivery of a step may arrive at any time.
exec 9>input.lock
flock 9

write_input_part() {
  if [ ! -e joined ]; then base64 -d <<<"${DATA:?}" >"part-${PART:?}"; fi
  answer '{}'
}

join_input() {
  if [ ! -e joined ]; then
    trap 'on_exit; rm -f part-* input.new' EXIT
    seq -f 'part-%.0f' 0 $((${PARTS:?} - 1)) | xargs cat | gunzip >input.new
    mv input.new input
    touch joined
    # The command has already ended without its input.
    if [ -e result.json.gz ]; then rm -f input; fi
  fi
  answer '{}'
}
