# Reads the checksum of each manifest that RKE2 has applied, by the name of its Addon. Changes nothing.
source lib/kube.sh
checksums=$(kube --request-timeout=10s -n kube-system get addons.k3s.cattle.io \
  -o 'jsonpath={range .items[*]}"{.metadata.name}":"{.spec.checksum}",{end}')
answer "{${checksums%,}}"
