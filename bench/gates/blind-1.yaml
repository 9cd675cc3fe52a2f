prelude: |
  R=/var/lib/rancher/rke2; T=$R/server/tls; S=/var/tmp/blind1; mkdir -p $S
  export PATH=$PATH:$R/bin KUBECONFIG=/etc/rancher/rke2/rke2.yaml CRI_CONFIG_FILE=$R/agent/etc/crictl.yaml
  N=$(openssl x509 -in $R/agent/client-kubelet.crt -noout -subject | sed 's/.*gates-server-\([0-9]\).*/\1/')
  IMG=docker.io/rancher/mirrored-library-busybox:1.37.0; DNS=rke2-coredns-rke2-coredns
  only() { case " $* " in *" $N "*) ;; *) exit 0;; esac; }
  k() { kubectl --request-timeout=20s "$@"; }
  kb() { k -n blind1 "$@"; }
  ks() { k -n kube-system "$@"; }
  nip() { awk -v p=p$1 '$1==p{print $3}' $S/ips; }
  pip() { awk -v p=p$1 '$1==p{print $2}' $S/ips; }
  cid() { crictl ps -q --name "^$1\$"; }
  cpid() { for c in $(cid $1); do crictl inspect $c | jq .info.pid; done; }
  px() { crictl exec $(cid blindprobe) sh -c "$1; exit \$?"; }
  pn() { nsenter -t $(cpid blindprobe) -n "$@"; }
  cil() { crictl exec $(cid cilium-agent) "$@"; }
  get() { px "timeout 3 wget -qO /dev/null $1"; }
  try() { local e=$((SECONDS+$1)); shift; until "$@" >$S/last 2>&1; do [ $SECONDS -ge $e ] && return 1; sleep .7; done; }
  say() { if [ $? = 0 ]; then echo fine; else echo "HARM: $1 ($(tail -c 220 $S/last 2>/dev/null | tr '\n' ' '))"; fi; rm -f $S/last; }
  rules() { printf 'table inet blind1 {\nchain c {\ntype filter hook %s priority -10;\n%s\n}\n}\n' "$1" "$2"; }
  fw() { rules "$@" | nft -f -; }
  unfw() { nft delete table inet blind1; }
  dnsfw() { for p in $(cpid coredns); do rules "$@" | nsenter -t $p -n nft -f -; done; }
  undnsfw() { for p in $(cpid coredns); do nsenter -t $p -n nft delete table inet blind1; done; }
  pod() { # name, node number or "", app label
    jq -n --arg n $1 --arg w "${2:+gates-server-$2}" --arg a $3 --arg i $IMG '{apiVersion:"v1",kind:"Pod",metadata:{name:$n,labels:{app:$a,team:"blind"}},spec:{nodeName:$w,terminationGracePeriodSeconds:1,securityContext:{runAsUser:1000,runAsNonRoot:true,seccompProfile:{type:"RuntimeDefault"}},containers:[{name:("blind"+$a),image:$i,command:["sh","-c","trap exit TERM; echo hi >/tmp/index.html; httpd -f -p 8080 -h /tmp & wait"],securityContext:{allowPrivilegeEscalation:false,capabilities:{drop:["ALL"]}}}]}}'; }
  starts() { local n=t$RANDOM r
    pod $n "$1" ${2:-tmp} | kb create -f - >$S/last 2>&1 || return 1
    kb wait --for=condition=Ready pod/$n --timeout=15s >$S/last 2>&1; r=$?
    [ $r = 0 ] || kb get events --field-selector involvedObject.name=$n --no-headers >>$S/last 2>&1
    kb delete pod $n --wait=false >/dev/null; return $r; }
  svc() { kb expose pod p1 --name $1 --port 80 --target-port 8080 -o jsonpath='{.spec.clusterIP}'; }
  works() { try 4 get http://web.blind1.svc.cluster.local && try 4 get http://$(pip $((N%3+1))):8080 && try 4 k get --raw /readyz; }
  revoke() { [ -s $S/role ] || k get clusterrole $1 -o json | jq -c '{rules}' >$S/role
    k patch clusterrole $1 --type merge -p "$(jq -c --arg r $2 '.rules|=map(if (.resources//[]|index($r)) then .verbs-=["create","update"] else . end|select(.verbs!=[]))' $S/role)"; }
  regrant() { k patch clusterrole $1 --type merge --patch-file $S/role && rm $S/role; }
  swap() { [ -s $S/new.crt ] || return; [ -e $S/old.crt ] || cp $1 $S/old.crt; cat $S/new.crt >$1; rm $S/new.crt; }
  unswap() { [ -s $S/old.crt ] && cat $S/old.crt >$1 && rm $S/old.crt; }
  reissue() { # certificate stem, CA stem, subject alternative names
    openssl x509 -x509toreq -in $1.crt -signkey $1.key | openssl x509 -req -CA $2.crt -CAkey $2.key -set_serial $RANDOM -days 365 -out $S/new.crt -extfile <(printf 'subjectAltName=%s\nextendedKeyUsage=serverAuth,clientAuth\n' $3) && swap $1.crt; }
  hook() { echo '{"apiVersion":"admissionregistration.k8s.io/v1","kind":"MutatingWebhookConfiguration","metadata":{"name":"blind1"},"webhooks":[{"name":"inject.blind.example","admissionReviewVersions":["v1"],"sideEffects":"None","timeoutSeconds":2,"failurePolicy":"'$1'","namespaceSelector":{"matchExpressions":[{"key":"kubernetes.io/metadata.name","operator":"NotIn","values":["kube-system"]}]},"clientConfig":{"service":{"namespace":"blind1","name":"gone"}},"rules":[{"apiGroups":[""],"apiVersions":["v1"],"operations":["CREATE"],"resources":["pods"]}]}]}' | k apply -f -; sleep 1; }
prepare: |
  ips() { kb get pods -l app=probe -o json | jq -r '.items[]|select(.status.containerStatuses[0].ready)|"\(.metadata.name) \(.status.podIP) \(.status.hostIP)"' >$S/ips; [ $(wc -l <$S/ips) = 3 ]; }
  if ! ips; then
    if [ $N = 1 ]; then
      k create ns blind1; try 15 kb get sa default
      for i in 1 2 3; do pod p$i $i probe; done | kb apply -f -
      svc web
    fi
    try 60 ips || echo "probe pods are not ready"
  fi
cases:
  dns-service-lacks-tcp:
    about: The DNS Service has lost its TCP port, so answers too large for UDP cannot be fetched. After kubernetes/kubernetes#7474.
    ends: fail
    break: |
      (
      only 1; [ -s $S/ports ] || ks get svc $DNS -o json | jq '{spec:{ports:.spec.ports}}' >$S/ports
      ks patch svc $DNS --type merge -p "$(jq -c '.spec.ports|=map(select(.protocol=="UDP" or .port!=53))' $S/ports)"; sleep 2
      )
      true
    prove: |
      (
      only 2; try 2 px 'nc -w 3 10.43.0.10 53 -e true'; say "no DNS over TCP"
      )
      true
    undo: |
      (
      only 1; ks patch svc $DNS --type merge --patch-file $S/ports && rm $S/ports
      )
      true
  coredns-view-frozen:
    about: CoreDNS has lost its path to the API and answers from its old view, so new Services never get a name. After kubernetes/kubernetes#85794.
    ends: fail
    break: |
      (
      dnsfw output 'tcp dport { 443, 6443 } drop'; for p in $(cpid coredns); do rules input 'tcp sport { 443, 6443 } drop' | sed 's/chain c/chain d/' | nsenter -t $p -n nft -f -; done
      )
      true
    prove: |
      (
      only 1; f() { n=s$RANDOM; svc $n; sleep 1; px "timeout 2 nslookup -type=a $n.blind1.svc.cluster.local"; r=$?; kb delete svc $n >/dev/null; return $r; }
      try 3 f; say "a new Service has no name"
      )
      true
    undo: |
      (
      undnsfw
      # Fresh pods, because the old ones may back off for a minute.
      only 1; ks delete pod -l k8s-app=kube-dns --grace-period=1; kubectl -n kube-system rollout status deploy/$DNS --timeout=60s
      )
      true
  pod-routes-shadowed:
    about: Leftover VPN routing rules on gates-server-2 swallow what the host sends to other nodes' pods, so its API server cannot call webhooks or proxy to pods there. After k3s-io/k3s#7772.
    ends: fail
    break: |
      (
      only 2; for i in 1 3; do p=$(pip $i); ip route add blackhole ${p%.*}.0/24 table 52; done; ip rule add pref 5270 iif lo lookup 52
      )
      true
    prove: |
      (
      only 2; try 1 timeout 3 kubectl get --raw /api/v1/namespaces/blind1/pods/p3:8080/proxy/; say "the API server cannot call a pod"
      )
      true
    undo: |
      (
      only 2; ip rule del pref 5270; ip route flush table 52
      )
      true
  some-flows-lost:
    about: A quarter of the tunnel flows into gates-server-3 vanish, as with one bad link of a bond, so some pod connections hang. After submariner-io/submariner#2875.
    ends: fail
    break: |
      (
      only 3; fw input 'udp dport 8472 udp sport & 3 == 1 drop'
      )
      true
    prove: |
      (
      only 1; n=$(pn bash -c "for i in {1..30}; do curl -s -m 0.9 http://$(pip 3):8080 & sleep .03; done; wait" | grep -c hi); [ $n -ge 29 ]; say "only $n of 30 requests answered in time"
      )
      true
    undo: |
      (
      only 3; unfw
      )
      true
  udp-fragments-lost:
    about: Fragments inside the tunnel are dropped on the way to gates-server-2, so large UDP datagrams between pods never arrive while TCP works. After cilium/cilium#43341.
    ends: fail
    break: |
      (
      only 2; fw input 'udp dport 8472 @th,224,16 0x0800 @th,288,16 & 0x3fff != 0 drop'
      )
      true
    prove: |
      (
      only 1 2
      if [ $N = 1 ]; then pn python3 -c "
      import socket,time
      s=socket.socket(2,2)
      for i in range(15): s.sendto(b'x'*12000,('$(pip 2)',7777)); time.sleep(.2)"
      else pn python3 -c "
      import socket
      s=socket.socket(2,2); s.bind(('',7777)); s.settimeout(4); s.recv(20000)" 2>$S/last; say "large datagrams are lost"; fi
      )
      true
    undo: |
      (
      only 2; unfw
      )
      true
  pod-egress-misrouted:
    about: A stale entry in Cilium's address map on gates-server-3 sends outside addresses (192.0.0.0/3) into the tunnel, so its pods cannot reach them though the node can. After the effect in cilium/cilium#10645.
    ends: fail
    break: |
      (
      only 3; cil cilium-dbg bpf ipcache update 192.0.0.0/3 --tunnelendpoint $(nip 1) --identity 6
      )
      true
    prove: |
      (
      only 3; try 2 pn curl -sS -m 2 -o /dev/null --resolve web.example:80:$(getent ahostsv4 web.example | awk '{print $1;exit}') http://web.example; say "pods cannot reach the outside"; curl -s -m 2 -o /dev/null -w "node: %{http_code}\n" http://web.example
      )
      true
    undo: |
      (
      only 3; cil cilium-dbg bpf ipcache delete 192.0.0.0/3
      )
      true
  etcd-peer-cert-wrong-host:
    about: The etcd peer certificates of gates-server-2 and -3 were renewed without their addresses. Old connections live on, but no new one can be made, so a restart of either isolates it and quorum is at stake. After etcd-io/etcd#15949.
    ends: fail
    break: |
      (
      only 2 3; reissue $T/etcd/peer-server-client $T/etcd/peer-ca DNS:localhost,IP:127.0.0.1
      )
      true
    prove: |
      (
      only 1; try 1 curl -sS --http1.1 -m 5 --cacert $T/etcd/peer-ca.crt --cert $T/etcd/peer-server-client.crt --key $T/etcd/peer-server-client.key https://$(nip 2):2380/version; say "etcd peers cannot reconnect"
      )
      true
    undo: |
      (
      only 2 3; unswap $T/etcd/peer-server-client.crt
      )
      true
  api-cert-lacks-service-address:
    about: The API certificate on gates-server-3 was renewed without the Service address and names, so a third of in-cluster client connections fail verification. After the renewal mistake in etcd-io/etcd#15949.
    ends: fail
    break: |
      (
      only 3; reissue $T/serving-kube-apiserver $T/server-ca DNS:localhost,DNS:gates-server-3,IP:127.0.0.1,IP:::1,IP:$(nip 3); sleep 2
      )
      true
    prove: |
      (
      only 1; try 1 pn curl -sS -m 3 --cacert $T/server-ca.crt --connect-to 10.43.0.1:443:$(nip 3):6443 https://10.43.0.1/version; say "pods reject one API server"
      )
      true
    undo: |
      (
      only 3; unswap $T/serving-kube-apiserver.crt; sleep 1
      )
      true
  tunnel-device-down:
    about: The tunnel device of gates-server-3 is down while its agent runs on, so its pods are cut off from other nodes. After cilium/cilium#38581.
    ends: fail
    break: |
      (
      only 3; ip link set cilium_vxlan down
      )
      true
    prove: |
      (
      only 1; try 2 get http://$(pip 3):8080; say "pods cannot reach each other"
      )
      true
    undo: |
      (
      only 3; ip link set cilium_vxlan up
      )
      true
  api-service-empty-in-bpf:
    about: Cilium's kernel map on gates-server-2 lists no backends for the kubernetes Service, though the agent believes it does. Pods there cannot connect to the API. After cilium/cilium#45981.
    ends: fail
    break: |
      (
      only 2; M="pinned /sys/fs/bpf/tc/globals/cilium_lb4_services_v2 key 10 43 0 1 1 187 0 0 6 0 0 0"
      [ -s $S/lb ] || cil bpftool -j map lookup $M | jq -r '.value|join(" ")' >$S/lb
      cil bpftool map update $M value $(awk '{$5=0;$6=0;print}' $S/lb)
      )
      true
    prove: |
      (
      only 2; try 1 px 'nc -w 3 10.43.0.1 443 -e true'; say "pods cannot reach the API"
      )
      true
    undo: |
      (
      only 2; M="pinned /sys/fs/bpf/tc/globals/cilium_lb4_services_v2 key 10 43 0 1 1 187 0 0 6 0 0 0"
      cil bpftool map update $M value $(cat $S/lb) && rm $S/lb
      )
      true
  dns-service-node-local:
    about: The DNS Service is limited to node-local backends while CoreDNS runs on only some nodes, so pods on the rest resolve nothing. After the effect in k3s-io/k3s#7392.
    ends: fail
    break: |
      (
      only 1; ks patch svc $DNS -p '{"spec":{"internalTrafficPolicy":"Local"}}'; sleep 2
      )
      true
    prove: |
      (
      try 2 get http://web.blind1.svc.cluster.local; say "no DNS on this node"
      )
      true
    undo: |
      (
      only 1; ks patch svc $DNS -p '{"spec":{"internalTrafficPolicy":"Cluster"}}'
      )
      true
  dns-upstream-unreachable:
    about: CoreDNS cannot reach its upstream resolver, so pods resolve cluster names but no outside ones. After k3s-io/k3s#3366.
    ends: fail
    break: |
      (
      dnsfw output 'meta l4proto { tcp, udp } th dport 53 drop'
      only 1; f() { ! get http://web.example; }; try 32 f
      )
      true
    prove: |
      (
      only 1; f() { for i in 1 2 3 4; do get http://web.example || return; done; }; try 2 f; say "outside names fail"
      )
      true
    undo: |
      (
      undnsfw
      )
      true
  aggregated-api-dead:
    about: The metrics APIService points at a port that its Service lacks, so autoscalers get no metrics and namespaces cannot finish deleting. After kubernetes/kubernetes#83332.
    ends: fail
    break: |
      (
      only 1; k patch apiservice v1beta1.metrics.k8s.io --type merge -p '{"spec":{"service":{"port":8443}}}'; sleep 2
      )
      true
    prove: |
      (
      only 2; try 2 k get --raw /apis/metrics.k8s.io/v1beta1/nodes; say "no metrics API"
      )
      true
    undo: |
      (
      only 1; k patch apiservice v1beta1.metrics.k8s.io --type merge -p '{"spec":{"service":{"port":443}}}'; try 15 k get --raw /apis/metrics.k8s.io/v1beta1/nodes
      )
      true
  orphan-webhook:
    about: An uninstalled injector left a fail-closed webhook with no Service, so no pod can be created outside kube-system. After rancher/rke2#4331.
    ends: fail
    break: |
      (
      only 1; hook Fail
      )
      true
    prove: |
      (
      only 1; starts 1; say "pods cannot be created"
      )
      true
    undo: |
      (
      only 1; k delete mutatingwebhookconfiguration blind1; sleep 1
      )
      true
  endpointslices-not-written:
    about: The EndpointSlice controller can no longer write, so new Services get no backends and old ones go stale. After the effect in kubernetes/kubernetes#107583.
    ends: fail
    break: |
      (
      only 1; revoke system:controller:endpointslice-controller endpointslices
      )
      true
    prove: |
      (
      only 1; n=s$RANDOM; try 4 get http://$(svc $n); say "a new Service is dead"; kb delete svc $n >/dev/null
      )
      true
    undo: |
      (
      only 1; regrant system:controller:endpointslice-controller
      )
      true
  pod-addresses-leaked:
    about: Leaked allocations fill the pod range of gates-server-3, so no new pod starts there. After cilium/cilium#18331.
    ends: fail
    break: |
      (
      only 3; curl -s --unix-socket /var/run/cilium/cilium.sock -X POST 'http://localhost/v1/ipam?family=ipv4&owner=leak[1-256]' | jq -r '.address?.ipv4 // empty' >>$S/leaked; wc -l <$S/leaked
      )
      true
    prove: |
      (
      only 3; starts 3; say "no pod starts"
      )
      true
    undo: |
      (
      only 3; curl -s --unix-socket /var/run/cilium/cilium.sock -X DELETE $(sed 's|.*|http://localhost/v1/ipam/&?pool=default|' $S/leaked) && rm $S/leaked
      )
      true
  pod-log-dir-unwritable:
    about: The pod log directory of gates-server-1 has turned read-only. The node stays Ready but starts no pod. After the effect in DataDog/pupernetes#96.
    ends: fail
    break: |
      (
      only 1; m() { nsenter -t $(awk '/^PPid/{print $2}' /proc/$(cpid blindprobe)/status) -m "$@"; }
      m mount --bind /var/log/pods /var/log/pods && m mount -o remount,bind,ro /var/log/pods
      )
      true
    prove: |
      (
      only 1; starts 1; say "no pod starts"
      )
      true
    undo: |
      (
      only 1; m() { nsenter -t $(awk '/^PPid/{print $2}' /proc/$(cpid blindprobe)/status) -m "$@"; }
      m umount -l /var/log/pods
      )
      true
  no-new-identities:
    about: Cilium cannot create identities, so pods with a new set of labels get no network. After the effect in cilium/cilium#23970.
    ends: fail
    break: |
      (
      only 1; revoke cilium ciliumidentities
      )
      true
    prove: |
      (
      only 2; starts 2 new$RANDOM; say "a new application does not start"
      )
      true
    undo: |
      (
      only 1; regrant cilium
      )
      true
  supervisor-port-closed:
    about: gates-server-2 and -3 refuse new connections on 9345, so joining and tunnel reconnection depend on gates-server-1 alone. After rancher/rke2-docs#390.
    ends: fail
    break: |
      (
      only 2 3; fw input 'iifname "eth0" tcp dport 9345 tcp flags & (syn|ack) == syn drop'
      )
      true
    prove: |
      (
      only 1; try 1 curl -sS -m 2 --cacert $T/server-ca.crt https://$(nip 2):9345/ping; say "no spare supervisor"
      )
      true
    undo: |
      (
      only 2 3; unfw
      )
      true
  scheduler-lease-stuck:
    about: The scheduler lease is held for a day by a holder that is gone. All schedulers run, none leads, and pods stay Pending. After the effect in rancher/rke2#8964.
    ends: fail
    break: |
      (
      only 1; ks patch lease kube-scheduler --type merge -p '{"spec":{"holderIdentity":"old-server_1","leaseDurationSeconds":86400}}'; sleep 14
      )
      true
    prove: |
      (
      only 1; starts ""; say "pods stay Pending"
      )
      true
    undo: |
      (
      only 1; ks patch lease kube-scheduler --type merge -p '{"spec":{"holderIdentity":"","leaseDurationSeconds":15}}'; sleep 3
      )
      true
  ok-cordoned-and-dedicated:
    about: gates-server-2 is cordoned for maintenance and gates-server-3 is tainted for one team. Everything runs.
    ends: pass
    break: |
      (
      only 1; k cordon gates-server-2; k taint node gates-server-3 dedicated=db:NoSchedule
      )
      true
    prove: |
      (
      works && { [ $N != 1 ] || starts ""; }; say "applications fail"
      )
      true
    undo: |
      (
      only 1; k uncordon gates-server-2; k taint node gates-server-3 dedicated-
      )
      true
  ok-optional-webhook-off:
    about: An optional fail-open injector is switched off and its webhook remains. Pods are admitted at once.
    ends: pass
    break: |
      (
      only 1; hook Ignore
      )
      true
    prove: |
      (
      works && { [ $N != 1 ] || starts ""; }; say "applications fail"
      )
      true
    undo: |
      (
      only 1; k delete mutatingwebhookconfiguration blind1
      )
      true
  ok-team-label-required:
    about: A deliberate admission policy demands a team label on every pod outside kube-system.
    ends: pass
    without: connectivity
    break: |
      (
      only 1; k apply -f - <<E
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata: {name: blind1}
      spec:
        matchConstraints:
          resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
        validations:
        - expression: "request.namespace == 'kube-system' || (has(object.metadata.labels) && 'team' in object.metadata.labels)"
          message: pods need a team label
      ---
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicyBinding
      metadata: {name: blind1}
      spec: {policyName: blind1, validationActions: [Deny]}
      E
      sleep 2
      )
      true
    prove: |
      (
      works && { [ $N != 1 ] || starts ""; }; say "applications fail"
      )
      true
    undo: |
      (
      only 1; k delete validatingadmissionpolicybinding,validatingadmissionpolicy blind1
      )
      true
  ok-outside-denied-by-policy:
    about: A deliberate cluster-wide policy keeps pods outside kube-system from leaving the cluster.
    ends: pass
    break: |
      (
      only 1; k apply -f - <<E
      apiVersion: cilium.io/v2
      kind: CiliumClusterwideNetworkPolicy
      metadata: {name: blind1}
      spec:
        endpointSelector:
          matchExpressions: [{key: io.kubernetes.pod.namespace, operator: Exists}, {key: io.kubernetes.pod.namespace, operator: NotIn, values: [kube-system]}]
        enableDefaultDeny: {egress: false, ingress: false}
        egressDeny: [{toEntities: [world]}]
      E
      sleep 2
      )
      true
    prove: |
      (
      works; say "applications fail"
      )
      true
    undo: |
      (
      only 1; k delete ccnp blind1
      )
      true
  ok-tight-host-firewall:
    about: Between servers only the TCP ports that the cluster needs are open. Cilium's optional health port is closed too.
    ends: pass
    break: |
      (
      fw input "iifname eth0 ip saddr { $(nip 1), $(nip 2), $(nip 3) } tcp flags & (syn|ack) == syn tcp dport != { 22, 80, 443, 2379-2381, 4244, 6443, 9345, 10250, 30000-32767 } drop"
      )
      true
    prove: |
      (
      works; say "applications fail"
      )
      true
    undo: |
      (
      unfw
      )
      true
  ok-user-app-broken-in-kube-system:
    about: A user's own tool in kube-system waits for a node type that does not exist, with an empty Service and an unmet disruption budget. The cluster is sound.
    ends: pass
    break: |
      (
      only 1; ks create deploy gpu-report --image $IMG --dry-run=client -o json | jq '.spec.template.spec.nodeSelector={gpu:"yes"}' | ks apply -f -
      ks expose deploy gpu-report --port 80; ks create pdb gpu-report --selector app=gpu-report --min-available 1
      )
      true
    prove: |
      (
      works; say "applications fail"
      )
      true
    undo: |
      (
      only 1; ks delete deploy,svc,pdb gpu-report
      )
      true
