# Answers with the tokens that this server accepts, encrypted with PUBLIC_KEY because Run Command keeps what a script prints. Both are empty on
# a server that has never started.
: "${PUBLIC_KEY:?}"

# RKE2 writes K10HASH::USER:SECRET there at each start (k3s, pkg/server/server.go, printTokens).
encrypt() {
  local text
  [ -s "$RKE2_DATA/server/$1" ] || return 0
  text=$(<"$RKE2_DATA/server/$1")
  printf '%s' "${text#K10*::*:}" |
    openssl pkeyutl -encrypt -pubin -inkey <(printf '%s\n' "$PUBLIC_KEY") -pkeyopt rsa_padding_mode:oaep | base64 -w 0
}

token=$(encrypt token) || fail 'openssl could not encrypt the token'
agent_token=$(encrypt agent-token) || fail 'openssl could not encrypt the token'
answer "{\"token\":\"$token\",\"agentToken\":\"$agent_token\"}"
