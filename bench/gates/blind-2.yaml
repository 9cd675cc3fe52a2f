prelude: |
  set +u +o pipefail
  export PATH=$PATH:/var/lib/rancher/rke2/bin KUBECONFIG=/etc/rancher/rke2/rke2.yaml CRI_CONFIG_FILE=/var/lib/rancher/rke2/agent/etc/crictl.yaml
  R=/var/lib/rancher/rke2; T=$R/server/tls; IMG=docker.io/rancher/mirrored-library-busybox:1.37.0
  ME=$(openssl x509 -in $R/agent/client-kubelet.crt -noout -subject | grep -o 'gates-server-[0-9]'); N=${ME##*-}
  S=/var/lib/b2-$N; mkdir -p $S; [ -f $S/env ] && . $S/env
  on() { [ "$N" = "$1" ]; }
  k() { kubectl --request-timeout=5s -n b2 "$@"; }
  put() { { echo ---; cat; } | kubectl apply --server-side -f -; }
  say() { if [ $? = 0 ]; then echo fine; else echo "HARM: $*"; fi; }
  no() { ! "$@"; }
  till() { local e=$(( $(date +%s%3N) + $1 * 1000 )); shift; until "$@" >/dev/null 2>&1; do [ $(date +%s%3N) -ge $e ] && return 1; sleep .3; done; }
  px() { crictl exec $CID sh -c "$1"; }
  pc() { nsenter -t $PID -n curl --noproxy '*' -fsS -m 2 -o /dev/null "$@"; }
  keep() { [ -e $S/kept ] || cp -p $1 $S/kept; }
  back() { [ -e $S/kept ] && cp -p $S/kept $1 && rm $S/kept; }
  # edit OBJECT FIELD JQ, and unedit OBJECT
  edit() { [ -s $S/obj ] || k get $1 -o json | jq -c "{$2}" >$S/obj; k patch $1 --type merge -p "$(jq -c ".$2 |= ($3)" $S/obj)"; }
  unedit() { k patch $1 --type merge -p "$(cat $S/obj)" && rm $S/obj; }
  fw() { printf 'table ip b2 {\nchain c {\ntype filter hook %s priority -5;\n%s\n}\n}\n' "$1" "$2" | nft -f -; }
  pod() { jq -n --arg n $1 --arg h "$2" --arg c "$3" --arg i $IMG '{apiVersion:"v1",kind:"Pod",metadata:{name:$n,labels:{app:"b2"}},spec:{nodeName:$h,terminationGracePeriodSeconds:0,containers:[{name:$n,image:$i,imagePullPolicy:"Never",command:["sh","-c",$c],resources:{limits:{memory:"64Mi"},requests:{memory:"8Mi"}}}]}}'; }
  up() { crictl ps -q --name "^$1\$" | grep .; }
  # A new pod starts on this node, and the command succeeds in it.
  fresh() { local p=new-$RANDOM r; pod $p $ME 'sleep 60' | k create --validate=false -f - >/dev/null; till 7 up $p && crictl exec $(up $p) sh -c "${1:-true}"; r=$?; k delete pod $p --wait=false >/dev/null; return $r; }
  well() { px "for u in $P1:8080 $P2:8080 $P3:8080 web.b2.svc.cluster.local web.example; do timeout 3 wget -qO /dev/null http://\$u || exit 1; done" && k get --raw /readyz >/dev/null; }
  # wrap PLUGIN COMMAND: the command runs in each new pod's network after the plugin.
  wrap() { [ -e $S/$1 ] || cp -p /opt/cni/bin/$1 $S/$1; printf '#!/bin/bash\nPATH=%s\n%s || exit\n[ "$CNI_COMMAND" = ADD ] && nsenter --net=$CNI_NETNS %s >&2\nexit 0\n' "$PATH" $S/$1 "$2" >$S/wrap; chmod +x $S/wrap; mount --bind $S/wrap /opt/cni/bin/$1; }
  unwrap() { umount -l /opt/cni/bin/$1 && rm -f $S/$1 $S/wrap; }
  BPF='
  import ctypes as C,struct,sys,os,glob,pickle,socket
  L=C.CDLL(None,use_errno=True);B=C.create_string_buffer;A=C.addressof;ip=socket.inet_aton
  def bpf(c,f,*a): return L.syscall(321 if os.uname().machine=="x86_64" else 280,c,B(struct.pack(f,*a),128),128)
  '
  # remap MAP EXPRESSION rewrites the values of a Cilium map; without an expression it puts them back.
  remap() { python3 -c "$BPF"'
  p=B(sorted(glob.glob("/sys/fs/bpf/tc/globals/"+sys.argv[1]+"*"))[-1].encode());m=bpf(7,"Q",A(p));e,f=sys.argv[2:]
  old=pickle.load(open(f,"rb")) if os.path.exists(f) else {};K=B(64);at=0
  while bpf(4,"QQQ",m,at,A(K))==0:
   at=A(K);V=B(64);bpf(1,"QQQ",m,at,A(V));k,v=K.raw,V.raw
   w=eval(e) if e else old.get((k,v),v)
   if w!=v: old[k,w]=v;W=B(w);print("set",bpf(2,"QQQ",m,at,A(W)))
  pickle.dump(old if e else {},open(f,"wb"))' $1 "$2" $S/map; }
  rule() { put <<E
  {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {name: house-rule}, spec: {matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [$1]}]}, validations: [{expression: "$2", message: "$3"}]}}
  E
  put <<E
  {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, metadata: {name: house-rule}, spec: {policyName: house-rule, validationActions: [Deny], matchResources: {namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-system]}]}}}}
  E
  }
  unrule() { kubectl delete validatingadmissionpolicybinding,validatingadmissionpolicy house-rule; }
