# Keeps a copy of the settings that RKE2 runs with: config.yaml, and those of the FILES that exist.
kept=$OWN_DATA/former-settings.tar
files=("$CONFIG_FILE")
while read -r file; do
  if [ -e "$file" ]; then files+=("$file"); fi
done <<<"${FILES?}"
tar -cPf "$kept.part" "${files[@]}"
mv "$kept.part" "$kept"
answer '{}'
