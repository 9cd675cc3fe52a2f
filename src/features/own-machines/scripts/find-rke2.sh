# Says whose RKE2 this machine has, and changes nothing.
source lib/ownership.sh
whose=none
if has_own_rke2; then
  whose=ours
elif has_other_rke2; then
  whose=other
fi
answer "{\"rke2\":\"$whose\"}"
