# Quotes arbitrary text for an answer.

# Drops control characters, which no message needs.
json_string() {
  local text=${1//[[:cntrl:]]/}
  text=${text//\\/\\\\}
  text=${text//\"/\\\"}
  printf '"%s"' "$text"
}

# An array of the lines of stdin that are not empty.
json_lines() {
  local line items=
  while IFS= read -r line; do
    if [ "$line" ]; then items+=,$(json_string "$line"); fi
  done
  printf '[%s]' "${items#,}"
}
