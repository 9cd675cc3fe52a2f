# Answers with the tokens that this server accepts, in base64. Both are empty on a server that has never started.

# RKE2 writes K10HASH::USER:SECRET there at each start (k3s, pkg/server/server.go, printTokens).
secret_in() {
  local text
  [ -s "$RKE2_DATA/server/$1" ] || return 0
  text=$(<"$RKE2_DATA/server/$1")
  printf '%s' "${text#K10*::*:}" | base64 -w 0
}

answer "{\"token\":\"$(secret_in token)\",\"agentToken\":\"$(secret_in agent-token)\"}"
