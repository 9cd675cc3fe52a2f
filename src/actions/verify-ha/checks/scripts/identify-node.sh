# Reads the role and the node name of this machine, also in clusters that other tools created. Changes nothing.
role=
# RKE2's archive has both units: only one of them is ever started.
for unit in server agent; do
  case "$(systemctl is-active "rke2-$unit" 2>/dev/null || true)" in active | activating | reloading) role=$unit ;; esac
done
if [[ ! $role && -d $RKE2_DATA/server/tls ]]; then
  role=server
elif [[ ! $role && -d $RKE2_DATA/agent ]]; then
  role=agent
fi
# The name under which the kubelet is registered, which may differ from the machine's.
subject=$(openssl x509 -noout -subject -in "$RKE2_DATA/agent/client-kubelet.crt") || subject=
name='' version=''
if [[ $subject =~ system:node:([a-z0-9.-]+) ]]; then name=${BASH_REMATCH[1]}; fi
if [[ $(rke2 --version) =~ (v[0-9][0-9a-z.+-]*) ]]; then version=${BASH_REMATCH[1]}; fi
# Later files win. Rancher writes them as JSON.
lacks=
for part in etcd apiserver; do
  setting=$(grep -hsoE "^[^#]*disable-$part\"?: *\"?(true|false)" /etc/rancher/rke2/config.yaml /etc/rancher/rke2/config.yaml.d/*.y*ml) || true
  if [[ $role == server && $setting == *true ]]; then lacks=",\"lacks\":\"$part\""; fi
done
answer "{\"role\":\"$role\",\"name\":\"$name\",\"version\":\"$version\"$lacks}"
