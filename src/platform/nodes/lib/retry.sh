# Retries requests to the internet, with the pauses of runtime/retry-request.ts.

# retry COMMAND...: at most ATTEMPTS times, by default six.
retry() {
  local attempt=1
  until "$@"; do
    ((attempt < ${ATTEMPTS:-6})) || return 1
    sleep $((2 ** (attempt - 1)))
    attempt=$((attempt + 1))
  done
}

# A URL without its login and its folders, which may be secret.
shown_url() { sed -E 's|//([^/]*@)?([^/]*)/.+/|//\2/…/|' <<<"$1"; }

# download URL FILE: prints the cause if it fails. curl's own --retry gives up after a reset or a partial transfer.
# The URL is not an argument, which every user of the machine could read.
download() {
  local url=$1 file=$2 attempt code output status cause asked pause
  rm -f "$file.part"
  for ((attempt = 1; ; attempt++)); do
    code=0
    output=$(curl -fsSL --connect-timeout 10 --speed-limit 1 --speed-time 30 --max-time 900 -C - -D - -w '\n%{http_code}' \
      -o "$file.part" -K - 2>&1 <<<"url = $url") || code=$?
    ((code)) || break
    status=${output##*$'\n'}
    cause=$(grep -m 1 '^curl: ' <<<"$output" || echo "$output")
    case $status/$code in
      # The server can't resume.
      416/* | */33) rm -f "$file.part" ;;
      408/* | 429/* | 5??/*) ;;
      4??/*) attempt=6 ;;
      # DNS, connection, timeout, TLS handshake, reset, partial transfer.
      */[567] | */1[68] | */28 | */35 | */5[256] | */92) ;;
      *) attempt=6 ;;
    esac
    if ((attempt == 6)); then echo "$cause" && return 1; fi
    asked=$(tr -d '\r' <<<"$output" | sed -n 's/^retry-after: *0*\([0-9]\{1,9\}\)$/\1/Ip' | tail -n 1)
    pause=$((2 ** (attempt - 1)))
    if ((asked > pause)); then pause=$((asked < 60 ? asked : 60)); fi
    echo "$(shown_url "$url"): $cause; retrying in $pause s" >&2
    sleep "$pause"
  done
  mv "$file.part" "$file"
}
