# Answers with what a user of kubectl sees on this server, and with how many containers run here.
source lib/kube.sh
source lib/steady-containers.sh
seen=$(kube --request-timeout=10s get nodes 2>&1 | tail -n 1 | tr -d '[:cntrl:]\042\134' | cut -c 1-300) || true
containers=$(steady_containers | grep -c .) || true
answer "{\"kubectl\":\"$seen\",\"containers\":${containers:-0},\"end\":true}"
