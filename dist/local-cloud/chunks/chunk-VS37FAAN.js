import { createRequire as __createRequire } from 'node:module'; const require = __createRequire(import.meta.url);
import{a as wt,b as kt,c as z,d as Pt,e as de}from"./chunk-QKBEWUCO.js";import{a as Y}from"./chunk-CGUDQQPY.js";import{A as ut,B as mt,C as pt,E as ft,a as Z,b as X,c as Be,d as Q,f as Ue,g as Je,h as Ge,i as ee,j as Ye,k as Ze,l as Xe,m as Qe,n as et,o as tt,p as M,q as D,r as rt,t as ot,u as st,v as it,w as at,x as ct,y as dt,z as lt}from"./chunk-A23RL6PA.js";import{a as gt}from"./chunk-X2IQFOJP.js";import{a as ht,b as yt,c as ae,d as bt,e as St,g as ce}from"./chunk-GNYUWOKD.js";import{a as O,c as te,d as x,e as b,f as nt,g as v,h as j,i as N}from"./chunk-4ZDA5JG4.js";import{a as G}from"./chunk-GQ3W7U6B.js";import{f as k}from"./chunk-FE53ORIX.js";import{a as E}from"./chunk-HVDW6N7X.js";import{a as u}from"./chunk-7AOSFKWS.js";import{b as He}from"./chunk-E2TLGNLS.js";import{a as Ve}from"./chunk-YZAVHFY5.js";import{a as We,b as qe}from"./chunk-HIEPBXIH.js";import{b as Ke}from"./chunk-JPZC5YMG.js";import{a as J}from"./chunk-C366XMO4.js";import{c as ie,d as $}from"./chunk-3QRLBXPN.js";import{b as De}from"./chunk-35RN6CJ5.js";import{A as R,B as U,C as Le,c as l,i as je,k as Me,m as T,p as Fe,t as w,u as h,w as S,x as B}from"./chunk-O2TTJDDR.js";import{d as V}from"./chunk-XY7QUVLB.js";var It=V(J(),1);import{existsSync as or}from"node:fs";import{mkdir as Rt,rm as At,symlink as sr,writeFile as le}from"node:fs/promises";import{join as A}from"node:path";var Ct=`#!/bin/sh
exec /usr/local/bin/rke2 containerd "$@"
`;var vt=`#!/bin/sh
# The subset of ctr that the local cloud supports, with these two options first: ctr --address SOCKET --namespace k8s.io COMMAND\u2026
set -eu
if [ "$1 $3 $4" != '--address --namespace k8s.io' ]; then
  echo "ctr: the local cloud needs --address and --namespace k8s.io" >&2
  exit 1
fi
socket=$2
shift 4
if [ "$1 $2" = 'images import' ]; then
  exec curl -sS --fail-with-body --unix-socket "$socket" --upload-file - http://localhost/import
fi
printf '%s\\0' "$@" | curl -sS --fail-with-body --unix-socket "$socket" --data-binary @- http://localhost/ctr
echo
`;var xt=`#!/bin/sh
# The subset of crictl that the local cloud supports: ps, exec, logs, images, rmi. Like the real one, it connects to the container runtime's socket,
# whose path must be configured.
set -eu

endpoint_in() {
  while read -r key value; do
    if [ "$key" = runtime-endpoint: ]; then printf %s "$value"; fi
  done <"$1"
}

endpoint=\${CONTAINER_RUNTIME_ENDPOINT:-}
if [ -z "$endpoint" ] && [ -n "\${CRI_CONFIG_FILE:-}" ]; then
  endpoint=$(endpoint_in "$CRI_CONFIG_FILE")
fi
case "\${1:-}" in
  -r | --runtime-endpoint)
    endpoint=$2
    shift 2
    ;;
  --config | -c)
    endpoint=$(endpoint_in "$2")
    shift 2
    ;;
esac
socket=\${endpoint#unix://}
if [ ! -S "\${socket:-/run/containerd/containerd.sock}" ]; then
  echo "FATA[0000] validate service connection: validate CRI v1 runtime API for endpoint \\"unix://\${socket:-/run/containerd/containerd.sock}\\": rpc error: code = Unavailable desc = connection error: desc = \\"transport: Error while dialing: dial unix \${socket:-/run/containerd/containerd.sock}: connect: no such file or directory\\"" >&2
  exit 1
fi

ask() {
  printf '%s\\0' "$@" | curl -sS --fail-with-body --unix-socket "$socket" --data-binary @- http://localhost/crictl 2>&1
}
if answer=$(ask "$@"); then
  [ -z "$answer" ] || printf '%s\\n' "$answer"
else
  # The runtime's message, without curl's message about the HTTP status.
  printf '%s\\n' "\${answer%curl: (22)*}" >&2
  exit 1
fi
`;async function Qi(e){let t=A(u.data,"data",`${e.replace("+","-")}-local-cloud`,"bin");await Rt(t,{recursive:!0}),await Et(A(u.localCloud,"kubectl"),A(t,"kubectl"));for(let[o,s]of Object.entries({crictl:xt,ctr:vt,containerd:Ct}))await At(A(t,o),{force:!0}),await le(A(t,o),s,{mode:493});await Et(t,u.bin);let n=A(u.agent,"etc/crictl.yaml");await Rt(A(u.agent,"etc/containerd"),{recursive:!0}),await le(A(u.agent,"etc/containerd/config.toml"),`version = 3
`);let r=`unix://${A(u.containerd,"containerd.sock")}`;or(n)||await le(n,(0,It.stringify)({"runtime-endpoint":r}),{mode:384})}async function Et(e,t){await At(t,{force:!0,recursive:!0}),await sr(e,t)}var ir=h({status:h({token:l()})}),ar=3607;function na(e,t){return async({metadata:{name:n,namespace:r,uid:o},spec:s})=>{let i=`${b("v1","ServiceAccount",r)}/${s.serviceAccountName}`,a=await e.request("POST",`${i}/token`,{apiVersion:"authentication.k8s.io/v1",kind:"TokenRequest",spec:{audiences:[],expirationSeconds:ar,boundObjectRef:{apiVersion:"v1",kind:"Pod",name:n,uid:o}}});return{ca:t,token:ir.parse(a).status.token}}}import{appendFileSync as xi,existsSync as Yn,mkdirSync as Zn,writeFileSync as Ri}from"node:fs";import{dirname as Xn,join as Ei}from"node:path";var Ot=new Set(["kubernetes.io/hostname","kubernetes.io/arch","kubernetes.io/os","beta.kubernetes.io/instance-type","beta.kubernetes.io/os","beta.kubernetes.io/arch","node.kubernetes.io/instance-type","topology.kubernetes.io/region","topology.kubernetes.io/zone","failure-domain.beta.kubernetes.io/region","failure-domain.beta.kubernetes.io/zone"]),cr=/(^|\.)(kubelet|node)\.kubernetes\.io$/,dr=/(^|\.)(kubernetes|k8s)\.io$/;function Tt(e){let t=e.filter(lr).sort();if(t.length)return[`"command failed" err="failed to validate kubelet flags: unknown 'kubernetes.io' or 'k8s.io' labels specified`,`with --node-labels: [${t.join(" ")}]\\n--node-labels in the 'kubernetes.io' namespace must begin with an`,"allowed prefix (kubelet.kubernetes.io, node.kubernetes.io) or be in the specifically allowed set",`(${[...Ot].sort((n,r)=>n.localeCompare(r)).join(", ")})"`].join(" ")}function lr(e){let t=e.includes("/")?e.split("/")[0]??"":"";return dr.test(t)?!Ot.has(e)&&!cr.test(t):!1}import{existsSync as gr,readdirSync as hr,readFileSync as yr}from"node:fs";import{join as br}from"node:path";import{existsSync as ur,statSync as mr,writeFileSync as pr}from"node:fs";import{join as fr}from"node:path";function ue(e,t){let n=fr(e,".cache.json");if(!ur(n))return;let r=t.flatMap(o=>{let s=mr(o,{throwIfNoEntry:!1});return s?[[o,{size:s.size,modTime:s.mtime}]]:[]});pr(n,JSON.stringify(Object.fromEntries(r)))}var Sr=w(h({RepoTags:w(l())})),wr=[/^registry\.k8s\.io\/conformance:/,/^registry\.k8s\.io\/e2e-test-images\/agnhost:/,/^registry\.k8s\.io\/(e2e-test-images\/)?pause:/,/^index\.docker\.io\/rancher\/mirrored-pause:/,/^rancher\/(hardened-traefik|nginx-ingress-controller|hardened-multus-cni):/,/^docker\.io\/rancher\/local-path-provisioner:/],pe=e=>e.replace(/^(index\.)?docker\.io\//,"").replace(/@sha256:.*$/,""),me=e=>(gr(e)?hr(e).sort():[]).filter(t=>/\.tar(\.zst)?$/.test(t)).map(t=>br(e,t));function $t(e=u.images,t=ie){let n=i=>zt(i,t),r=me(e),o=new Set(r.slice(0,-1).flatMap(n)),s=r.slice(-1).flatMap(n);return{all:new Set([...o,...s]),late:new Set(s.filter(i=>!o.has(i)))}}var kr=2e3;function Nt(e,t,{directory:n=u.images,kept:r=ht,release:o=ie}={}){let s=new Set([...yt(r),...e]);ae(s,r);let i=new Set(me(n));ue(n,[...i]);let a=setInterval(()=>{let c=me(n).filter(d=>!i.has(d));if(c.length){for(let d of c){i.add(d);for(let p of zt(d,o))s.add(p)}ae(s,r),ue(n,[...i])}},kr);return t.addEventListener("abort",()=>clearInterval(a)),s}function zt(e,t){let n=performance.now();try{let r=Pr(e).map(pe),o=$(t).countsImports?`${r.length} `:"";return E.info(`Imported ${o}images from ${e} in ${(performance.now()-n).toFixed(6)}ms`),r}catch(r){return E.error(`Unable to import images from ${e}: ${r.message}`),[]}}function Pr(e){let t=yr(e),n=e.endsWith(".zst")?He(t):t,r=Ke(n,"manifest.json").toString("utf8");return Sr.parse(JSON.parse(r)).flatMap(({RepoTags:o})=>o)}var fe=(e,t)=>e.has(pe(t));function _t(e,t){if(!(fe(t,e)||wr.some(n=>n.test(e))))return ge(e)?void 0:he(e)}function ge(e){let t=bt();return[e,`docker.io/${e}`,`docker.io/library/${pe(e)}`].map(r=>t[r]?.id).find(Boolean)}function he(e){let t=e.includes(".")&&e.includes("/")?e.split("/")[0]??"":"registry-1.docker.io";return[`Failed to pull image "${e}": failed to pull and unpack image "${e}": failed to resolve reference "${e}":`,`failed to do request: Head "https://${t}/v2/": dial tcp: lookup ${t}: no such host`,`(${Y("pulling images from registries")})`].join(" ")}import{createHash as Mt}from"node:crypto";async function ye(e){try{await e()}catch(t){if(!(t instanceof O)&&!(t instanceof gt))throw t}}var Cr=S({name:l(),image:l(),command:w(l()).default([]),args:w(l()).default([]),env:w(S({name:l(),value:l().default("")})).default([]),ports:w(S({name:l().optional(),containerPort:T(),hostPort:T().optional()})).default([]),lifecycle:h({preStop:h({sleep:h({seconds:T()}).optional()}).optional()}).optional(),terminationMessagePolicy:l().optional()}),vr=S({metadata:S({name:l(),namespace:l(),uid:l(),deletionTimestamp:l().optional(),labels:R(l(),l()).default({}),annotations:R(l(),l()).default({})}),spec:S({containers:w(Cr),hostNetwork:Fe().default(!1),restartPolicy:U(["Always","OnFailure","Never"]).default("Always"),serviceAccountName:l().default("default")}),status:S({podIP:l().optional(),phase:l().optional(),conditions:w(S({type:l(),status:l()})).default([])}).optional()}),ne=e=>vr.parse(e),_=({status:e})=>e?.conditions.some(t=>t.type==="Ready"&&t.status==="True")??!1,jt=e=>e.metadata.annotations?.["kubernetes.io/config.mirror"]!==void 0;var xr=b("v1","Node"),be=b("v1","Pod","kube-system"),Rr=1e3;async function Ft(e,t,n,r,o){for(;!o.aborted;){for(let s of n.pods.values())await ye(()=>Er(e,t,s,r));for(let s of r.keys())n.pods.has(s)||await ye(()=>Ar(e,t,s,r));await k(Rr)}}function Lt(e,t,n){let r=e.metadata.name.replace(`-${t}`,""),o=n.get(r);o&&_(e)!==_({...e,status:JSON.parse(o)})&&n.delete(r)}async function Er(e,t,n,r){let o=Or(n,t.nodeIp),s=JSON.stringify(o);if(r.get(n.name)===s)return;let i=await v(e,`${xr}/${t.nodeName}`);i&&(await N(e,be,Ir(n,i)),await e.request("PATCH",`${be}/${n.name}-${t.nodeName}/status`,{status:o}),r.set(n.name,s))}async function Ar(e,t,n,r){try{await e.request("DELETE",`${be}/${n}-${t.nodeName}?gracePeriodSeconds=0`)}catch(o){if(!x(o,404)&&!x(o,403))throw o}r.delete(n)}function Ir({manifest:e,name:t},n){let{name:r,uid:o}=n.metadata,s=Mt("md5").update(JSON.stringify(e)).digest("hex");return{apiVersion:"v1",kind:"Pod",metadata:{name:`${t}-${r}`,namespace:"kube-system",...e.metadata.labels?{labels:e.metadata.labels}:{},annotations:{"kubernetes.io/config.hash":s,"kubernetes.io/config.mirror":s,"kubernetes.io/config.seen":new Date().toISOString(),"kubernetes.io/config.source":"file"},ownerReferences:[{apiVersion:"v1",kind:"Node",name:r,uid:o,controller:!0}]},spec:{...e.spec,nodeName:r}}}function Or(e,t){let n=e.process===void 0||z(e.process)!==void 0,r=["PodReadyToStartContainers","Initialized","Ready","ContainersReady","PodScheduled"].map(o=>({type:o,status:n||o==="Initialized"?"True":"False",lastTransitionTime:e.startedAt}));return{phase:"Running",hostIP:t,podIP:t,podIPs:[{ip:t}],startTime:e.startedAt,conditions:r,containerStatuses:e.manifest.spec.containers.map(({name:o,image:s})=>({name:o,image:s,imageID:s,containerID:`containerd://${Mt("sha256").update(`${o}${e.restarts}`).digest("hex")}`,ready:n,started:n,restartCount:e.restarts,state:{running:{startedAt:e.startedAt}}}))}}import{existsSync as Ht,readFileSync as Kt}from"node:fs";import{cpus as Tr,totalmem as $r}from"node:os";var Dt=e=>Ht(e)?Kt(e,"utf8").split(`
`)[0]??"":"";function Wt(){let e=Ht("/etc/os-release")?Kt("/etc/os-release","utf8"):"";return{cpus:Tr().length,memoryKib:Math.floor($r()/1024),machineId:Dt("/etc/machine-id"),bootId:Dt("/proc/sys/kernel/random/boot_id"),osImage:/^PRETTY_NAME="?(?<name>[^"\n]+)/m.exec(e)?.groups?.name??"Linux"}}import{createHash as Nr}from"node:crypto";import{arch as qt,release as zr}from"node:os";function _r(e){let[t="",n=""]=e.split(/:(?=[^:]*$)/),[r="",o]=t.split("=");return{key:r,...o?{value:o}:{},effect:n}}function Vt(e,t,n){let r=qt()==="arm64"?"arm64":"amd64";return{apiVersion:"v1",kind:"Node",metadata:{name:e.nodeName,annotations:{...Fr(e),"alpha.kubernetes.io/provided-node-ip":e.nodeIp,"node.alpha.kubernetes.io/ttl":"0","volumes.kubernetes.io/controller-managed-attach-detach":"true"},labels:{"beta.kubernetes.io/arch":r,"beta.kubernetes.io/os":"linux","kubernetes.io/arch":r,"kubernetes.io/hostname":e.nodeName,"kubernetes.io/os":"linux",...e.labels}},spec:{...e.providerId?{providerID:e.providerId}:{},taints:[{key:"node.cloudprovider.kubernetes.io/uninitialized",value:"true",effect:"NoSchedule"},{key:"node.kubernetes.io/not-ready",effect:"NoSchedule"},...e.taints.map(_r)]},status:jr(e,t,n)}}function jr(e,t,n){let r={cpu:String(t.cpus),"ephemeral-storage":"20961280Ki","hugepages-1Gi":"0","hugepages-2Mi":"0",memory:`${t.memoryKib}Ki`,pods:"110"};return{addresses:[{type:"InternalIP",address:e.nodeIp},{type:"Hostname",address:e.nodeName}],capacity:r,allocatable:r,conditions:[],daemonEndpoints:{kubeletEndpoint:{Port:10250}},nodeInfo:{architecture:qt()==="arm64"?"arm64":"amd64",bootID:t.bootId,containerRuntimeVersion:"containerd://2.1.5-k3s1",kernelVersion:zr(),kubeProxyVersion:"",kubeletVersion:n,machineID:t.machineId,operatingSystem:"linux",osImage:t.osImage,systemUUID:t.machineId}}}var Mr="container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized";function Bt(e){return[{type:"MemoryPressure",status:"False",reason:"KubeletHasSufficientMemory",message:"kubelet has sufficient memory available"},{type:"DiskPressure",status:"False",reason:"KubeletHasNoDiskPressure",message:"kubelet has no disk pressure"},{type:"PIDPressure",status:"False",reason:"KubeletHasSufficientPID",message:"kubelet has sufficient PID available"},e?{type:"Ready",status:"True",reason:"KubeletReady",message:"kubelet is posting ready status"}:{type:"Ready",status:"False",reason:"KubeletNotReady",message:Mr}]}function Ut(e,t,n){let r=new Set(t.map(({type:i})=>i)),o=e.filter(({type:i})=>!r.has(String(i))),s=t.map(i=>{let a=e.find(({type:d})=>d===i.type),c=a?.status!==i.status;return{...i,lastHeartbeatTime:n,lastTransitionTime:c?n:a?.lastTransitionTime}});return[...o,...s]}function Fr(e){let t=JSON.stringify(e.nodeArgs);return{"rke2.io/hostname":e.nodeName,"rke2.io/internal-ip":e.nodeIp,"rke2.io/node-args":t,"rke2.io/node-env":"{}","rke2.io/node-config-hash":Dr(Nr("sha256").update(t).digest())}}var Lr="ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";function Dr(e){let n=([...e].map(r=>r.toString(2).padStart(8,"0")).join("").match(/.{1,5}/g)??[]).map(r=>Lr[Number.parseInt(r.padEnd(5,"0"),2)]);return n.join("").padEnd(Math.ceil(n.length/8)*8,"=")}var re=b("v1","Node"),Jt=b("coordination.k8s.io/v1","Lease","kube-node-lease"),Hr=250,Kr=10,Wr=300,qr=40,Vr=250;async function Gt(e,t,n){let r=Vt(t,Wt(),n);for(;;){try{await N(e,re,r),await e.request("PATCH",`${re}/${t.nodeName}/status`,{status:Br(r)});return}catch(o){if(!(o instanceof O))throw o}await k(Hr)}}function Br(e){let{conditions:t,...n}=e.status;return n}async function Yt(e,t,n,r,o){let s=r(Kr,2e3),i=r(Wr,1e4),a,c=0,d=Number.NEGATIVE_INFINITY;for(;!o.aborted;){let p=n();if(p!==a||performance.now()-c>=s){let f=await Ur(e,t,p,performance.now()-d>=i);f&&(a=p),f==="posted"&&(d=performance.now()),c=performance.now()}await k(Vr)}}async function Ur(e,t,n,r){try{let o=await v(e,`${re}/${t}`);if(!o)return"unchanged";let s=await Jr(e,o,n,r);return await Yr(e,o),s}catch(o){if(o instanceof O)return;throw o}}async function Jr(e,{metadata:t,status:n},r,o){let s=n?.conditions??[],i=Bt(r);if(!o&&i.every(c=>s.some(d=>Gr(c,d))))return"unchanged";let a=Ut(s,i,new Date().toISOString().replace(/\.\d+Z$/,"Z"));return await e.request("PATCH",`${re}/${t.name}/status`,{metadata:{resourceVersion:t.resourceVersion},status:{conditions:a}}),"posted"}var Gr=(e,t)=>e.type===t.type&&e.status===t.status&&e.reason===t.reason;async function Yr(e,t){let{name:n,uid:r}=t.metadata,o={holderIdentity:n,leaseDurationSeconds:qr,renewTime:new Date().toISOString().replace("Z","000Z")};try{await e.request("PATCH",`${Jt}/${n}`,{spec:o})}catch(s){if(!x(s,404))throw s;await N(e,Jt,{apiVersion:"coordination.k8s.io/v1",kind:"Lease",metadata:{name:n,namespace:"kube-node-lease",ownerReferences:[{apiVersion:"v1",kind:"Node",name:n,uid:r}]},spec:o})}}import{existsSync as Os}from"node:fs";import{randomBytes as fs}from"node:crypto";import{appendFileSync as gs,mkdirSync as hs}from"node:fs";import{dirname as ys,join as bs}from"node:path";import{spawn as Xr}from"node:child_process";import{existsSync as Qr,mkdirSync as eo,writeFileSync as to}from"node:fs";import{connect as Xt}from"node:net";import{join as Qt}from"node:path";var Zt=`"""Keeps containers running while RKE2 is stopped: one process per node that serves HTTP in the pods' network namespaces.

It takes one JSON line a connection on its socket (argv[1]):
  {"op": "listen", "id": \u2026, "netns": PATH or null, "port": N, "kind": "health" | "netexec" | "ingress", "hostname": \u2026}
  {"op": "close", "id": \u2026}
and answers {"ok": true} or {"error": \u2026}.
"""
import ctypes
import json
import os
import socket
import sys
import threading
import time
from urllib.parse import parse_qs, urlsplit

LIBC = ctypes.CDLL(None, use_errno=True)
CLONE_NEWNET = 0x40000000
listeners = {}


def enter(netns):
    """Moves only the calling thread into a network namespace."""
    if netns is None:
        return
    handle = os.open(netns, os.O_RDONLY)
    try:
        if LIBC.setns(handle, CLONE_NEWNET) != 0:
            raise OSError(ctypes.get_errno(), 'setns ' + netns)
    finally:
        os.close(handle)


def fetch(host, port, path):
    with socket.create_connection((host, port), timeout=3) as connection:
        connection.settimeout(3)
        connection.sendall(f'GET {path} HTTP/1.0\\r\\nHost: {host}\\r\\n\\r\\n'.encode())
        answer = b''
        while chunk := connection.recv(65536):
            answer += chunk
    head, _, body = answer.partition(b'\\r\\n\\r\\n')
    if b' 200 ' not in head.split(b'\\r\\n')[0] + b' ':
        raise OSError(head.split(b'\\r\\n')[0].decode())
    return body.decode()


def dial(query):
    """agnhost's /dial: sends a request from this pod to another."""
    one = lambda name, default='': query.get(name, [default])[0]
    result = {'responses': [], 'errors': []}
    for _ in range(int(one('tries', '1'))):
        try:
            result['responses'].append(fetch(one('host'), int(one('port')), '/' + one('request')))
        except (OSError, ValueError) as error:
            result['errors'].append(str(error))
    return json.dumps({key: value for key, value in result.items() if value})


def respond(spec, path, peer):
    if spec['kind'] == 'health':
        return 200, '{"local":{"name":"' + spec['hostname'] + '"}}' if path == '/hello' else ''
    if spec['kind'] == 'ingress':
        return 404, '404 page not found\\n'
    url = urlsplit(path)
    query = parse_qs(url.query)
    routes = {
        '/': lambda: 'NOW: ' + time.strftime('%Y-%m-%d %H:%M:%S'),
        '/hostname': lambda: spec['hostname'],
        '/hostName': lambda: spec['hostname'],
        '/healthz': lambda: '',
        '/clientip': lambda: f'{peer[0]}:{peer[1]}',
        '/echo': lambda: query.get('msg', [''])[0],
        '/dial': lambda: dial(query),
    }
    route = routes.get(url.path)
    return (200, route()) if route else (404, '404 page not found\\n')


def serve_one(spec, connection, peer):
    with connection:
        try:
            enter(spec['netns'])
            connection.settimeout(5)
            request = connection.recv(65536).decode('latin-1')
            path = request.split(' ')[1] if request.count(' ') > 1 else '/'
            status, body = respond(spec, path, peer)
            encoded = body.encode()
            connection.sendall(
                f'HTTP/1.1 {status} {"OK" if status == 200 else "Not Found"}\\r\\nContent-Type: text/plain\\r\\n'
                f'Content-Length: {len(encoded)}\\r\\nConnection: close\\r\\n\\r\\n'.encode() + encoded
            )
        except OSError:
            pass


def accept_all(spec, listener):
    while True:
        try:
            connection, peer = listener.accept()
        except OSError:
            return
        threading.Thread(target=serve_one, args=(spec, connection, peer), daemon=True).start()


def open_listener(spec, outcome):
    try:
        enter(spec['netns'])
        listener = socket.create_server(('0.0.0.0', spec['port']), reuse_port=False)
        listeners[spec['id']] = listener
        threading.Thread(target=accept_all, args=(spec, listener), daemon=True).start()
    except OSError as error:
        outcome['error'] = str(error)


def close(identity):
    listener = listeners.pop(identity, None)
    if listener:
        # shutdown, unlike close, wakes a thread that blocks in accept().
        listener.shutdown(socket.SHUT_RDWR)
        listener.close()


def handle(order):
    close(order['id'])
    outcome = {}
    if order['op'] == 'listen':
        opener = threading.Thread(target=open_listener, args=(order, outcome))
        opener.start()
        opener.join()
    return outcome or {'ok': True}


def main(path):
    try:
        os.unlink(path)
    except FileNotFoundError:
        pass
    threading.stack_size(256 * 1024)
    control = socket.socket(socket.AF_UNIX)
    control.bind(path)
    control.listen(16)
    while True:
        connection, _ = control.accept()
        with connection:
            try:
                line = connection.makefile().readline()
                connection.sendall((json.dumps(handle(json.loads(line))) + '\\n').encode())
            except (OSError, ValueError):
                pass


main(sys.argv[1])
`;var ke=Qt(u.containerd,"shim.sock"),no=B([h({ok:Le(!0)}),h({error:l()})]),ro=20,oo=250;async function F(e){await so(),await en({op:"listen",...e})}async function Pe(e){await we()&&await en({op:"close",id:e})}async function en(e){let t=no.parse(JSON.parse(await ao(`${JSON.stringify(e)}
`)));if("error"in t)throw new Error(t.error)}var Se;function so(){return Se??=io().catch(e=>{throw Se=void 0,e}),Se}async function io(){if(await we())return;eo(u.containerd,{recursive:!0});let e=Qt(u.containerd,"shim.py");to(e,Zt);let t=Qr("/usr/bin/python3")?"/usr/bin/python3":"python3";Xr(t,["-S","-E",e,ke],{detached:!0,stdio:"ignore",cwd:"/"}).once("error",()=>{}).unref();for(let n=0;n<oo;n++){if(await we())return;await k(ro)}throw new Error(`${t} did not start the container shim`)}function we(){return new Promise(e=>{let t=Xt(ke);t.once("connect",()=>{t.end(`${JSON.stringify({op:"close",id:""})}
`),e(!0)}),t.once("error",()=>e(!1))})}function ao(e){return new Promise((t,n)=>{let r=Xt(ke,()=>r.write(e)),o="";r.setEncoding("utf8").on("data",s=>{o+=s}),r.once("end",()=>t(o)),r.once("error",n)})}var co=h({metadata:h({namespace:l()}),spec:h({clusterIP:je(),selector:R(l(),l()),ports:w(h({protocol:U(["TCP","UDP"]).default("TCP"),port:T(),targetPort:B([T(),l()]).optional()}))})});function tn({api:e,write:t,signal:n},{podCidr:r}){let o,s="",i=Promise.resolve(),a=async()=>{let f=lo([...p.objects.values()],[...o?.objects.values()??[]]);if(f.length&&(o??=D(e,b("v1","Pod"),"",d,n)),!o?.objects.size)return;let m=pt(r,f,"cilium_services");m!==s&&await Z("nft",["-f","-"],m),s=m},c=({message:f})=>t(`level=error msg="Unable to update services" error=${JSON.stringify(f)}`),d=()=>{i=i.then(a).catch(c)},p=D(e,b("v1","Service"),"",d,n)}function lo(e,t){let n=t.map(ne).filter(r=>_(r)&&!r.metadata.deletionTimestamp);return e.flatMap(r=>co.safeParse(r).data??[]).flatMap(({metadata:{namespace:r},spec:{clusterIP:o,selector:s,ports:i}})=>{let a=n.filter(({metadata:c})=>c.namespace===r&&Object.entries(s).every(([d,p])=>c.labels[d]===p));return i.map(({protocol:c,port:d,targetPort:p=d})=>({address:o,protocol:c==="TCP"?"tcp":"udp",port:d,backends:a.flatMap(f=>uo(f,p))}))})}function uo({spec:e,status:t},n){let r=e.containers.flatMap(({ports:s})=>s).find(({name:s})=>s===n),o=typeof n=="number"?n:r?.containerPort;return t?.podIP&&o?[{address:t.podIP,port:o}]:[]}var nn=e=>{let t=et(e.node.nodeName);return{exited:mo(e,t),ready:()=>t.ready,exec:n=>tt(n,t)}};async function mo(e,t){let{node:n,scale:r,signal:o,write:s,container:i}=e;try{let a=await e.api();t.settings=await fo(a);let c=i.env.some(({name:m})=>m==="KUBERNETES_SERVICE_HOST");if(t.settings["kube-proxy-replacement"]==="true"&&!c)return s('level=fatal msg="Unable to contact k8s api-server" error="dial tcp 10.43.0.1:443: i/o timeout" ipAddr="https://10.43.0.1:443"'),1;if(t.settings["enable-wireguard"]==="true"&&!at())return s(ct),1;let d={nodeName:n.nodeName,api:a,write:s,settings:t.settings,scale:r,signal:o},p=await dt(d);return await go(p),lt(d,p,m=>{t.nodes=m},ho(p,n.critical.serviceCidr)),rt(d),tn(d,p),t.health=Xe({...d,known:()=>t.nodes}),ut(u.cniConfig,po(t.settings["cni-chaining-mode"])),t.ready=!0,s('level=info msg="Daemon initialization completed"'),await M(o)}catch(a){return s(`level=fatal msg="Daemon exited" error=${JSON.stringify(a.message)}`),1}}var po=(e="none")=>({cniVersion:"0.3.1",name:e==="portmap"?"portmap":"cilium",plugins:[{type:"cilium-cni"},...e==="portmap"?[{type:"portmap",capabilities:{portMappings:!0}}]:[]]});async function fo(e){return(await v(e,`${b("v1","ConfigMap","kube-system")}/cilium-config`))?.data??{}}async function go({name:e,podCidr:t}){await Ue("cilium-health");let n=await Q("cilium-health",Ye(t),ee(t)),r={port:Ze,kind:"health",hostname:e};await F({...r,id:"cilium-health-host",netns:null}),await F({...r,id:"cilium-health-endpoint",netns:X(n.namespace)})}function ho({podCidr:e},t){let n=t.replace(/\.\d+\/\d+$/,".1"),r=new Map;return async(o,s)=>{let{name:i}=o.metadata,a=!s&&ot(o)&&it(o)?st(o):void 0;if(r.get(i)===a)return;a===void 0?r.delete(i):r.set(i,a);let c=[...r.values()].map(d=>({address:d,port:6443}));await mt(e,[{address:n,protocol:"tcp",port:443,backends:c}])}}import{spawn as yo}from"node:child_process";import{mkdtemp as bo,rm as So,writeFile as wo}from"node:fs/promises";import{join as ko}from"node:path";import{createInterface as Po}from"node:readline";var rn=e=>({exited:Co(e)});async function Co(e){let{container:t,sandbox:n,write:r,signal:o}=e,s=await bo("/tmp/conformance-");try{let i=ko(s,"credentials.json");await wo(i,JSON.stringify(await e.credentials()),{mode:384});let a={...Object.fromEntries(t.env.map(({name:p,value:f})=>[p,f])),CONFORMANCE_CREDENTIALS:i,PATH:process.env.PATH??"/usr/sbin:/usr/bin:/sbin:/bin"},c=[process.execPath,G(),"conformance"],d=n?["nsenter",...Be(n.namespace,...c)]:c;return await vo(d,a,r,o)}catch(i){return r(i.message),1}finally{await So(s,{recursive:!0,force:!0})}}function vo([e="",...t],n,r,o){return new Promise((s,i)=>{let a=yo(e,t,{env:n,stdio:["ignore","pipe","pipe"]});for(let c of[a.stdout,a.stderr])Po(c).on("line",r);o.addEventListener("abort",()=>a.kill("SIGKILL"),{once:!0}),a.once("error",i),a.once("close",c=>s(c??137))})}import{join as Yo}from"node:path";import{existsSync as xo}from"node:fs";import{dirname as Ro,join as Eo}from"node:path";function on(e){let t=Eo(Ro(G()),"charts",e);return/^[\w-]+$/.test(e)&&xo(t)?t:void 0}var Ao=["calico","canal","cilium","flannel","multus"],sn=["ingress-nginx","traefik"],an=({ingressControllers:e},t)=>e.length?e:[qe(t)];function Oc(e,t){let n=[...e.cni,...an(e,t)].map(o=>`rke2-${o}`);return[...["rke2-cilium","rke2-multus",...sn.map(o=>`rke2-${o}`)].filter(o=>n.includes(o)),"rke2-coredns","rke2-metrics-server"].filter(o=>!e.disable.includes(o))}function Tc(e,t){let n=[...e.cni,...an(e,t)];return new Set([...e.disable,...[...Ao,...sn].filter(r=>!n.includes(r)).flatMap(r=>[`rke2-${r}`,`rke2-${r}-crd`]),"coredns","servicelb"])}var cn=e=>e==="rke2-cilium"||e==="rke2-coredns";var H=V(J(),1);import{createHash as Io}from"node:crypto";import{existsSync as Oo,mkdirSync as To,readdirSync as $o,realpathSync as No,rmSync as zo,writeFileSync as _o}from"node:fs";import{readFile as jo}from"node:fs/promises";import{basename as Mo,dirname as Fo,join as Ce}from"node:path";var L="reinstall",zc=e=>["abort",L,...$(e).hasRetry?["retry"]:[]],_c=(e,t)=>(t??e).failurePolicy??L;function dn(e,t){return e===void 0?"install":["deployed","pending-upgrade","superseded"].includes(e)||t==="retry"?"upgrade":t==="reinstall"?"reinstall":"abort"}var ln=e=>e.replace(/\+.*/,""),un=e=>btoa(`kubeVersion: >= ${ln(e)}
`);function mn(e,t){let n=/^kubeVersion: >= (\S+)/.exec(Buffer.from(e,"base64").toString())?.[1];return n&&ln(t).localeCompare(n,"en",{numeric:!0})<0?`chart requires kubeVersion: >= ${n} which is incompatible with Kubernetes ${t}`:void 0}var Lo=S({apiVersion:l(),kind:l(),metadata:S({name:l(),namespace:l().optional()})});function Yc(e,t){let n=Ce(Fo(No(u.bin)),"charts");To(n,{recursive:!0});for(let r of e)for(let o of[n,u.manifests])_o(Ce(o,`${r}.yaml`),(0,H.stringify)(Do(r,t)),{mode:384})}function Do(e,t){let n=e==="rke2-cilium",r=n?`${e}-${$(t).cilium}00.tgz`:`${e}.tgz`;return{apiVersion:"helm.cattle.io/v1",kind:"HelmChart",metadata:{name:e,namespace:"kube-system",annotations:{"helm.cattle.io/chart-url":`https://rke2-charts.rancher.io/assets/${e}/${r}`}},spec:{bootstrap:cn(e),chartContent:un(t),failurePolicy:$(t).hasRetry?"retry":L,targetNamespace:"kube-system",...n?{valuesContent:(0,H.stringify)({image:{tag:Ve(t)}})}:{}}}}async function Zc(e,t,n,r){let o=new Map;for(;!r.aborted;)await Ho(e,u.manifests,t,o),await k(n)}async function Ho(e,t,n,r){let o=[],s=Oo(t)?$o(t).sort():[];for(let i of s.filter(a=>Ko(a)&&!s.includes(`${a}.skip`))){let a=Ce(t,i);if(n.has(i.replace(/\.\w+$/,""))){zo(a);continue}let c=await jo(a,"utf8").catch(()=>{});if(c===void 0||r.get(a)===c)continue;let d=await Wo(e,a,c);d===void 0?r.set(a,c):o.push(`failed to process ${a}: ${d}`)}o.length&&E.error(`Failed to process config: ${o.join(`
`)}`)}var Ko=e=>/^[^.].*\.(ya?ml|json)$/i.test(e);async function Wo(e,t,n){try{let r=Mo(t).split(".")[0]??"";qo(r);for(let o of ve(n))await Vo(e,o);await j(e,{apiVersion:"k3s.cattle.io/v1",kind:"Addon",metadata:{name:r,namespace:"kube-system"},spec:{source:t,checksum:Io("sha256").update(n).digest("hex")}});return}catch(r){return r.message}}function qo(e){if(!/^[a-z0-9]([a-z0-9-]*[a-z0-9])?$/.test(e))throw new Error(`Addon.k3s.cattle.io "${e}" is invalid: metadata.name: Invalid value: "${e}": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character`)}async function Vo(e,t){try{await j(e,t)}catch(n){if(t.metadata.namespace||!(x(n,405)||x(n,400)))throw n;await j(e,{...t,metadata:{...t.metadata,namespace:"default"}})}}function ve(e){return(0,H.parseAllDocuments)(e).flatMap(t=>{let n="errors"in t?t.errors[0]:void 0;if(n)throw new Error(n.message);let r="toJS"in t?t.toJS():void 0;return r==null?[]:[Lo.parse(r)]})}var oe=b("v1","Secret","kube-system"),Bo=h({metadata:h({name:l(),labels:h({status:l(),version:De.number()})}),data:h({paths:l().default("")}).prefault({})});async function se(e,t){let n=encodeURIComponent(`owner=helm,name=${t}`),{items:r}=h({items:w(Bo)}).parse(await e.request("GET",`${oe}?labelSelector=${n}`));return r.sort((o,s)=>o.metadata.labels.version-s.metadata.labels.version)}var K=(e,t,n)=>e.request("PATCH",`${oe}/${t}`,{metadata:{labels:{status:n}}}),xe=(e,t)=>gn(e,`${oe}/${t}`);async function pn(e,t,n){let r=await se(e,t),o=(r.at(-1)?.metadata.labels.version??0)+1,s=`sh.helm.release.v1.${t}.v${o}`,i=r.length?"pending-upgrade":"pending-install";await e.request("POST",oe,{apiVersion:"v1",kind:"Secret",metadata:{name:s,labels:{owner:"helm",name:t,status:i,version:String(o)}},type:"helm.sh/release.v1",data:{paths:btoa(n.map(a=>`${nt(a)}/${a.metadata.name}`).join(`
`))}});try{for(let a of n)await j(e,a)}catch(a){throw await K(e,s,"failed"),a}await K(e,s,"deployed");for(let{metadata:a}of r)a.labels.status==="deployed"&&await K(e,a.name,"superseded");return o}async function fn(e,t){let n=await se(e,t);for(let r of atob(n.at(-1)?.data.paths??"").split(`
`).filter(Boolean))await gn(e,r);for(let{metadata:r}of n)await xe(e,r.name)}async function gn(e,t){try{await e.request("DELETE",t)}catch(n){if(!x(n,404))throw n}}var bn=V(J(),1);import{mkdtemp as Uo,rm as Jo,writeFile as hn}from"node:fs/promises";import{join as yn}from"node:path";var Sn="kube-system",wn=(e,t)=>Re(t,(n,r)=>Ee(e,n,["template",t.name,t.chart,"--namespace",Sn,...r])),kn=(e,t,n,r)=>Re(t,async(o,s)=>{let i=await Cn(o,n,r);return Ee(e,o,["upgrade","--install",t.name,t.chart,...i,...s])}),Pn=(e,t,n,r)=>Re({values:[]},async o=>Ee(e,o,["uninstall",t,...await Cn(o,n,r)]));async function Cn(e,t,{ca:n,token:r}){let o=yn(e,"kubeconfig");return await hn(o,Go(t,n,r),{mode:384}),["--namespace",Sn,"--kubeconfig",o]}var W=e=>"token"in e;async function Re({values:e},t){let n=await Uo("/tmp/helm-");try{let r=e.map(async(o,s)=>{let i=yn(n,`values-${s}.yaml`);return await hn(i,o,{mode:384}),["--values",i]});return await t(n,(await Promise.all(r)).flat())}finally{await Jo(n,{recursive:!0,force:!0})}}var Ee=(e,t,n)=>Z("env",["-i",`HOME=${t}`,e,...n]),Go=(e,t,n)=>(0,bn.stringify)({apiVersion:"v1",kind:"Config",clusters:[{name:"local",cluster:{server:e,"certificate-authority-data":Buffer.from(t).toString("base64")}}],contexts:[{name:"local",context:{cluster:"local",user:"helm"}}],"current-context":"local",users:[{name:"helm",user:{token:n}}]});var vn=S({data:R(l(),l()).default({})}),Zo=h({gitVersion:l()}),Xo=h({status:h({nodeInfo:h({kubeletVersion:l()})})}),Ie="https://127.0.0.1:6443",Ae=Yo(u.localCloud,"helm"),xn=e=>({exited:Qo(e)}),Oe=({container:e},t)=>e.env.find(n=>n.name===t)?.value;async function Qo(e){let{write:t}=e,n=Oe(e,"NAME")??"",r="install";t(`+ helm_v3 upgrade --install ${n} --namespace kube-system --values /config/values-01_HelmChart.yaml`);try{let o=on(n);if(!o)throw new Error(`the local cloud has no chart "${n}"`);let s=await e.credentials(),i={context:e,name:n,credentials:s,api:te({server:Ie,...s})};if(r=await es(i),r==="abort")return 1;await ts(i);for(let a of(await rs(i,o)).trimEnd().split(`
`))t(a);return 0}catch(o){for(let s of os(o,r).split(`
`))t(s);return 1}}async function es({context:e,name:t,api:n,credentials:r}){let o=Oe(e,"FAILURE_POLICY")??L,s=(await se(n,t)).at(-1)?.metadata,i=dn(s?.labels.status,o);return s?.labels.status.startsWith("pending-")&&(e.write(`Previous helm job was interrupted, updating status from ${s.labels.status} to failed`),await K(n,s.name,"failed"),i==="upgrade"&&W(r)&&await xe(n,s.name)),i==="abort"&&e.write(`Release status is 'failed' and failure policy is '${o}'; waiting for operator intervention`),i==="reinstall"&&(await(W(r)?Pn(Ae,t,Ie,r):fn(n,t)),e.write(`release "${t}" uninstalled`)),i}async function ts(e){let t=await v(e.api,`${b("v1","ConfigMap","kube-system")}/chart-content-${e.name}`),n=vn.parse(t??{}).data[`${e.name}.tgz.base64`]??"",r=await ns(e),o=r&&mn(n,r);if(o)throw new Error(o)}async function ns({context:e,api:t,credentials:n}){if(!W(n))return Zo.parse(await t.request("GET","/version")).gitVersion;if(Oe(e,"BOOTSTRAP")==="true")return Xo.parse(await t.request("GET",`/api/v1/nodes/${e.node.nodeName}`)).status.nodeInfo.kubeletVersion}async function rs({name:e,api:t,credentials:n},r){let o=await v(t,`${b("v1","Secret","kube-system")}/chart-values-${e}`),{data:s}=vn.parse(o??{}),a=Object.keys(s).sort((p,f)=>p.localeCompare(f)).map(p=>Buffer.from(s[p]??"","base64").toString("utf8")),c={name:e,chart:r,values:a};if(W(n))return kn(Ae,c,Ie,n);let d=await pn(t,e,ve(await wn(Ae,c)));return`NAME: ${e}
NAMESPACE: kube-system
STATUS: deployed
REVISION: ${d}`}function os({message:e},t){let n=e.replace(/^.*?(?=Error: )/s,""),r=t==="upgrade"?"UPGRADE":"INSTALLATION";return/FAILED/.test(n)?n:`Error: ${r} FAILED: ${n.replace(/^Error: /,"")}`}var Rn=({signal:e})=>({exited:M(e)}),ss=8080,is=e=>{let{container:t,signal:n}=e,[r="pause",...o]=[...t.command,...t.args].filter(i=>!i.endsWith("agnhost"));if(r==="pause")return Rn(e);if(r!=="netexec")return ds(e,`the local cloud's agnhost supports pause and netexec, not ${r}`);let s=Number(o.find(i=>i.startsWith("--http-port="))?.split("=")[1]??ss);return En(e,s,n)},as=e=>En(e,Qe,e.signal),cs=({pod:e,container:t,signal:n,write:r})=>{let o=!1,s=c=>`${e.metadata.uid}-${c}`,i=t.ports.flatMap(({hostPort:c})=>c??[]);return{exited:(async()=>{try{for(let d of i)await F({id:s(d),netns:null,port:d,kind:"ingress",hostname:e.metadata.name})}catch(d){return r(d.message),1}o=!0;let c=await M(n);for(let d of i)await Pe(s(d));return c})(),ready:()=>o}};function En({id:e,pod:t,sandbox:n,write:r},o,s){let i=!1;return{exited:(async()=>{try{let d=n?X(n.namespace):null;await F({id:e,netns:d,port:o,kind:"netexec",hostname:t.metadata.name}),i=!0,r(`Started HTTP server on port ${o}`)}catch(d){return r(d.message),1}let c=await M(s);return await Pe(e),c})(),ready:()=>i}}function ds({write:e},t){return e(t),{exited:Promise.resolve(1),ready:()=>!1}}var ls=[[/\/mirrored-cilium-cilium:/,nn],[/\/mirrored-cilium-operator-generic:/,ft],[/\/mirrored-cilium-hubble-relay:/,as],[/\/klipper-helm:/,xn],[We,cs],[/\/conformance:/,rn],[/\/agnhost:/,is]];function An(e){return ls.find(([t])=>t.test(e))?.[1]??Rn}import{readFileSync as us}from"node:fs";var ms=80,ps=2048;function In({terminationMessagePolicy:e},t,n){return n===0||e!=="FallbackToLogsOnError"?void 0:us(t,"utf8").replace(/^\S+ \S+ \S /gm,"").split(`
`).slice(-ms).join(`
`).slice(-ps)}function On(e,t){let{namespace:n,name:r,uid:o}=e.metadata,s=bs(u.podLogs,`${n}_${r}_${o}`,t.name,"0.log");return hs(ys(s),{recursive:!0}),{id:"",spec:t,pod:e,logFile:s,state:{waiting:{reason:"ContainerCreating"}},lastEnd:void 0,ready:!1,restarts:0,running:void 0,startedAt:new Date}}var Tn=10,Ss=300;async function $n(e,t,n,r){let o=_t(e.spec.image,t);if(o!==void 0)return ks(e,o,r);Ps(e,n),r();let s=setInterval(()=>{let a=e.running?.ready?.()??!0;a!==e.ready&&(e.ready=a,r())},ws),i=await(e.running?.exited??Promise.resolve(1));return clearInterval(s),Cs(e,i),r(),vs(e,i)}var ws=100;function ks(e,t,n){let r="waiting"in e.state&&e.state.waiting.reason==="ContainerCreating";return e.state={waiting:r?{reason:"ErrImagePull",message:t}:{reason:"ImagePullBackOff",message:`Back-off pulling image "${e.spec.image}": ErrImagePull: ${t}`}},n(),r?1:Tn}function Ps(e,t){e.id=fs(32).toString("hex"),e.imageId=ge(e.spec.image),e.startedAt=new Date;let n=r=>gs(e.logFile,`${new Date().toISOString()} stdout F ${r}
`);e.running=An(e.spec.image)(t(e,n)),e.ready=e.running.ready?.()??!0,e.state={running:{startedAt:Te(e.startedAt)}}}var Te=e=>e.toISOString().replace(/\.\d+Z$/,"Z");function Cs(e,t){e.running=void 0,e.ready=!1;let n=In(e.spec,e.logFile,t);e.state={terminated:{exitCode:t,reason:t===0?"Completed":"Error",startedAt:Te(e.startedAt),finishedAt:Te(new Date),containerID:`containerd://${e.id}`,...n===void 0?{}:{message:n}}},e.lastEnd=e.state}function vs(e,t){let{restartPolicy:n}=e.pod.spec;if(n==="Never"||n==="OnFailure"&&t===0)return;let r=Math.min(Tn*2**e.restarts,Ss);return e.restarts++,r}function Nn(e,t){return{waiting:{reason:"CrashLoopBackOff",message:`back-off ${t}s restarting failed container=${e.spec.name} pod=${e.pod.metadata.name}`}}}function xs(e,t){if(t.some(o=>"running"in o))return"Running";let n=t.filter(o=>"terminated"in o);if(n.length<t.length)return n.length?"Running":"Pending";let r=n.some(({terminated:o})=>o.exitCode!==0);return e==="Always"||e==="OnFailure"&&r?"Running":r?"Failed":"Succeeded"}function zn({pod:e,hostIp:t,podIp:n,startTime:r,containers:o}){let s=xs(e.spec.restartPolicy,o.map(({state:p})=>p)),i=o.every(p=>p.ready),a=s==="Succeeded"?{reason:"PodCompleted"}:{},c=(p,f,m={})=>({type:p,status:f?"True":"False",lastTransitionTime:r,...f?{}:m}),d=s==="Succeeded"?a:{reason:"ContainersNotReady"};return{phase:s,hostIP:t,hostIPs:[{ip:t}],...n?{podIP:n,podIPs:[{ip:n}]}:{},startTime:r,conditions:[c("PodReadyToStartContainers",n!==void 0),c("Initialized",!0),c("Ready",i,d),c("ContainersReady",i,d),c("PodScheduled",!0)],containerStatuses:o.map(({id:p,imageId:f,spec:m,state:g,lastEnd:C,ready:y,restarts:P})=>({name:m.name,image:m.image,imageID:"waiting"in g?"":f??m.image,..."waiting"in g?{}:{containerID:`containerd://${p}`},ready:y,started:"running"in g,restartCount:P,state:g,lastState:C===void 0||C===g?{}:C}))}}var Rs="https://127.0.0.1:6443",_n=500;function jn(e,t){let n=new AbortController,r=new Date().toISOString().replace(/\.\d+Z$/,"Z"),o=e.spec.containers.map(y=>On(e,y)),s=`${b("v1","Pod",e.metadata.namespace)}/${e.metadata.name}`,i,a={pod:e,containers:o,podIp:void 0,reconcile:f,terminate:C},c=As(t.api,s,()=>zn({pod:e,hostIp:t.node.nodeIp,podIp:a.podIp,startTime:r,containers:o})),d=p();async function p(){c(),e.spec.hostNetwork?a.podIp=t.node.nodeIp:(i=await t.attach(e),a.podIp=i.address),await Promise.all(o.map(y=>m(y)))}function f(y){_(y)!==o.every(({ready:P})=>P)&&c()}async function m(y){for(;!n.signal.aborted;){let P=await $n(y,t.images(),g,c);if(P===void 0||n.signal.aborted)return;"terminated"in y.state&&(y.state=Nn(y,P)),c(),await Es(t.scale(P,500),n.signal)}}function g(y,P){let _e=()=>t.credentials(e);return{id:y.id,pod:e,container:y.spec,node:t.node,sandbox:i,write:P,credentials:_e,api:async()=>te({server:Rs,...await _e()}),scale:t.scale,signal:n.signal}}async function C(){let y=Math.max(0,...o.map(({spec:P})=>P.lifecycle?.preStop?.sleep?.seconds??0));y&&await k(y*1e3),n.abort(),await Promise.race([d.catch(()=>{}),k(t.scale(30,2e3))]),i&&await Je(i.namespace),await Is(t.api,s,e.metadata.uid)}return d.catch(()=>{}),a}function Es(e,t){return new Promise(n=>{let r=()=>{clearTimeout(o),t.removeEventListener("abort",r),n()},o=setTimeout(r,e);t.addEventListener("abort",r)})}function As(e,t,n){let r=!1,o=!1,s=async()=>{for(o=!0;r;){r=!1;try{await e.request("PATCH",`${t}/status`,{status:n()})}catch(i){if(!(i instanceof O))throw i;if(i.status===404)break;r=!0,await k(_n)}}o=!1};return()=>{r=!0,o||s()}}async function Is(e,t,n){for(;;){try{await e.request("DELETE",`${t}?gracePeriodSeconds=0`,{apiVersion:"v1",kind:"DeleteOptions",gracePeriodSeconds:0,preconditions:{uid:n}});return}catch(r){if(!(r instanceof O))throw r;if(r.status===404||r.status===409)return}await k(_n)}}var Ts=200,$s=new Set(["Succeeded","Failed"]);function Mn(e,t,n,r,o,s,i){let a=new Map,c=new Set,d={node:t,api:e,scale:n,images:()=>o,attach:f=>Ns(e,t,f,c),credentials:r},p=(f,m)=>{let g=ne(f);if(jt(f))return s(g);let{uid:C}=g.metadata,y=a.get(C);if(y&&(m||g.metadata.deletionTimestamp))a.delete(C),y.terminate().then(()=>c.delete(y.podIp??""));else if(!y&&!m&&!$s.has(g.status?.phase??"")){let P=jn(g,d);g.metadata.deletionTimestamp?P.terminate():a.set(C,P)}else y?.reconcile(g)};return D(e,"/api/v1/pods",`fieldSelector=spec.nodeName%3D${t.nodeName}`,p,i),a}async function Ns(e,t,n,r){for(;;){let o=Os(u.cniConfig)?await zs(e,t.nodeName):void 0;if(o!==void 0){let s=Ge(o,r);return r.add(s),Q(n.metadata.uid,s,ee(o))}await k(Ts)}}async function zs(e,t){return(await v(e,`${b("v1","Node")}/${t}`).catch(()=>{}))?.spec?.podCIDR}import{existsSync as _s,readFileSync as Ln}from"node:fs";import{createServer as js}from"node:https";import{join as Ms}from"node:path";var Fs=/^\/containerLogs\/(?<namespace>[^/]+)\/(?<pod>[^/]+)\/(?<container>[^/]+)$/,Ls=/^\/(exec|attach|portForward)\//,Ds=`${Y("exec, attach and port-forward")}
`;function Dn(e,t,n){let r=o=>Ln(Ms(u.agent,o));js({key:r("serving-kubelet.key"),cert:r("serving-kubelet.crt"),ca:r("client-ca.crt"),requestCert:!0,rejectUnauthorized:!1},(o,s)=>{if(!o.socket.authorized)return void s.writeHead(401).end("Unauthorized");let i=new URL(o.url??"/","https://kubelet");if(i.pathname==="/healthz")return void s.writeHead(200).end("ok");if(Ls.test(i.pathname))return void s.writeHead(501).end(Ds);let a=Fs.exec(i.pathname)?.groups,c=a&&Hs(a,e,t,n);if(c===void 0)return void s.writeHead(404).end(`404 page not found
`);s.writeHead(200,{"content-type":"text/plain"}).end(Ks(c,i.searchParams.get("tailLines")))}).listen(10250)}function Hs({namespace:e,pod:t="",container:n},r,o,s){let a=[...o.values()].find(({pod:{metadata:d}})=>d.namespace===e&&d.name===t)?.containers.find(({spec:d})=>d.name===n);if(a)return Fn(a.logFile).replace(/^\S+ std(out|err) [FP] /gm,"");let c=t.endsWith(`-${r}`)?s.pods.get(t.slice(0,-r.length-1)):void 0;if(c)return c.process?Fn(c.process.logFile):""}var Fn=e=>_s(e)?Ln(e,"utf8"):"";function Ks(e,t){if(t===null)return e;let n=e.split(`
`);return n.slice(Math.max(0,n.length-1-Number(t))).join(`
`)}import{createHash as Ws}from"node:crypto";import{mkdirSync as qs,readFileSync as Vs,rmSync as Bs}from"node:fs";import{createServer as Us}from"node:http";import{join as Js}from"node:path";import{text as Gs}from"node:stream/consumers";function Hn(e,t,n){qs(u.containerd,{recursive:!0});let r=Js(u.containerd,"containerd.sock");Bs(r,{force:!0});let o=async s=>{if(s.url==="/import")return{exitCode:0,output:await St(s)};let i=(await Gs(s)).split("\0").slice(0,-1);return s.url==="/ctr"?{exitCode:0,output:ce(["ctr",...i])}:/^(images|rmi)$/.test(i.find(a=>!a.startsWith("--timeout="))??"")?{exitCode:0,output:ce(i)}:Xs(i,Ys(e,t(),n))};Us((s,i)=>o(s).then(({exitCode:a,output:c})=>i.writeHead(a===0?200:500).end(c),a=>i.writeHead(500).end(a.message))).listen(r)}function Ys(e,t,n){let r=[...t.values()].flatMap(({containers:s})=>s.filter(({id:i})=>i!=="").map(Zs)),o=[...n.pods.values()].flatMap(({name:s,process:i,startedAt:a,restarts:c,manifest:d})=>{let p=(g,C)=>({id:Ws("sha256").update(`${s}/${e}/${g}`).digest("hex"),name:s,image:d.spec.containers[0]?.image??"",podName:`${s}-${e}`,namespace:"kube-system",state:C,startedAt:a,attempt:g,logFile:i?.logFile??""}),f=!i||z(i)!==void 0,m=c?[p(c-1,"Exited")]:[];return[p(c,f?"Running":"Exited"),...m]});return[...r,...o]}function Zs(e){let{metadata:t}=e.pod;return{id:e.id,name:e.spec.name,image:e.spec.image,podName:t.name,namespace:t.namespace,state:"running"in e.state?"Running":"Exited",startedAt:e.startedAt.toISOString(),attempt:e.restarts,logFile:e.logFile,exec:e.running?.exec}}async function Xs([e="",...t],n){switch(e){case"ps":return Qs(t,n);case"exec":return ti(t.filter((r,o)=>o>0||!r.startsWith("-")),n);case"logs":{let r=Kn(t.at(-1)??"",n);if(!r)return Wn(t.at(-1));let o=r.logFile?Vs(r.logFile,"utf8").split(/(?<=\n)/):[],s=t.indexOf("--tail");return{exitCode:0,output:(s<0?o:o.slice(-Number(t[s+1]))).join("")}}default:return{exitCode:1,output:`the local cloud's crictl does not support "${e}"
`}}}function Qs(e,t){let n=e.flatMap(m=>m.split("=")),r=(...m)=>{let g=e.findIndex(y=>m.includes(y.split("=")[0]??""));if(g<0)return;let[,C]=(e[g]??"").split(/=(.*)/s);return C??e[g+1]},o=(...m)=>m.some(g=>n.includes(g)),[s,i]=(r("--label")??"").split("="),a=s==="io.kubernetes.container.name"?i:r("--name"),c=r("--state","-s"),d=t.filter(m=>(o("-a","--all")||m.state.toLowerCase()===(c??"running").toLowerCase())&&(a===void 0||m.name===a));return r("--output","-o")==="json"?{exitCode:0,output:`${JSON.stringify({containers:d.map(ei)},null,2)}
`}:o("-q","--quiet")?{exitCode:0,output:d.map(({id:m})=>`${m}
`).join("")}:{exitCode:0,output:`${["CONTAINER	IMAGE	CREATED	STATE	NAME	ATTEMPT	POD	NAMESPACE",...d.map(m=>[m.id.slice(0,13),m.image,m.startedAt,m.state,m.name,m.attempt,m.podName,m.namespace].join("	"))].join(`
`)}
`}}var ei=({id:e,name:t,attempt:n,image:r,state:o,startedAt:s,podName:i,namespace:a})=>({id:e,metadata:{name:t,attempt:n},image:{image:r},state:`CONTAINER_${o.toUpperCase()}`,createdAt:`${Date.parse(s)}000000`,labels:{"io.kubernetes.container.name":t,"io.kubernetes.pod.name":i,"io.kubernetes.pod.namespace":a}});async function ti([e="",...t],n){let r=Kn(e,n);return r?r.exec?r.exec(t):{exitCode:1,output:`the local cloud can't run "${t.join(" ")}" in container ${r.name}
`}:Wn(e)}var Kn=(e,t)=>t.find(n=>e!==""&&n.id.startsWith(e)),Wn=(e="")=>({exitCode:1,output:`FATA[0000] execing command in container: rpc error: code = NotFound desc = an error occurred when try to find container "${e}": not found
`});var qn=(e,t)=>e!==void 0&&t<e.untilMs&&e.apiServerRuns();var Jn=V(J(),1);import{existsSync as Un,mkdirSync as ci,readdirSync as di,readFileSync as li,statSync as ui,watch as mi}from"node:fs";import{join as q}from"node:path";import{spawn as ri}from"node:child_process";import{existsSync as oi,mkdirSync as si,writeFileSync as ii}from"node:fs";import{join as ai}from"node:path";var Vn=`"""Serves etcd's JSON gateway on 2382 for as long as one etcd process runs, with errors in the form of etcd 3.6.

The etcd of a machine is usually older, and repeats the message of an error under the key \`error\`. From 3.6 on, an
error has only \`code\` and \`message\` (grpc-gateway v2, runtime/errors.go). Arguments: etcd's pid, and server/tls/etcd.
"""