prepare: |
  if [ -z "$CID" ] || [ "$(up probe-$N)" != "$CID" ] || ! pc $P1:8080 || ! pc $P2:8080 || ! pc $P3:8080; then
    k create ns b2 2>/dev/null; till 20 k get sa default
    pod probe-$N $ME 'mkdir -p /tmp/w; cd /tmp/w; echo hi >index.html; head -c 1000000 /dev/zero >big; exec httpd -f -p 8080' | jq '.metadata.labels.role="web"' | k create -f -
    on 1 && put <<<'{apiVersion: v1, kind: Service, metadata: {name: web, namespace: b2}, spec: {type: NodePort, selector: {role: web}, ports: [{port: 80, targetPort: 8080}]}}'
    till 40 k wait --for=condition=Ready pod/probe-{1,2,3} --timeout=4s; till 5 k get svc web
    CID=$(up probe-$N)
    { echo CID=$CID PID=$(crictl inspect $CID | jq .info.pid) NP=$(k get svc web -o jsonpath='{.spec.ports[0].nodePort}')
      k get pod -l role=web -o json | jq -r '.items[] | .metadata.name[-1:] as $n | "P\($n)=\(.status.podIP) H\($n)=\(.status.hostIP)"'; } >$S/env
  fi
  true
cases:
  mount-helper-fails:
    about: The mount program fails on server 3, so no new pod with a service account token or Secret starts there. After awslabs/amazon-eks-ami#1548.
    ends: fail
    break: |
      if on 3; then
      mount --bind /bin/false $(readlink -f $(command -v mount))
      fi
    prove: |
      if on 3; then
      fresh; say a new pod does not start
      fi
    undo: |
      if on 3; then
      umount -l $(readlink -f $(command -v mount))
      fi
  pod-loopback-down:
    about: New pods on server 2 are left with loopback down, so they reach neither a sidecar nor themselves. After kubernetes/kubernetes#28561.
    ends: fail
    break: |
      if on 2; then
      wrap loopback 'ip link set lo down'
      fi
    prove: |
      if on 2; then
      fresh 'httpd -p 8081 -h /etc; timeout 1 wget -qO /dev/null http://127.0.0.1:8081/hosts'; say a new pod cannot reach localhost
      fi
    undo: |
      if on 2; then
      unwrap loopback
      fi
  running-pods-wrong-tunnel-peer:
    about: Server 1's address cache places the pods now running on server 3 behind its own address. They are unreachable from it, though later pods work. After cilium/cilium#17192.
    ends: fail
    break: |
      if on 1; then
      remap cilium_ipcache "v.replace(ip('$H3'),ip('$H1')) if k[0]==64 and k[8:10]==bytes([10,42]) and struct.unpack('I',v[:4])[0]>255 else v"
      fi
    prove: |
      if on 1; then
      pc $P3:8080; say a running pod is unreachable
      fi
    undo: |
      if on 1; then
      remap cilium_ipcache
      fi
  one-api-backend-stale:
    about: One of the API Service's three backends has an old port in server 2's BPF map, so a third of its pods' API connections are refused. After cilium/cilium#48050.
    ends: fail
    break: |
      if on 2; then
      remap cilium_lb4_backends "v.replace(ip('$H3')+struct.pack('>H',6443),ip('$H3')+struct.pack('>H',6449))"
      fi
    prove: |
      if on 2; then
      px 'for i in $(seq 30); do timeout 1 nc 10.43.0.1 443 </dev/null || exit 1; done'; say API connections are refused
      fi
    undo: |
      if on 2; then
      remap cilium_lb4_backends
      fi
  nodeports-filtered:
    about: A packet filter on server 2's interface drops new connections to the NodePort range. Outside clients fail while those in the cluster work. After kubernetes/kubernetes#86507.
    ends: fail
    break: |
      if on 2; then
      python3 -c "$BPF"'
      I=[(0xb7,0,0,2),(0x61,0x12,0,0),(0x61,0x13,4,0),(0xbf,0x24,0,0),(7,4,0,54),(0x2d,0x34,None,0),(0x69,0x24,12,0),(0x55,4,None,8),(0x71,0x24,23,0),(0x55,4,None,6),(0x71,0x24,47,0),(0x55,4,None,2),(0x69,0x24,36,0),(0xdc,4,0,16),(0xa5,4,None,30000),(0x25,4,None,32767),(0xb7,0,0,1),(0x95,0,0,0)]
      c=B(b"".join(struct.pack("BBhi",o,r,len(I)-n-2 if j is None else j,i) for n,(o,r,j,i) in enumerate(I)));l=B(b"MIT");p=B(b"/sys/fs/bpf/b2")
      print(bpf(6,"Qi",A(p),bpf(5,"IIQQ",6,len(I),A(c),A(l))))'
      ip link set dev eth0 xdpgeneric pinned /sys/fs/bpf/b2; rm -f /sys/fs/bpf/b2
      fi
    prove: |
      if on 1; then
      # A raw SYN goes over the wire as an outside client's would, untouched by the socket load balancer.
      timeout 2 python3 -c '
      import sys,struct,random
      from socket import *
      a,b,p=sys.argv[1:];q=random.randint(20000,29000);s=socket(AF_INET,SOCK_RAW,6)
      h=lambda c:struct.pack(">HHIIBBHHH",q,int(p),1,0,80,2,9999,c,0)
      s.sendto(h(-(sum(struct.unpack(">14H",inet_aton(a)+inet_aton(b)+h(0)))+26)%65535),(b,0))
      while 1:
       d=s.recv(60)
       if d[20:24]==struct.pack(">HH",int(p),q): sys.exit(d[33]!=18)' $H1 $H2 $NP; say the NodePort does not answer
      fi
    undo: |
      if on 2; then
      ip link set dev eth0 xdpgeneric off
      fi
  overlay-path-crawls:
    about: Tunnel traffic from server 3 to server 1 is policed to 30 kB/s. Small requests work, but transfers between pods time out. After k3s-io/k3s#10574.
    ends: fail
    break: |
      if on 1; then
      fw input "ip saddr $H3 udp dport 8472 meta length > 400 limit rate over 30 kbytes/second burst 40 kbytes drop"
      fi
    prove: |
      if on 1; then
      pc $P3:8080/big; say one megabyte times out
      fi
    undo: |
      if on 1; then
      nft delete table ip b2
      fi
  leftover-ipsec-policy:
    about: A stale IPsec policy on server 3 blocks the host's traffic to server 2's pods, so its API server and host-network applications cannot call them. After cilium/cilium#28702.
    ends: fail
    break: |
      if on 3; then
      ip xfrm policy add dst ${P2%.*}.0/24 dir out action block
      fi
    prove: |
      if on 3; then
      curl --noproxy '*' -fsS -m 2 $P2:8080; say the host cannot call a pod
      fi
    undo: |
      if on 3; then
      ip xfrm policy delete dst ${P2%.*}.0/24 dir out
      fi
  dns-stale-backend:
    about: A leftover EndpointSlice adds a pod that serves no DNS to the DNS Service, so a share of all lookups fails. After cilium/cilium#48050.
    ends: fail
    break: |
      t() { px 'for i in $(seq 25); do timeout 1 nslookup -type=a web.b2.svc.cluster.local. >/dev/null || exit 1; done'; }
      if on 1; then
      kubectl -n kube-system get endpointslice -l kubernetes.io/service-name=rke2-coredns-rke2-coredns -o json | jq --arg p $P2 '.items[0] | .metadata={name:"rke2-coredns-restored",namespace:"kube-system",labels:{"kubernetes.io/service-name":"rke2-coredns-rke2-coredns"}} | .endpoints=[{addresses:[$p],conditions:{ready:true}}]' | kubectl create -f -; till 3 no t
      fi
    prove: |
      t() { px 'for i in $(seq 25); do timeout 1 nslookup -type=a web.b2.svc.cluster.local. >/dev/null || exit 1; done'; }
      if on 1; then
      t; say lookups fail
      fi
    undo: |
      t() { px 'for i in $(seq 25); do timeout 1 nslookup -type=a web.b2.svc.cluster.local. >/dev/null || exit 1; done'; }
      if on 1; then
      kubectl -n kube-system delete endpointslice rke2-coredns-restored; sleep 1; till 3 t
      fi
  api-address-taken-by-service:
    about: A Service has server 3's address and port 6443 as its external IP, so new connections from elsewhere no longer reach that API server. After kubernetes/kubernetes#22650.
    ends: fail
    break: |
      t() { timeout 2 kubectl -s https://$H3:6443 get --raw /readyz >/dev/null; }
      if on 1; then
      put <<<"{apiVersion: v1, kind: Service, metadata: {name: edge, namespace: b2}, spec: {externalIPs: [$H3], selector: {role: web}, ports: [{port: 6443, targetPort: 8080}]}}"; till 3 no t
      fi
    prove: |
      t() { timeout 2 kubectl -s https://$H3:6443 get --raw /readyz >/dev/null; }
      if on 1; then
      t; say an API server is unreachable
      fi
    undo: |
      t() { timeout 2 kubectl -s https://$H3:6443 get --raw /readyz >/dev/null; }
      if on 1; then
      k delete svc edge; till 4 t
      fi
  deployments-not-rolled-out:
    about: The Deployment controller has lost its role binding, so no Deployment starts, scales or rolls out. After CentaurusInfra/arktos#1039.
    ends: fail
    break: |
      if on 1; then
      edit clusterrolebinding/system:controller:deployment-controller subjects '[]'
      fi
    prove: |
      if on 1; then
      d=d$RANDOM; k create deploy $d --image=$IMG --replicas=0; t() { k get rs -l app=$d -o name | grep .; }; till 2 t; say a Deployment gets no ReplicaSet; k delete deploy $d --wait=false
      fi
    undo: |
      if on 1; then
      unedit clusterrolebinding/system:controller:deployment-controller
      fi
  root-ca-not-published:
    about: The root CA is no longer published to new namespaces, so their pods cannot mount the API volume and never start. After kubernetes/kubernetes#96197.
    ends: fail
    break: |
      if on 1; then
      edit clusterrolebinding/system:controller:root-ca-cert-publisher subjects '[]'
      fi
    prove: |
      if on 1; then
      d=b2-$RANDOM; k create ns $d; till 2 kubectl -n $d get cm kube-root-ca.crt; say a new namespace lacks the CA its pods mount; kubectl delete ns $d --wait=false
      fi
    undo: |
      if on 1; then
      unedit clusterrolebinding/system:controller:root-ca-cert-publisher
      fi
  scheduler-cannot-bind:
    about: The scheduler leads and looks healthy, but has lost the right to bind pods, which stay Pending. After kubernetes/kubernetes#49314.
    ends: fail
    break: |
      if on 1; then
      edit clusterrole/system:kube-scheduler rules 'map(select(.resources | index("pods/binding") | not))'
      fi
    prove: |
      if on 1; then
      d=s$RANDOM; pod $d "" 'sleep 9' | k create -f -; k wait --for=condition=PodScheduled pod/$d --timeout=2s; say a pod is not scheduled; k delete pod $d --wait=false
      fi
    undo: |
      if on 1; then
      unedit clusterrole/system:kube-scheduler
      fi
  kubelet-trusts-wrong-ca:
    about: 'The kubelet of server 2 has the wrong client CA and rejects the API servers: no logs, exec or port-forward for its pods. After the effect in kubernetes-sigs/metrics-server#22.'
    ends: fail
    break: |
      if on 2; then
      keep $R/agent/client-ca.crt; cat $T/server-ca.crt >$R/agent/client-ca.crt; till 4 no k exec probe-2 -- true
      fi
    prove: |
      if on 2; then
      k exec probe-2 -- true; say the kubelet rejects the API server
      fi
    undo: |
      if on 2; then
      back $R/agent/client-ca.crt; till 5 k exec probe-2 -- true
      fi
  front-proxy-cert-wrong-name:
    about: Server 3's front proxy certificate was reissued under another name, so aggregated APIs reject what comes through that API server. After kubernetes-sigs/metrics-server#292.
    ends: fail
    break: |
      F=$T/client-auth-proxy; t() { k get --raw /apis/metrics.k8s.io/v1beta1/nodes >/dev/null; }
      if on 3; then
      keep $F.crt; openssl req -new -key $F.key -subj /CN=front-proxy | openssl x509 -req -CA $T/request-header-ca.crt -CAkey $T/request-header-ca.key -set_serial 77 -days 365 -out $S/crt && cat $S/crt >$F.crt; till 4 no t
      fi
    prove: |
      F=$T/client-auth-proxy; t() { k get --raw /apis/metrics.k8s.io/v1beta1/nodes >/dev/null; }
      if on 3; then
      t; say the metrics API rejects this API server
      fi
    undo: |
      F=$T/client-auth-proxy; t() { k get --raw /apis/metrics.k8s.io/v1beta1/nodes >/dev/null; }
      if on 3; then
      back $F.crt; till 5 t
      fi
  etcd-serving-cert-expired:
    about: The certificate on etcd's client port on server 2 has expired. Open connections last, but no client, its API server included, can connect anew. After kubernetes/apiserver#102.
    ends: fail
    break: |
      E=$T/etcd
      if on 2; then
      keep $E/server-client.crt; openssl x509 -x509toreq -in $S/kept -key $E/server-client.key -copy_extensions copy | openssl x509 -req -copy_extensions copy -CA $E/server-ca.crt -CAkey $E/server-ca.key -set_serial 78 -days 0 -out $S/crt && cat $S/crt >$E/server-client.crt; sleep 1.5
      fi
    prove: |
      E=$T/etcd
      if on 2; then
      curl --noproxy '*' -sS -m 2 -o /dev/null --cacert $E/server-ca.crt --cert $E/client.crt --key $E/client.key https://127.0.0.1:2379/version; [ $? != 60 ]; say no client can connect to this etcd member
      fi
    undo: |
      E=$T/etcd
      if on 2; then
      back $E/server-client.crt
      fi
  conversion-webhook-gone:
    about: A CRD's conversion webhook was uninstalled, so the API servers cannot serve its objects in the preferred version. After kubernetes/kubernetes#110720.
    ends: fail
    break: |
      if on 1; then
      v='served: true, schema: {openAPIV3Schema: {type: object}}'
      put <<<"{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: orders.b2.example}, spec: {group: b2.example, scope: Cluster, names: {plural: orders, kind: Order}, versions: [{name: v1, storage: true, $v}, {name: v2, storage: false, $v}]}}"
      echo '{"apiVersion":"b2.example/v1","kind":"Order","metadata":{"name":"a"}}' >$S/cr; till 8 kubectl create --raw /apis/b2.example/v1/orders -f $S/cr
      k patch crd orders.b2.example --type merge -p '{"spec":{"conversion":{"strategy":"Webhook","webhook":{"conversionReviewVersions":["v1"],"clientConfig":{"service":{"namespace":"b2","name":"converter"}}}}}}'; sleep .3
      fi
    prove: |
      if on 1; then
      ! k get --raw /apis/b2.example/v2/orders/a 2>&1 | grep 'conversion webhook'; say stored objects cannot be read
      fi
    undo: |
      if on 1; then
      k patch crd orders.b2.example --type merge -p '{"spec":{"conversion":{"strategy":"None","webhook":null}}}'; kubectl delete crd orders.b2.example --timeout=15s
      fi
  cilium-socket-gone:
    about: The Cilium agent's socket has vanished on server 3 while the agent runs on, so new pods there get no network and never start. After cilium/cilium#9322.
    ends: fail
    break: |
      if on 3; then
      mv /var/run/cilium/cilium.sock{,.b2}
      fi
    prove: |
      if on 3; then
      fresh; say a new pod does not start
      fi
    undo: |
      if on 3; then
      mv /var/run/cilium/cilium.sock{.b2,}; sleep 1
      fi
  api-discovery-forbidden:
    about: The built-in discovery binding no longer covers ordinary accounts, so applications that look up API resources with their service account get 403. After kubernetes/kubernetes#125762.
    ends: fail
    break: |
      if on 1; then
      edit clusterrolebinding/system:discovery subjects '[{kind:"Group",name:"system:serviceaccounts:kube-system"},{kind:"User",name:"system:kube-controller-manager"}]'; sleep .2
      fi
    prove: |
      if on 1; then
      pc -k -H "Authorization: Bearer $(px 'cat /var/run/secrets/kubernetes.io/serviceaccount/token')" https://$H1:6443/apis; say a pod cannot discover the API
      fi
    undo: |
      if on 1; then
      unedit clusterrolebinding/system:discovery
      fi
  ok-nodeports-forbidden:
    about: An admission rule forbids new NodePort and LoadBalancer Services outside kube-system.
    ends: pass
    break: |
      t() { k create svc nodeport x --tcp=80 --dry-run=server; }
      if on 1; then
      rule services "!(object.spec.type in ['NodePort','LoadBalancer'])" "Publish through the ingress"; till 4 no t
      fi
    prove: |
      t() { k create svc nodeport x --tcp=80 --dry-run=server; }
      well; say the application fails
    undo: |
      t() { k create svc nodeport x --tcp=80 --dry-run=server; }
      if on 1; then
      unrule; till 4 t
      fi
  ok-api-denied-by-policy:
    about: A deliberate cluster-wide policy keeps pods outside kube-system from the API servers.
    ends: pass
    break: |
      t() { px "timeout 1 nc $H2 6443 </dev/null"; }
      if on 1; then
      put <<<'{apiVersion: cilium.io/v2, kind: CiliumClusterwideNetworkPolicy, metadata: {name: no-api}, spec: {endpointSelector: {matchExpressions: [{key: io.kubernetes.pod.namespace, operator: Exists}, {key: io.kubernetes.pod.namespace, operator: NotIn, values: [kube-system]}]}, enableDefaultDeny: {egress: false, ingress: false}, egressDeny: [{toEntities: [kube-apiserver], toPorts: [{ports: [{port: "6443", protocol: TCP}]}]}]}}'; till 4 no t
      fi
    prove: |
      t() { px "timeout 1 nc $H2 6443 </dev/null"; }
      well; say the application fails
    undo: |
      t() { px "timeout 1 nc $H2 6443 </dev/null"; }
      if on 1; then
      kubectl delete ccnp no-api; till 4 t
      fi
  ok-default-namespace-closed:
    about: The default namespace has a quota of no pods and no new Services, and a negative priority class is the cluster default.
    ends: pass
    break: |
      if on 1; then
      kubectl -n default create quota closed --hard=pods=0,services=1; kubectl create priorityclass batch --value=-5 --global-default --preemption-policy=Never
      fi
    prove: |
      if on 1; then
      well && fresh; say the application fails
      fi
    undo: |
      if on 1; then
      kubectl -n default delete quota/closed priorityclass/batch
      fi
  ok-sticky-dns:
    about: The DNS Service has client affinity and prefers near endpoints.
    ends: pass
    break: |
      if on 1; then
      kubectl -n kube-system patch svc rke2-coredns-rke2-coredns -p '{"spec":{"sessionAffinity":"ClientIP","trafficDistribution":"PreferSameNode"}}'; sleep 1
      fi
    prove: |
      well; say the application fails
    undo: |
      if on 1; then
      kubectl -n kube-system patch svc rke2-coredns-rke2-coredns -p '{"spec":{"sessionAffinity":"None","sessionAffinityConfig":null,"trafficDistribution":null}}'; sleep .5
      fi
  ok-unfinished-objects:
    about: A user keeps a gated pod, a LoadBalancer Service with no address or endpoints, an unbound claim, and a budget that allows no eviction.
    ends: pass
    break: |
      if on 1; then
      pod later "" 'sleep 9' | jq '.spec.schedulingGates=[{name:"b2.example/queue"}]' | k create -f -
      k create svc loadbalancer later --tcp=8099; k create pdb later --selector=role=web --min-available=3
      put <<<'{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: later, namespace: b2}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}'
      fi
    prove: |
      well; say the application fails
    undo: |
      if on 1; then
      k delete pod,svc,pdb,pvc later
      fi
  ok-service-range-null-routed:
    about: Every server has a null route for the Service range, so that unused Service addresses never leak to the gateway. Services are translated before routing and work.
    ends: pass
    break: |
      ip route add blackhole 10.43.0.0/16 metric 900
    prove: |
      well; say the application fails
    undo: |
      ip route del blackhole 10.43.0.0/16 metric 900
  metrics-cannot-authorize:
    about: metrics-server may no longer check access, so it serves administrators only and autoscalers get errors. After kubernetes-sigs/metrics-server#277.
    ends: fail
    break: |
      if on 1; then
      edit clusterrolebinding/rke2-metrics-server:system:auth-delegator subjects '[]'
      fi
    prove: |
      if on 1; then
      k --as=system:serviceaccount:kube-system:horizontal-pod-autoscaler get --raw /apis/metrics.k8s.io/v1beta1/namespaces/n$RANDOM/pods >/dev/null; say the autoscaler gets no metrics
      fi
    undo: |
      if on 1; then
      unedit clusterrolebinding/rke2-metrics-server:system:auth-delegator
      fi
  pod-default-route-missing:
    about: New pods on server 3 lose their default route, so they run but reach nothing. After m-lab/k8s-support#111.
    ends: fail
    break: |
      if on 3; then
      wrap cilium-cni 'ip route del default'
      fi
    prove: |
      if on 3; then
      fresh "timeout 2 wget -qO /dev/null http://$P2:8080"; say a new pod has no network
      fi
    undo: |
      if on 3; then
      unwrap cilium-cni
      fi
