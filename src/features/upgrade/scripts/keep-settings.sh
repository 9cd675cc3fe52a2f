# Keeps a copy of the settings that RKE2 runs with: config.yaml, and those of the FILES that exist.
source lib/registries.sh
kept=$OWN_DATA/former-settings.tar
files=("$CONFIG_FILE")
if [ "${WITH_REGISTRIES:-}" = true ]; then
  # An empty file means the same as none, and can take the place of the new one.
  touch "$REGISTRIES_FILE"
  files+=("$REGISTRIES_FILE")
fi
while read -r file; do
  if [ -e "$file" ]; then files+=("$file"); fi
done <<<"${FILES?}"
tar -cPf "$kept.part" "${files[@]}"
mv "$kept.part" "$kept"
answer '{}'
