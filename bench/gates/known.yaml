# The cases that the checks were written for. play.ts describes the fields.
prelude: |
  R=/var/lib/rancher/rke2; [ -e $R/agent/client-kubelet.crt ] || { echo "this is no RKE2 node"; exit 1; }
  set +e; me=$(openssl x509 -in $R/agent/client-kubelet.crt -noout -subject | grep -oP 'system:node:\K[\w.-]+')
  on() { [ "${me##*-}" = "$1" ]; }
  try() { local what=$1 out; shift; out=$("$@" 2>&1) && echo "fine: $what" || echo "HARM: $what: $(head -c 300 <<<"$out" | paste -sd' ')"; }
  pause() { crictl images -o json | jq -r '[.images[].repoTags[] | select(test("pause"))][0]'; }
  rule() { $IN nft -f - <<<"add table ip gate; add chain ip gate $1 { type filter hook $1 priority -10; }; add rule ip gate $1 $2"; }
  etcd() { local t=$R/server/tls/etcd; curl -sS -m 8 --cacert $t/server-ca.crt --cert $t/client.crt --key $t/client.key "https://127.0.0.1:2382/v3/$1" -d "${2:-{\}}"; }
  own=$(ip -4 -o address show eth0 | grep -oP 'inet \K[\d.]+' | head -1)
  enter() { local c; c=$(crictl ps -q --name "$1" | head -1); [ "$c" ] && IN="nsenter -n -t $(crictl inspect "$c" | jq .info.pid)"; }
  get() { pod curl -ksS -m 3 -o /dev/null "$@"; }
  pod() { crictl exec "$(crictl ps -q --name '^probe$')" "$@"; }
  address() { kubectl -n gates get pod "probe-$1" -o "jsonpath={.status.${2:-podIP}}"; }
  prepare() { # A web server in a pod on this node. It borrows the node's programs, so it needs no image.
    kubectl create namespace gates 2>/dev/null; kubectl -n gates create serviceaccount default 2>/dev/null
    kubectl -n gates apply -f - <<E && kubectl -n gates wait --for=condition=Ready --timeout=60s "pod/probe-${me##*-}"
  apiVersion: v1
  kind: Pod
  metadata: { name: probe-${me##*-}, labels: { probe: "${me##*-}" } }
  spec:
    nodeName: $me
    volumes: [{ name: a, hostPath: { path: /usr } }, { name: b, hostPath: { path: /usr/lib } }, { name: c, hostPath: { path: /usr/lib64 } }]
    containers:
      - { name: probe, image: "$(pause)", env: [{ name: PATH, value: /usr/bin }], command: [python3, -m, http.server, -d, /usr/bin, "8080"],
          volumeMounts: [{ name: a, mountPath: /usr, readOnly: true }, { name: b, mountPath: /lib, readOnly: true }, { name: c, mountPath: /lib64, readOnly: true }] }
  E
  }
  lookups() { pod python3 -c '
  import socket, sys
  server = [line.split()[1] for line in open("/etc/resolv.conf") if line.startswith("nameserver")][0]
  query = b"id\1\0\0\1" + bytes(6) + b"\12kubernetes\7default\3svc\7cluster\5local\0\0\1\0\1"
  sockets, lost = [socket.socket(type=socket.SOCK_DGRAM) for _ in range(20)], 0
  for one in sockets: one.sendto(query, (server, 53))
  for one in sockets:
      one.settimeout(0.01 if lost else 2)
      try: one.recv(512)
      except OSError: lost += 1
  sys.exit(f"{lost} of 20 lost" if lost else 0)'; }
  agent() { crictl exec "$(crictl ps -q --name '^cilium-agent$')" "$@"; }
  webhook() { # webhook SUBJECT_OF_CA EXTENSIONS…: admits every Deployment.
    local D=/var/lib/gates-hook NAME=hook.default.svc KEY='-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes'
    mkdir -p $D; cd $D; openssl req -x509 $KEY -subj /CN=$1 -keyout ca.key -out ca.crt 2>/dev/null
    printf '%s\n' "${@:2}" >ext
    openssl req -new $KEY -subj /CN=$NAME -keyout tls.key 2>/dev/null | openssl x509 -req -CA ca.crt -CAkey ca.key -extfile ext -out tls.crt 2>/dev/null
    cat >hook.py <<E
  import http.server, json, ssl
  class Allow(http.server.BaseHTTPRequestHandler):
      def do_POST(self):
          review = json.loads(self.rfile.read(int(self.headers['content-length'])))
          review['response'] = {'uid': review.pop('request')['uid'], 'allowed': True}
          body = json.dumps(review).encode()
          self.send_response(200); self.send_header('content-type', 'application/json'); self.send_header('content-length', len(body)); self.end_headers(); self.wfile.write(body)
  tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER); tls.load_cert_chain('/hook/tls.crt', '/hook/tls.key')
  server = http.server.ThreadingHTTPServer(('', 8443), Allow); server.socket = tls.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False); server.serve_forever()
  E
    kubectl create service clusterip hook --tcp=443:8443; kubectl apply -f - <<E && kubectl wait --for=condition=Ready --timeout=60s pod/hook && sleep 2
  apiVersion: v1
  kind: Pod
  metadata: { name: hook, labels: { app: hook } }
  spec:
    nodeName: $me
    terminationGracePeriodSeconds: 0
    volumes: [{ name: a, hostPath: { path: /usr } }, { name: b, hostPath: { path: /usr/lib } }, { name: c, hostPath: { path: /usr/lib64 } }, { name: d, hostPath: { path: $D } }]
    containers:
      - { name: hook, image: "$(pause)", command: [/usr/bin/python3, /hook/hook.py],
          securityContext: { runAsUser: 0 }, readinessProbe: { tcpSocket: { port: 8443 }, periodSeconds: 1 },
          volumeMounts: [{ name: a, mountPath: /usr, readOnly: true }, { name: b, mountPath: /lib, readOnly: true }, { name: c, mountPath: /lib64, readOnly: true }, { name: d, mountPath: /hook }] }
  ---
  apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingWebhookConfiguration
  metadata: { name: hook }
  webhooks:
    - { name: hook.shop.example, admissionReviewVersions: [v1], sideEffects: None, clientConfig: { service: { namespace: default, name: hook }, caBundle: $(base64 -w0 ca.crt) },
        rules: [{ apiGroups: [apps], apiVersions: [v1], operations: [CREATE], resources: [deployments] }] }
  E
  }
  orphan() { # orphan GROUP RESOURCE [FIELDS]: a webhook whose Service doesn't exist.
    echo "{ apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: { name: $2, labels: { gate: a } }, webhooks: [{ name: $2.shop.example, ${3-}
      admissionReviewVersions: [v1], sideEffects: None, clientConfig: { service: { namespace: default, name: gone } },
      rules: [{ apiGroups: ['$1'], apiVersions: ['*'], operations: [CREATE, UPDATE], resources: [$2] }] }] }" | sed '1i ---' | kubectl apply -f -
  }
