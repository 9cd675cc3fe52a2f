# Returns a part of the result of a command. The answer has no parts while the command runs.
source lib/command-directory.sh
packed=$COMMAND_DIRECTORY/result.json.gz
if ((${PART:?} == 0)); then user_command run; fi
if [ ! -e "$packed" ] && ((PART == 0)); then
  answer '{"parts":0,"part":"","end":true}'
  exit
fi
source lib/file-part.sh