from __future__ import annotations

import http.client
import json
import socket
import socketserver
import ssl
import sys
import threading
import time
from http.server import BaseHTTPRequestHandler
from pathlib import Path

ETCD = ('127.0.0.1', 2379)
FRONT = ('127.0.0.1', 2382)
POLL_SECONDS = 0.1
PID, TLS = sys.argv[1], Path(sys.argv[2])


def etcd_runs() -> bool:
    try:
        # That of a zombie is empty.
        return bool(Path(f'/proc/{PID}/cmdline').read_bytes())
    except OSError:
        return False


def tls_context(purpose: ssl.Purpose, name: str) -> ssl.SSLContext:
    """Reads the files for each connection, as etcd does: RKE2 renews them while etcd runs."""
    context = ssl.create_default_context(purpose, cafile=TLS / 'server-ca.crt')
    context.load_cert_chain(TLS / f'{name}.crt', TLS / f'{name}.key')
    context.verify_mode = ssl.CERT_REQUIRED
    return context


def without_error_key(body: bytes) -> bytes:
    try:
        answer = json.loads(body)
    except ValueError:
        return body
    if not isinstance(answer, dict) or 'message' not in answer:
        return body
    return json.dumps({'code': answer.get('code'), 'message': answer['message']}).encode()


class Forward(BaseHTTPRequestHandler):
    protocol_version = 'HTTP/1.1'
    disable_nagle_algorithm = True

    def setup(self) -> None:
        context = tls_context(ssl.Purpose.CLIENT_AUTH, 'server-client')
        self.request = context.wrap_socket(self.request, server_side=True)
        self.etcd = http.client.HTTPSConnection(*ETCD, context=tls_context(ssl.Purpose.SERVER_AUTH, 'client'))
        super().setup()

    def finish(self) -> None:
        super().finish()
        self.etcd.close()
        self.request.close()

    def do_POST(self) -> None:
        self.etcd.request(
            self.command, self.path, self.rfile.read(int(self.headers.get('Content-Length', 0)))
        )
        response = self.etcd.getresponse()
        self.send_response_only(response.status)
        self.send_header('Content-Type', response.getheader('Content-Type', 'application/json'))
        # Watches and snapshots are streams.
        self.send_header('Transfer-Encoding', 'chunked')
        self.end_headers()
        if response.status != http.HTTPStatus.OK:
            self.send_chunk(without_error_key(response.read()))
        while chunk := response.read1(1 << 16):
            self.send_chunk(chunk)
        response.close()
        self.wfile.write(b'0\\r\\n\\r\\n')

    def do_GET(self) -> None:
        self.do_POST()

    def send_chunk(self, chunk: bytes) -> None:
        if chunk:
            self.wfile.write(b'%x\\r\\n%b\\r\\n' % (len(chunk), chunk))


