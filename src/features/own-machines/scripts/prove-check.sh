# Watches, for at most WITHIN seconds, whether the health check that keepalived starts passes with nginx and fails without it. keepalived
# counts a check that it can't run as a success (acassen/keepalived, system_call_script), so its own log proves nothing.
source lib/json.sh
: "${WITHIN:?}"
trial=$OWN_DATA/balancer/trial
rm -rf "$trial"
mkdir "$trial"
trap 'on_exit; rm -rf "$trial" || true' EXIT

until [[ -e $trial/passed && -e $trial/failed ]] || ((SECONDS >= WITHIN)); do sleep 0.1; done
seen() { if [ -e "$trial/$1" ]; then echo true; else echo false; fi; }
log=''
if [[ ! -e $trial/passed || ! -e $trial/failed ]]; then log=$(journal_tail rke2-action-keepalived | tail -n 4); fi
answer "{\"ran\":$(seen ran),\"passed\":$(seen passed),\"failed\":$(seen failed),\"log\":$(json_string "$log")}"
