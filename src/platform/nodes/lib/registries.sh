# RKE2 only reads this file when it starts.
REGISTRIES_FILE=$(dirname "$CONFIG_FILE")/registries.yaml

# Writes REGISTRIES, if there are any, to a file with the suffix .new.
write_registries() {
  rm -f "$REGISTRIES_FILE.new"
  if [ -n "${REGISTRIES:-}" ]; then printf '%s\n' "${REGISTRIES%$'\n'}" >"$REGISTRIES_FILE.new"; fi
}