class Front(socketserver.ThreadingTCPServer):
    allow_reuse_address = True
    daemon_threads = True
    request_queue_size = 64


def serve() -> None:
    """Listens once etcd does, and the front of a former etcd has ended."""
    while True:
        try:
            socket.create_connection(ETCD, 1).close()
            front = Front(FRONT, Forward)
        except OSError:
            time.sleep(POLL_SECONDS)
        else:
            front.serve_forever()


threading.Thread(target=serve, daemon=True).start()
while etcd_runs():
    time.sleep(POLL_SECONDS)
`;function Bn(e){let t=ai(u.containerd,"gateway-front.py");si(u.containerd,{recursive:!0}),ii(t,Vn);let n=oi("/usr/bin/python3")?"/usr/bin/python3":"python3";ri(n,["-IS",t,String(e),u.etcdTls],{detached:!0,stdio:"ignore",cwd:"/"}).once("error",r=>E.error(`Failed to serve etcd's gateway: ${r.message}`)).unref()}var pi=S({metadata:S({name:l(),labels:R(l(),l()).optional()}),spec:S({containers:w(S({name:l(),image:l(),command:w(l()).default([]),args:w(l()).default([]),env:w(S({name:l(),value:l().optional()})).optional()}))})}),fi=500,gi=2e3;function Gn(e,t,n,r){let o=new Map,s=Pi(e),i,a=()=>{let f=(Un(u.podManifests)?di(u.podManifests):[]).filter(g=>g.endsWith(".yaml")).flatMap(s);if(yi(o,f).includes("etcd")&&(i={untilMs:t().getTime()+r,apiServerRuns:Si}),qn(i,t().getTime()))return;i=void 0;let m=f.filter(g=>o.has(g.name)||n(wi(g)));for(let g of m)ki(o,g,t);bi(o,f)};a();let c=setInterval(a,fi),d=hi(a);return{pods:o,stop(){clearInterval(c),d?.close()}}}function hi(e){try{return ci(u.podManifests,{recursive:!0,mode:448}),mi(u.podManifests,(t,n)=>{n?.endsWith(".yaml")&&Un(q(u.podManifests,n))&&e()}).on("error",()=>{})}catch{return}}function yi(e,t){let n=t.flatMap(({process:r})=>(r&&kt(r))??[]);for(let r of n)de(r),e.delete(r.name);return n.map(({name:r})=>r)}function bi(e,t){for(let[n,{process:r}]of e)t.some(o=>o.name===n)||(r&&de(r),e.delete(n))}function Si(){let e=wt("kube-apiserver");return e!==void 0&&z(e)!==void 0}var wi=({manifest:{spec:e}})=>e.containers[0]?.image??"";function ki(e,t,n){let r=e.get(t.name),o=t.process===void 0||z(t.process)!==void 0;if(r&&(o||n().getTime()-Date.parse(r.startedAt)<gi))return;let s=!o&&t.process&&Pt(t.process);s&&t.name==="etcd"&&Bn(s),e.set(t.name,{...t,startedAt:n().toISOString(),restarts:r?r.restarts+1:0})}function Pi(e){let t=new Map;return n=>{try{let r=ui(q(u.podManifests,n)).mtimeMs,o=t.get(n);if(o?.writtenMs===r)return[o.pod];let s=Ci(n,e);return t.set(n,{writtenMs:r,pod:s}),[s]}catch{return[]}}}function Ci(e,t){let n=pi.parse((0,Jn.parse)(li(q(u.podManifests,e),"utf8"))),{name:r}=n.metadata,o=n.spec.containers[0],s=[...o?.command??[],...o?.args??[]],i=q(u.podLogs,`kube-system_${r}-${t}`),a=q(i,o?.name??r,"0.log"),c=o?.env?.find(d=>d.name==="FILE_HASH")?.value??"";return{name:r,manifest:n,process:s.length?{name:r,image:o?.image??"",command:s,fileHash:c,logFile:a}:void 0}}var Ai=5;function Vl(e,t,n,r){let o=Tt(Object.keys(e.labels));if(Zn(Xn(u.kubeletLog),{recursive:!0}),o!==void 0)return Ti(o,n);$e(`I "Kubelet version" kubeletVersion="${t}"`);let s=$t(u.images,t),i={...s,all:Nt(s.all,r,{release:t})},a=Gn(e.nodeName,()=>new Date,Oi(i,n),n(120));r.addEventListener("abort",()=>a.stop());let c=new Map;return Hn(e.nodeName,()=>c,a),{async register(d,p){c=await $i({api:d,credentials:p,images:i,config:e,version:t,staticPods:a,scale:n,signal:r})}}}var Ii=110;function Oi({late:e},t){let n=Ei(u.agent,"containerd/imported"),r=Yn(n),o=new Set;return r||setTimeout(()=>{r=!0,Zn(Xn(n),{recursive:!0}),Ri(n,"")},t(Ii)),s=>r||!fe(e,s)?!0:(o.has(s)||$e(`E ${he(s)}`),o.add(s),!1)}function Ti(e,t){let n=()=>{$e(`E ${e}`),E.error("Kubelet exited: exit status 1")};return n(),setInterval(n,t(Ai,1e3)),{register:()=>new Promise(()=>{})}}function $e(e){xi(u.kubeletLog,`${new Date().toISOString()} ${e}
`)}async function $i(e){let{api:t,credentials:n,images:r,config:o,version:s,staticPods:i,scale:a,signal:c}=e;await Gt(t,o,s),Yt(t,o.nodeName,()=>Yn(u.cniConfig),a,c);let d=new Map;Ft(t,o,i,d,c);let p=m=>Lt(m,o.nodeName,d),f=Mn(t,o,a,n,r.all,p,c);return Dn(o.nodeName,f,i),f}import{execFile as Ni}from"node:child_process";function Jl(){Ni("systemd-notify",["--ready"],()=>{})}import{randomBytes as Qn,scryptSync as zi,timingSafeEqual as _i}from"node:crypto";import{existsSync as ji,mkdirSync as Mi,readFileSync as Fi,writeFileSync as Li}from"node:fs";import{dirname as Di}from"node:path";var Ne=b("v1","Secret","kube-system"),ze=e=>`${e}.node-password.rke2`;function tu(){if(ji(u.nodePassword))return Fi(u.nodePassword,"utf8").trim();Mi(Di(u.nodePassword),{recursive:!0,mode:448});let e=Qn(16).toString("hex");return Li(u.nodePassword,`${e}
`,{mode:384}),e}function er(e,t=Qn(8).toString("hex")){return`$1:${t}:10:8:1:${zi(e,t,64,{N:1024}).toString("base64")}`}function Hi(e,t){let n=Buffer.from(er(e,t.split(":")[1])),r=Buffer.from(t);return n.length===r.length&&_i(n,r)}var Ki=S({data:S({hash:Me()})}),nu="Node password rejected, duplicate hostname or contents of '/etc/rancher/node/password' may not match server node-passwd entry, try enabling a unique node name with the --with-node-id flag";async function ru(e,t,n){let r=await v(e,`${Ne}/${ze(t)}`)??await N(e,Ne,{apiVersion:"v1",kind:"Secret",metadata:{name:ze(t),namespace:"kube-system"},type:"rke2.cattle.io/node-password",immutable:!0,data:{hash:Buffer.from(er(n)).toString("base64")}}),{data:o}=Ki.parse(r);return Hi(n,Buffer.from(o.hash,"base64").toString())}var ou=e=>`${Ne}/${ze(e)}`;export{ye as a,L as b,zc as c,_c as d,Qi as e,na as f,Fr as g,Oc as h,Tc as i,Yc as j,Zc as k,Vl as l,Jl as m,tu as n,nu as o,ru as p,ou as q};