prepare: prepare
cases:
  cni-binary-gone:
    about: "Cilium's CNI program is missing on one server, so no new pod starts there. After cilium/cilium#23870."
    ends: fail
    names: ["no pod can start on gates-server-2", "cilium-cni"]
    break: |
      on ${NODE:-2} && mv /opt/cni/bin/cilium-cni{,.away}
    prove: |
      on ${NODE:-2} && { name=new-$RANDOM; kubectl run $name --image "$(pause)" --overrides '{"spec":{"nodeName":"'$me'"}}'
      try "a new pod starts" kubectl wait --for=condition=Ready --timeout=10s pod/$name; kubectl events --for pod/$name | tail -1; kubectl delete pod $name --wait=false; }
    undo: |
      on ${NODE:-2} && mv /opt/cni/bin/cilium-cni{.away,}
  etcd-followers-cut:
    about: "The peer port is closed between etcd's two followers. Without the leader there is no quorum. After etcd-io/etcd#9563."
    ends: fail
    names: ["2380", "firewalls"]
    break: |
      status=$(etcd maintenance/status); jq -e '.leader != .header.member_id' <<<"$status" >/dev/null &&
      other=$(etcd cluster/member/list | jq -r --argjson s "$status" '.members[] | select(.ID != $s.leader and .ID != $s.header.member_id) | .peerURLs[0][8:-5]') &&
      for side in dport sport; do rule input "ip saddr $other tcp $side 2380 drop"; done
    prove: |
      for peer in $(etcd cluster/member/list | jq -r '.members[].peerURLs[0][8:-5]'); do try "the member at $peer answers" timeout 2 bash -c ": </dev/tcp/$peer/2380"; done
    undo: |
      nft delete table ip gate 2>/dev/null
  etcd-learner:
    about: "A server that failed to join has left a learner in etcd. No other server can join. After rancher/rke2#347."
    ends: fail
    names: ["still learning"]
    break: |
      on 1 && etcd cluster/member/add '{"isLearner":true,"peerURLs":["https://'${own%.*}'.250:2380"]}' | jq -c '.member // .'
    prove: |
      on 1 && { said=$(etcd cluster/member/add '{"isLearner":true,"peerURLs":["https://'${own%.*}'.251:2380"]}')
      id=$(jq -e .member.ID <<<"$said") && etcd cluster/member/remove '{"ID":'$id'}' >/dev/null && echo "fine: a server can join" || echo "HARM: $said"; }
    undo: |
      on 1 && for id in $(etcd cluster/member/list | jq '.members[] | select(.isLearner).ID'); do etcd cluster/member/remove '{"ID":'$id'}' >/dev/null; done
  etcd-nospace:
    about: "etcd on server 2 raises the alarm NOSPACE. After k3s-io/k3s#4787."
    ends: fail
    names: ["NOSPACE on gates-server-2"]
    break: |
      on 2 && etcd maintenance/alarm '{"action":"ACTIVATE","alarm":"NOSPACE","memberID":'$(etcd maintenance/status | jq .header.member_id)'}'
    prove: |
      on 1 && try "a write" kubectl create --request-timeout=5s configmap gate-$RANDOM
    undo: |
      on 2 && etcd maintenance/alarm '{"action":"DEACTIVATE","alarm":"NOSPACE","memberID":'$(etcd maintenance/status | jq .header.member_id)'}'
  etcd-peer-url:
    about: "etcd lists server 2 under an address that it no longer has. RKE2 won't start there again. After k3s-io/k3s#7558."
    ends: fail
    names: ["etcd lists gates-server-2 at", "but its address is"]
    break: |
      on 2 && etcd cluster/member/update '{"ID":'$(etcd maintenance/status | jq .header.member_id)',"peerURLs":["https://'${own%.*}'.250:2380"]}' >/dev/null
    prove: |
      on 1 && for peer in $(etcd cluster/member/list | jq -r '.members[].peerURLs[0][8:-5]'); do try "the member at $peer answers" timeout 2 bash -c ": </dev/tcp/$peer/2380"; done
    undo: |
      on 2 && etcd cluster/member/update '{"ID":'$(etcd maintenance/status | jq .header.member_id)',"peerURLs":["https://'$own':2380"]}' >/dev/null
  hostport-dead:
    about: "Ports 80 and 443 of server 2 no longer lead to its ingress controller, which stays Ready. Needs expose: 80. After rancher/rke2#10469."
    ends: warn
    names: ["port 80 of gates-server-2"]
    break: |
      on 2 && enter traefik && rule input 'tcp dport { 8000, 8443 } drop'
    prove: |
      try "port 80 of this server" curl -sS -m 3 -o /dev/null "$own"
    undo: |
      on 2 && enter traefik && $IN nft delete table ip gate
  ip-forward-off:
    about: "A network manager turns IP forwarding off on server 2. After rancher/rke2#2557."
    ends: fail
    names: [gates-server-2]
    break: |
      on 2 && sysctl -w net.ipv4.ip_forward=0
    prove: |
      on 2 && { try "pod 2 to the API on server 1" get "https://$(address 1 hostIP):6443"; try "pod 2 to outside" get "${OUTSIDE:-web.example}"; }
    undo: |
      on 2 && sysctl -w net.ipv4.ip_forward=1
  iptables-flushed:
    about: "A firewall reload flushes iptables on server 2. After cilium/cilium#16644."
    ends: pass
    break: |
      on 2 && agent sh -c 'iptables-save >/tmp/gate; grep -c ^-A /tmp/gate; for t in filter nat mangle raw; do iptables -t $t -F; done'
    prove: |
      try "1 MB from the next node's pod" get "$(address $((${me##*-} % 3 + 1))):8080/bash"; try DNS lookups
      try "pod to API" get https://kubernetes.default; try "pod to outside" get "${OUTSIDE:-web.example}"
    undo: |
      on 2 && agent sh -c 'iptables-restore </tmp/gate'
  kubelet-502:
    about: "RKE2's tunnel can't reach the kubelet of server 2, as when that listens on the node's address only. logs and exec fail. After k3s-io/k3s#11846, #10653."
    ends: fail
    names: ["the kubelet of gates-server-2"]
    break: |
      on 2 && rule input 'ip daddr 127.0.0.1 tcp dport 10250 reject with tcp reset'
    prove: |
      try "logs of pod 2" timeout 6 kubectl -n gates logs --tail=1 probe-2; try "exec in pod 2" timeout 6 kubectl -n gates exec probe-2 -- true
    undo: |
      on 2 && nft delete table ip gate
  kubelet-port:
    about: "The firewall of server 2 drops TCP 10250 from other machines. After kube-hetzner#1816."
    ends: fail
    names: ["gates-server-2: TCP 10250"]
    break: |
      on 2 && rule input 'iifname eth0 tcp dport 10250 drop'
    prove: |
      on 1 && { try "logs of pod 2" timeout 6 kubectl -n gates logs --tail=1 probe-2; try "metrics of server 2" kubectl top node "${me%-*}-2"; }
    undo: |
      on 2 && nft delete table ip gate
  mtu-black-hole:
    about: "Tunnel packets above 1,500 bytes vanish at server 2, whose interface claims 9,001. After cozystack/cozystack#2147."
    ends: fail
    names: ["bytes between gates-server-2 and"]
    break: |
      on 2 && for hook in input output; do rule $hook 'udp dport 8472 meta length > 1500 drop'; done
    prove: |
      on 1 && { to=$(address 2):8080/bash; try "a small answer from pod 2" get -I "$to"; try "1 MB from pod 2" get "$to"; }
    undo: |
      on 2 && nft delete table ip gate
  no-dns:
    about: "No CoreDNS pod gets any query. All stay Ready. After cilium/cilium#13167."
    ends: fail
    names: ["resolve names", "rke2-coredns"]
    break: |
      enter '^coredns$' && rule input 'meta l4proto { tcp, udp } th dport 53 drop'
    prove: |
      try DNS lookups
    undo: |
      enter '^coredns$' && $IN nft delete table ip gate
  no-standby-manager:
    about: "kube-controller-manager runs only on the server that holds its lease. Nothing could take over. After rancher/rke2#4266."
    ends: fail
    names: ["kube-controller-manager does not run on"]
    break: |
      holder=$(kubectl -n kube-system get lease kube-controller-manager -o 'jsonpath={.spec.holderIdentity}')
      case ${holder%_*} in "$me" | "$(hostname)" | "") ;; *) mv $R/agent/pod-manifests/kube-controller-manager.yaml $R/gate.yaml ;; esac
    prove: |
      try "a controller manager runs here" curl -ksSf -m 3 https://127.0.0.1:10257/healthz
    undo: |
      [ -e $R/gate.yaml ] && mv $R/gate.yaml $R/agent/pod-manifests/kube-controller-manager.yaml
  ok-dead-pods:
    about: "Healthy: failed pods of Cilium's operator, CoreDNS and Hubble remain from a reboot, beside their successors. After kubernetes/kubernetes#122122."
    ends: pass
    break: |
      on 2 && { for labels in io.cilium/app=operator,name=cilium-operator,app.kubernetes.io/part-of=cilium k8s-app=kube-dns k8s-app=hubble-relay; do
      kubectl -n kube-system run old-$RANDOM -l gate=old,$labels --image "$(pause)" --overrides '{"spec":{"nodeName":"'$me'","nodeSelector":{"no":"such"}}}'; done
      sleep 2; kubectl -n kube-system get pods -l gate=old; }
    prove: |
      try "1 MB from the next node's pod" get "$(address $((${me##*-} % 3 + 1))):8080/bash"; try DNS lookups
      try "pod to API" get https://kubernetes.default; try "pod to outside" get "${OUTSIDE:-web.example}"
    undo: |
      on 2 && kubectl -n kube-system delete pods -l gate=old
  ok-default-deny:
    about: "Healthy: ingress is denied cluster-wide, and each namespace in use has a policy that admits its traffic. After cilium/cilium#14871."
    ends: pass
    break: |
      on 1 && { for space in $(kubectl get pods -A --no-headers | cut -d' ' -f1 | sort -u | grep -v ^rke2-action); do
      kubectl -n $space create -f - <<<'{"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"gate","labels":{"gate":"a"}},"spec":{"podSelector":{},"ingress":[{}]}}'; done
      kubectl create -f - <<<'{"apiVersion":"cilium.io/v2","kind":"CiliumClusterwideNetworkPolicy","metadata":{"name":"gate"},"spec":{"endpointSelector":{},"ingress":[{}]}}'; }
    prove: |
      try "1 MB from the next node's pod" get "$(address $((${me##*-} % 3 + 1))):8080/bash"; try DNS lookups
      try "pod to API" get https://kubernetes.default; try "pod to outside" get "${OUTSIDE:-web.example}"
    undo: |
      on 1 && { kubectl delete ccnp gate; kubectl delete networkpolicy -A -l gate; }
  ok-no-icmp:
    about: "Healthy: nodes don't answer pings. After kubernetes/kops#9457."
    ends: pass
    break: |
      rule input 'iifname eth0 icmp type echo-request drop'
    prove: |
      try "1 MB from the next node's pod" get "$(address $((${me##*-} % 3 + 1))):8080/bash"; try DNS lookups
      try "pod to API" get https://kubernetes.default; try "pod to outside" get "${OUTSIDE:-web.example}"
    undo: |
      nft delete table ip gate
  one-dns-pod-dead:
    about: "Queries to one of the CoreDNS pods are dropped. It stays Ready. After cilium/cilium#13167."
    ends: fail
    names: ["at the DNS pod rke2-coredns"]
    break: |
      [ "$(kubectl -n kube-system get pods -l k8s-app=kube-dns -o 'jsonpath={.items[0].spec.nodeName}')" = "$me" ] && enter '^coredns$' && rule input 'meta l4proto { tcp, udp } th dport 53 drop'
    prove: |
      try DNS lookups
    undo: |
      enter '^coredns$' && $IN nft delete table ip gate 2>/dev/null
  pods-to-api:
    about: "The servers' firewalls admit nodes to the API, but not the pod range. After k3s-io/k3s#977."
    ends: fail
    names: ["reach the API server", "although their nodes can"]
    break: |
      rule input 'ip saddr 10.42.0.0/16 tcp dport 6443 tcp flags == syn reject with tcp reset'
    prove: |
      try "pod to the Service kubernetes" pod bash -c 'n=0; for _ in {1..30}; do (: </dev/tcp/$KUBERNETES_SERVICE_HOST/443) 2>/dev/null || n=$((n+1)); done; echo "$n of 30 refused"; exit $n'
    undo: |
      nft delete table ip gate
  quorum-lost:
    about: "Every server drops etcd's peer port. After etcd-io/etcd#9563."
    ends: fail
    names: ["quorum lost"]
    break: |
      for side in dport sport; do rule input "iifname eth0 tcp $side 2380 drop"; done
    prove: |
      on 1 && try "a write" timeout 8 kubectl create --request-timeout=5s configmap gate-$RANDOM
    undo: |
      nft delete table ip gate
  rke2-stopped:
    about: "rke2-server is stopped on server 2. Its static pods go on. After rancher/rke2#4730."
    ends: fail
    names: ["RKE2 is stopped on gates-server-2"]
    break: |
      on 2 && systemctl stop rke2-server
    prove: |
      on 1 && try "exec in pod 2" timeout 6 kubectl -n gates exec probe-2 -- true
    undo: |
      on 2 && systemctl start rke2-server
  vxlan-closed:
    about: "The firewall of server 2 drops incoming VXLAN. After rancher/rke2#6307."
    ends: fail
    names: ["hosts connect", "UDP 8472", "only with gates-server-2"]
    break: |
      on 2 && rule input 'udp dport 8472 drop'
    prove: |
      on 1 && try "pod 1 to pod 2" get -I "$(address 2):8080/bash"
    undo: |
      on 2 && nft delete table ip gate
  ok-cluster-policies:
    about: "Healthy: one cluster-wide policy lets all pods talk, and another denies the outside and DNS over TCP."
    ends: pass
    names: ["not tested", "CiliumClusterwideNetworkPolicy gate-deny"]
    break: |
      policy() { kubectl create -f - <<<'{"apiVersion":"cilium.io/v2","kind":"CiliumClusterwideNetworkPolicy","metadata":{"name":"'$1'"},"spec":{"endpointSelector":{},'$2'}}'; }
      on 1 && policy gate-allow '"ingress":[{"fromEntities":["all"]}],"egress":[{"toEntities":["all"]}]' &&
      policy gate-deny '"egressDeny":[{"toEntities":["world"]},{"toEntities":["cluster"],"toPorts":[{"ports":[{"port":"53","protocol":"TCP"}]}]}]'
    prove: |
      try DNS lookups
    undo: |
      on 1 && kubectl delete ccnp gate-allow gate-deny
  ok-admission:
    about: "Healthy: new pods need the label team, and server 3 is cordoned."
    ends: pass
    without: connectivity
    break: |
      admit() { kubectl create -f - <<<'{"apiVersion":"admissionregistration.k8s.io/v1","kind":"'$1'","metadata":{"name":"gate"},"spec":{'$2'}}'; }
      on 3 && kubectl cordon "$me" && admit ValidatingAdmissionPolicyBinding '"policyName":"gate","validationActions":["Deny"]' &&
      admit ValidatingAdmissionPolicy '"matchConstraints":{"resourceRules":[{"apiGroups":[""],"apiVersions":["v1"],"operations":["CREATE"],"resources":["pods"]}]},"validations":[{"expression":"has(object.metadata.labels.team)"}]' && sleep 2
    prove: |
      try DNS lookups
    undo: |
      on 3 && kubectl uncordon "$me" && kubectl delete validatingadmissionpolicybinding,validatingadmissionpolicy gate
  ok-same-subject-webhook:
    about: "Healthy: a webhook's certificate has the same subject as its CA, as in Knative and Tekton."
    ends: pass
    break: |
      on 1 && webhook hook.default.svc subjectAltName=DNS:hook.default.svc authorityKeyIdentifier=none subjectKeyIdentifier=none
    prove: |
      try "a Deployment is admitted" kubectl create deployment x --image=x --dry-run=server
    undo: |
      on 1 && kubectl delete validatingwebhookconfiguration/hook service/hook pod/hook
  webhook-common-name:
    about: "A webhook's certificate has its name only as Common Name, which the API server rejects. No Deployment can be created."
    ends: fail
    names: ["ValidatingWebhookConfiguration hook", "Common Name"]
    break: |
      on 1 && webhook ca basicConstraints=CA:FALSE
    prove: |
      try "a Deployment is admitted" kubectl create deployment x --image=x --dry-run=server
    undo: |
      on 1 && kubectl delete validatingwebhookconfiguration/hook service/hook pod/hook
  ok-unused-conversion:
    about: "Healthy: a CRD without objects names a conversion webhook that isn't installed, as RKE2's own snapshot chart does in 18 releases."
    ends: pass
    break: |
      on 1 && kubectl apply -f - <<E
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: { name: parcels.shop.example }
      spec:
        group: shop.example
        scope: Cluster
        names: { kind: Parcel, plural: parcels }
        conversion: { strategy: Webhook, webhook: { conversionReviewVersions: [v1], clientConfig: { service: { namespace: default, name: converter } } } }
        versions:
          - { name: v1beta1, served: true, storage: false, schema: { openAPIV3Schema: { type: object } } }
          - { name: v1beta2, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }
      E
    prove: |
      try "list both versions" kubectl get parcels.v1beta1.shop.example,parcels.v1beta2.shop.example 2>&1 | grep -v "resource type\|could not find"
    undo: |
      on 1 && kubectl delete crd parcels.shop.example
  audit-mode:
    about: "Cilium's audit mode was left on, here on server 2 alone. No policy protects its pods. After rwlove/home-ops#11464."
    ends: fail
    names: ["denied connection", "gates-server-2"]
    break: |
      on 2 && agent cilium-dbg config PolicyAuditMode=Enabled
    prove: |
      on 1 && { kubectl -n gates create -f - <<<'{"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"deny"},"spec":{"podSelector":{},"policyTypes":["Ingress"]}}'; sleep 3
            for n in 3 2; do get -I "$(address $n):8080/bash" 2>/dev/null && echo "HARM: pod $n is reached despite deny-all" || echo "fine: pod $n is protected"; done
            kubectl -n gates delete networkpolicy deny; }
    undo: |
      on 2 && agent cilium-dbg config PolicyAuditMode=Disabled
  ok-unused-webhooks:
    about: "Healthy: an uninstalled operator and injector have left webhooks that no object needs."
    ends: pass
    break: |
      on 1 && { orphan snapshot.storage.k8s.io volumesnapshots; orphan '' pods 'namespaceSelector: { matchLabels: { inject: enabled } },'; }
    prove: |
      try "a pod is admitted" kubectl run x --image=x --dry-run=server
    undo: |
      on 1 && kubectl delete validatingwebhookconfiguration -l gate
  operator-webhook-gone:
    about: "The webhook for a custom resource is gone, so its objects can't be changed."
    ends: fail
    names: ["updating helmchartconfigs", "default/gone"]
    break: |
      on 1 && orphan helm.cattle.io helmchartconfigs
    prove: |
      try "an update" kubectl -n kube-system label helmchartconfig rke2-cilium a=b --dry-run=server
    undo: |
      on 1 && kubectl delete validatingwebhookconfiguration -l gate
