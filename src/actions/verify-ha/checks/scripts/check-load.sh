# Reads how busy this machine is. The script is minimal, so that an overloaded machine can still answer.
read -r load _ </proc/loadavg
# The share of time in which some process waited for a processor. Not every kernel counts it.
waiting=null
if [[ $(cat /proc/pressure/cpu || true) =~ some\ avg10=([0-9.]+) ]]; then waiting=${BASH_REMATCH[1]}; fi
answer "{\"load\":$load,\"processors\":$(nproc),\"waiting\":$waiting}"
