# Prints the ID and the name of each running container that should outlast a lost API, sorted. Controllers of RKE2 and Cilium exit on
# purpose when they can't renew their lease (client-go, tools/leaderelection), and Helm's Jobs end anyway.
steady_containers() {
  local ending='^(kube-controller-manager|kube-scheduler|cloud-controller-manager|cilium-operator|rke2-snapshot-controller|helm)$'
  timeout 15 crictl ps --state Running | sed -nE 's/^(\S+)\s.*\sRunning\s+(\S+).*/\1 \2/p' |
    while read -r id name; do if [[ ! $name =~ $ending ]]; then echo "$id $name"; fi; done | sort
}
