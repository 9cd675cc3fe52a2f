# Answers with the files in config.yaml.d that would override a key of CONFIG. Changes nothing.
source lib/check-drop-ins.sh
source lib/json.sh

# Faults that a file has with any configuration don't come from this change.
unrelated=$(CONFIG='-' drop_in_faults)
faults=$(drop_in_faults)
faults=$(grep -vxF -e "$unrelated" <<<"$faults" || true)
# An answer has little room.
shown=$(head -n 8 <<<"$faults" | cut -c 1-200)
answer "{\"faults\":$(json_lines <<<"$shown")}"
