# shellcheck shell=bash
# Replaces the top-level KEYS. Lines such as `kubelet-arg+:` add to a value before them, so the new ones come first.
edit_config() {
  [ "$KEYS" ] || return 0
  {
    printf '%s' "$CONFIG"
    awk -v keys=" $KEYS " '
      /^["\047]?[a-z]/ { key = $0; sub(/[ \t]*:.*/, "", key); gsub(/["\047]/, "", key); drops = index(keys, " " key " ") }
      !drops' "$CONFIG_FILE"
  } >"$CONFIG_FILE.new"
  mv "$CONFIG_FILE.new" "$CONFIG_FILE"
}
