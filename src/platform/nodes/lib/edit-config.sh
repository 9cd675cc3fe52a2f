# Replaces the top-level KEYS by CONFIG. A key such as `kubelet-arg+:` adds to a value before it, and a plain key replaces that value (k3s,
# pkg/configfilearg/parser.go). So new plain keys come first, and new keys with a plus sign last.
edit_config() {
  [ "$KEYS" ] || return 0
  # shellcheck disable=SC2016 # a program of awk
  local read_key='/^["\047]?[a-z]/ { key = $0; sub(/[ \t]*:.*/, "", key); gsub(/["\047]/, "", key) }'
  {
    printf '%s' "$CONFIG" | awk "$read_key"' key !~ /[+]$/'
    awk -v keys=" $KEYS " "$read_key"' key == "" || !index(keys, " " key " ")' "$CONFIG_FILE"
    printf '%s' "$CONFIG" | awk "$read_key"' key ~ /[+]$/'
  } >"$CONFIG_FILE.new"
  mv "$CONFIG_FILE.new" "$CONFIG_FILE"
}
