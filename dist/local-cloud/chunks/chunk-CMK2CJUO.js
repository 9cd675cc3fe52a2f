import { createRequire as __createRequire } from 'node:module'; const require = __createRequire(import.meta.url);
import{a as St,b as wt,c as z,d as kt,e as de}from"./chunk-QKBEWUCO.js";import{a as Y}from"./chunk-CGUDQQPY.js";import{A as lt,B as ut,C as mt,E as pt,a as Z,b as X,c as Ve,d as Q,f as Be,g as Ue,h as Je,i as ee,j as Ge,k as Ye,l as Ze,m as Xe,n as Qe,o as et,p as M,q as D,r as nt,t as rt,u as ot,v as st,w as it,x as at,y as ct,z as dt}from"./chunk-A23RL6PA.js";import{a as ft}from"./chunk-X2IQFOJP.js";import{a as gt,b as ht,c as ae,d as yt,e as bt,g as ce}from"./chunk-GNYUWOKD.js";import{a as I,c as te,d as x,e as b,f as tt,g as P,h as j,i as N}from"./chunk-4ZDA5JG4.js";import{a as G}from"./chunk-GQ3W7U6B.js";import{f as k}from"./chunk-FE53ORIX.js";import{a as E}from"./chunk-HVDW6N7X.js";import{a as u}from"./chunk-7AOSFKWS.js";import{b as De}from"./chunk-E2TLGNLS.js";import{a as qe}from"./chunk-YZAVHFY5.js";import{a as Ke,b as We}from"./chunk-HIEPBXIH.js";import{b as He}from"./chunk-JPZC5YMG.js";import{a as J}from"./chunk-C366XMO4.js";import{c as ie,d as $}from"./chunk-3QRLBXPN.js";import{b as Le}from"./chunk-35RN6CJ5.js";import{A as R,B as U,C as Fe,c as l,i as _e,k as je,m as T,p as Me,t as w,u as h,w as S,x as B}from"./chunk-O2TTJDDR.js";import{d as V}from"./chunk-XY7QUVLB.js";var At=V(J(),1);import{existsSync as rr}from"node:fs";import{mkdir as xt,rm as Et,symlink as or,writeFile as le}from"node:fs/promises";import{join as A}from"node:path";var Pt=`#!/bin/sh
exec /usr/local/bin/rke2 containerd "$@"
`;var Ct=`#!/bin/sh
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
`;var vt=`#!/bin/sh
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
`;async function Xi(e){let t=A(u.data,"data",`${e.replace("+","-")}-local-cloud`,"bin");await xt(t,{recursive:!0}),await Rt(A(u.localCloud,"kubectl"),A(t,"kubectl"));for(let[o,s]of Object.entries({crictl:vt,ctr:Ct,containerd:Pt}))await Et(A(t,o),{force:!0}),await le(A(t,o),s,{mode:493});await Rt(t,u.bin);let n=A(u.agent,"etc/crictl.yaml");await xt(A(u.agent,"etc/containerd"),{recursive:!0}),await le(A(u.agent,"etc/containerd/config.toml"),`version = 3
`);let r=`unix://${A(u.containerd,"containerd.sock")}`;rr(n)||await le(n,(0,At.stringify)({"runtime-endpoint":r}),{mode:384})}async function Rt(e,t){await Et(t,{force:!0,recursive:!0}),await or(e,t)}var sr=h({status:h({token:l()})}),ir=3607;function ta(e,t){return async({metadata:{name:n,namespace:r,uid:o},spec:s})=>{let i=`${b("v1","ServiceAccount",r)}/${s.serviceAccountName}`,a=await e.request("POST",`${i}/token`,{apiVersion:"authentication.k8s.io/v1",kind:"TokenRequest",spec:{audiences:[],expirationSeconds:ir,boundObjectRef:{apiVersion:"v1",kind:"Pod",name:n,uid:o}}});return{ca:t,token:sr.parse(a).status.token}}}import{appendFileSync as vi,existsSync as Gn,mkdirSync as Yn,writeFileSync as xi}from"node:fs";import{dirname as Zn,join as Ri}from"node:path";var Ot=new Set(["kubernetes.io/hostname","kubernetes.io/arch","kubernetes.io/os","beta.kubernetes.io/instance-type","beta.kubernetes.io/os","beta.kubernetes.io/arch","node.kubernetes.io/instance-type","topology.kubernetes.io/region","topology.kubernetes.io/zone","failure-domain.beta.kubernetes.io/region","failure-domain.beta.kubernetes.io/zone"]),ar=/(^|\.)(kubelet|node)\.kubernetes\.io$/,cr=/(^|\.)(kubernetes|k8s)\.io$/;function It(e){let t=e.filter(dr).sort();if(t.length)return[`"command failed" err="failed to validate kubelet flags: unknown 'kubernetes.io' or 'k8s.io' labels specified`,`with --node-labels: [${t.join(" ")}]\\n--node-labels in the 'kubernetes.io' namespace must begin with an`,"allowed prefix (kubelet.kubernetes.io, node.kubernetes.io) or be in the specifically allowed set",`(${[...Ot].sort((n,r)=>n.localeCompare(r)).join(", ")})"`].join(" ")}function dr(e){let t=e.includes("/")?e.split("/")[0]??"":"";return cr.test(t)?!Ot.has(e)&&!ar.test(t):!1}import{existsSync as fr,readdirSync as gr,readFileSync as hr}from"node:fs";import{join as yr}from"node:path";import{existsSync as lr,statSync as ur,writeFileSync as mr}from"node:fs";import{join as pr}from"node:path";function ue(e,t){let n=pr(e,".cache.json");if(!lr(n))return;let r=t.flatMap(o=>{let s=ur(o,{throwIfNoEntry:!1});return s?[[o,{size:s.size,modTime:s.mtime}]]:[]});mr(n,JSON.stringify(Object.fromEntries(r)))}var br=w(h({RepoTags:w(l())})),Sr=[/^registry\.k8s\.io\/conformance:/,/^registry\.k8s\.io\/e2e-test-images\/agnhost:/,/^registry\.k8s\.io\/(e2e-test-images\/)?pause:/,/^index\.docker\.io\/rancher\/mirrored-pause:/,/^rancher\/(hardened-traefik|nginx-ingress-controller|hardened-multus-cni):/,/^docker\.io\/rancher\/local-path-provisioner:/],pe=e=>e.replace(/^(index\.)?docker\.io\//,"").replace(/@sha256:.*$/,""),me=e=>(fr(e)?gr(e).sort():[]).filter(t=>/\.tar(\.zst)?$/.test(t)).map(t=>yr(e,t));function Tt(e=u.images,t=ie){let n=i=>Nt(i,t),r=me(e),o=new Set(r.slice(0,-1).flatMap(n)),s=r.slice(-1).flatMap(n);return{all:new Set([...o,...s]),late:new Set(s.filter(i=>!o.has(i)))}}var wr=2e3;function $t(e,t,{directory:n=u.images,kept:r=gt,release:o=ie}={}){let s=new Set([...ht(r),...e]);ae(s,r);let i=new Set(me(n));ue(n,[...i]);let a=setInterval(()=>{let c=me(n).filter(d=>!i.has(d));if(c.length){for(let d of c){i.add(d);for(let p of Nt(d,o))s.add(p)}ae(s,r),ue(n,[...i])}},wr);return t.addEventListener("abort",()=>clearInterval(a)),s}function Nt(e,t){let n=performance.now();try{let r=kr(e).map(pe),o=$(t).countsImports?`${r.length} `:"";return E.info(`Imported ${o}images from ${e} in ${(performance.now()-n).toFixed(6)}ms`),r}catch(r){return E.error(`Unable to import images from ${e}: ${r.message}`),[]}}function kr(e){let t=hr(e),n=e.endsWith(".zst")?De(t):t,r=He(n,"manifest.json").toString("utf8");return br.parse(JSON.parse(r)).flatMap(({RepoTags:o})=>o)}var fe=(e,t)=>e.has(pe(t));function zt(e,t){if(fe(t,e)||Sr.some(o=>o.test(e)))return;let n=[e,`docker.io/${e}`,`docker.io/library/${pe(e)}`],r=yt();return n.some(o=>o in r)?void 0:ge(e)}function ge(e){let t=e.includes(".")&&e.includes("/")?e.split("/")[0]??"":"registry-1.docker.io";return[`Failed to pull image "${e}": failed to pull and unpack image "${e}": failed to resolve reference "${e}":`,`failed to do request: Head "https://${t}/v2/": dial tcp: lookup ${t}: no such host`,`(${Y("pulling images from registries")})`].join(" ")}import{createHash as jt}from"node:crypto";async function he(e){try{await e()}catch(t){if(!(t instanceof I)&&!(t instanceof ft))throw t}}var Pr=S({name:l(),image:l(),command:w(l()).default([]),args:w(l()).default([]),env:w(S({name:l(),value:l().default("")})).default([]),ports:w(S({name:l().optional(),containerPort:T(),hostPort:T().optional()})).default([]),lifecycle:h({preStop:h({sleep:h({seconds:T()}).optional()}).optional()}).optional(),terminationMessagePolicy:l().optional()}),Cr=S({metadata:S({name:l(),namespace:l(),uid:l(),deletionTimestamp:l().optional(),labels:R(l(),l()).default({}),annotations:R(l(),l()).default({})}),spec:S({containers:w(Pr),hostNetwork:Me().default(!1),restartPolicy:U(["Always","OnFailure","Never"]).default("Always"),serviceAccountName:l().default("default")}),status:S({podIP:l().optional(),phase:l().optional(),conditions:w(S({type:l(),status:l()})).default([])}).optional()}),ne=e=>Cr.parse(e),_=({status:e})=>e?.conditions.some(t=>t.type==="Ready"&&t.status==="True")??!1,_t=e=>e.metadata.annotations?.["kubernetes.io/config.mirror"]!==void 0;var vr=b("v1","Node"),ye=b("v1","Pod","kube-system"),xr=1e3;async function Mt(e,t,n,r,o){for(;!o.aborted;){for(let s of n.pods.values())await he(()=>Rr(e,t,s,r));for(let s of r.keys())n.pods.has(s)||await he(()=>Er(e,t,s,r));await k(xr)}}function Ft(e,t,n){let r=e.metadata.name.replace(`-${t}`,""),o=n.get(r);o&&_(e)!==_({...e,status:JSON.parse(o)})&&n.delete(r)}async function Rr(e,t,n,r){let o=Or(n,t.nodeIp),s=JSON.stringify(o);if(r.get(n.name)===s)return;let i=await P(e,`${vr}/${t.nodeName}`);i&&(await N(e,ye,Ar(n,i)),await e.request("PATCH",`${ye}/${n.name}-${t.nodeName}/status`,{status:o}),r.set(n.name,s))}async function Er(e,t,n,r){try{await e.request("DELETE",`${ye}/${n}-${t.nodeName}?gracePeriodSeconds=0`)}catch(o){if(!x(o,404)&&!x(o,403))throw o}r.delete(n)}function Ar({manifest:e,name:t},n){let{name:r,uid:o}=n.metadata,s=jt("md5").update(JSON.stringify(e)).digest("hex");return{apiVersion:"v1",kind:"Pod",metadata:{name:`${t}-${r}`,namespace:"kube-system",...e.metadata.labels?{labels:e.metadata.labels}:{},annotations:{"kubernetes.io/config.hash":s,"kubernetes.io/config.mirror":s,"kubernetes.io/config.seen":new Date().toISOString(),"kubernetes.io/config.source":"file"},ownerReferences:[{apiVersion:"v1",kind:"Node",name:r,uid:o,controller:!0}]},spec:{...e.spec,nodeName:r}}}function Or(e,t){let n=e.process===void 0||z(e.process)!==void 0,r=["PodReadyToStartContainers","Initialized","Ready","ContainersReady","PodScheduled"].map(o=>({type:o,status:n||o==="Initialized"?"True":"False",lastTransitionTime:e.startedAt}));return{phase:"Running",hostIP:t,podIP:t,podIPs:[{ip:t}],startTime:e.startedAt,conditions:r,containerStatuses:e.manifest.spec.containers.map(({name:o,image:s})=>({name:o,image:s,imageID:s,containerID:`containerd://${jt("sha256").update(`${o}${e.restarts}`).digest("hex")}`,ready:n,started:n,restartCount:e.restarts,state:{running:{startedAt:e.startedAt}}}))}}import{existsSync as Dt,readFileSync as Ht}from"node:fs";import{cpus as Ir,totalmem as Tr}from"node:os";var Lt=e=>Dt(e)?Ht(e,"utf8").split(`
`)[0]??"":"";function Kt(){let e=Dt("/etc/os-release")?Ht("/etc/os-release","utf8"):"";return{cpus:Ir().length,memoryKib:Math.floor(Tr()/1024),machineId:Lt("/etc/machine-id"),bootId:Lt("/proc/sys/kernel/random/boot_id"),osImage:/^PRETTY_NAME="?(?<name>[^"\n]+)/m.exec(e)?.groups?.name??"Linux"}}import{createHash as $r}from"node:crypto";import{arch as Wt,release as Nr}from"node:os";function zr(e){let[t="",n=""]=e.split(/:(?=[^:]*$)/),[r="",o]=t.split("=");return{key:r,...o?{value:o}:{},effect:n}}function qt(e,t,n){let r=Wt()==="arm64"?"arm64":"amd64";return{apiVersion:"v1",kind:"Node",metadata:{name:e.nodeName,annotations:{...Mr(e),"alpha.kubernetes.io/provided-node-ip":e.nodeIp,"node.alpha.kubernetes.io/ttl":"0","volumes.kubernetes.io/controller-managed-attach-detach":"true"},labels:{"beta.kubernetes.io/arch":r,"beta.kubernetes.io/os":"linux","kubernetes.io/arch":r,"kubernetes.io/hostname":e.nodeName,"kubernetes.io/os":"linux",...e.labels}},spec:{...e.providerId?{providerID:e.providerId}:{},taints:[{key:"node.cloudprovider.kubernetes.io/uninitialized",value:"true",effect:"NoSchedule"},{key:"node.kubernetes.io/not-ready",effect:"NoSchedule"},...e.taints.map(zr)]},status:_r(e,t,n)}}function _r(e,t,n){let r={cpu:String(t.cpus),"ephemeral-storage":"20961280Ki","hugepages-1Gi":"0","hugepages-2Mi":"0",memory:`${t.memoryKib}Ki`,pods:"110"};return{addresses:[{type:"InternalIP",address:e.nodeIp},{type:"Hostname",address:e.nodeName}],capacity:r,allocatable:r,conditions:[],daemonEndpoints:{kubeletEndpoint:{Port:10250}},nodeInfo:{architecture:Wt()==="arm64"?"arm64":"amd64",bootID:t.bootId,containerRuntimeVersion:"containerd://2.1.5-k3s1",kernelVersion:Nr(),kubeProxyVersion:"",kubeletVersion:n,machineID:t.machineId,operatingSystem:"linux",osImage:t.osImage,systemUUID:t.machineId}}}var jr="container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized";function Vt(e){return[{type:"MemoryPressure",status:"False",reason:"KubeletHasSufficientMemory",message:"kubelet has sufficient memory available"},{type:"DiskPressure",status:"False",reason:"KubeletHasNoDiskPressure",message:"kubelet has no disk pressure"},{type:"PIDPressure",status:"False",reason:"KubeletHasSufficientPID",message:"kubelet has sufficient PID available"},e?{type:"Ready",status:"True",reason:"KubeletReady",message:"kubelet is posting ready status"}:{type:"Ready",status:"False",reason:"KubeletNotReady",message:jr}]}function Bt(e,t,n){let r=new Set(t.map(({type:i})=>i)),o=e.filter(({type:i})=>!r.has(String(i))),s=t.map(i=>{let a=e.find(({type:d})=>d===i.type),c=a?.status!==i.status;return{...i,lastHeartbeatTime:n,lastTransitionTime:c?n:a?.lastTransitionTime}});return[...o,...s]}function Mr(e){let t=JSON.stringify(e.nodeArgs);return{"rke2.io/hostname":e.nodeName,"rke2.io/internal-ip":e.nodeIp,"rke2.io/node-args":t,"rke2.io/node-env":"{}","rke2.io/node-config-hash":Lr($r("sha256").update(t).digest())}}var Fr="ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";function Lr(e){let n=([...e].map(r=>r.toString(2).padStart(8,"0")).join("").match(/.{1,5}/g)??[]).map(r=>Fr[Number.parseInt(r.padEnd(5,"0"),2)]);return n.join("").padEnd(Math.ceil(n.length/8)*8,"=")}var re=b("v1","Node"),Ut=b("coordination.k8s.io/v1","Lease","kube-node-lease"),Dr=250,Hr=10,Kr=300,Wr=40,qr=250;async function Jt(e,t,n){let r=qt(t,Kt(),n);for(;;){try{await N(e,re,r),await e.request("PATCH",`${re}/${t.nodeName}/status`,{status:Vr(r)});return}catch(o){if(!(o instanceof I))throw o}await k(Dr)}}function Vr(e){let{conditions:t,...n}=e.status;return n}async function Gt(e,t,n,r,o){let s=r(Hr,2e3),i=r(Kr,1e4),a,c=0,d=Number.NEGATIVE_INFINITY;for(;!o.aborted;){let p=n();if(p!==a||performance.now()-c>=s){let f=await Br(e,t,p,performance.now()-d>=i);f&&(a=p),f==="posted"&&(d=performance.now()),c=performance.now()}await k(qr)}}async function Br(e,t,n,r){try{let o=await P(e,`${re}/${t}`);if(!o)return"unchanged";let s=await Ur(e,o,n,r);return await Gr(e,o),s}catch(o){if(o instanceof I)return;throw o}}async function Ur(e,{metadata:t,status:n},r,o){let s=n?.conditions??[],i=Vt(r);if(!o&&i.every(c=>s.some(d=>Jr(c,d))))return"unchanged";let a=Bt(s,i,new Date().toISOString().replace(/\.\d+Z$/,"Z"));return await e.request("PATCH",`${re}/${t.name}/status`,{metadata:{resourceVersion:t.resourceVersion},status:{conditions:a}}),"posted"}var Jr=(e,t)=>e.type===t.type&&e.status===t.status&&e.reason===t.reason;async function Gr(e,t){let{name:n,uid:r}=t.metadata,o={holderIdentity:n,leaseDurationSeconds:Wr,renewTime:new Date().toISOString().replace("Z","000Z")};try{await e.request("PATCH",`${Ut}/${n}`,{spec:o})}catch(s){if(!x(s,404))throw s;await N(e,Ut,{apiVersion:"coordination.k8s.io/v1",kind:"Lease",metadata:{name:n,namespace:"kube-node-lease",ownerReferences:[{apiVersion:"v1",kind:"Node",name:n,uid:r}]},spec:o})}}import{existsSync as Os}from"node:fs";import{randomBytes as ps}from"node:crypto";import{appendFileSync as fs,mkdirSync as gs}from"node:fs";import{dirname as hs,join as ys}from"node:path";import{spawn as Zr}from"node:child_process";import{existsSync as Xr,mkdirSync as Qr,writeFileSync as eo}from"node:fs";import{connect as Zt}from"node:net";import{join as Xt}from"node:path";var Yt=`"""Keeps containers running while RKE2 is stopped: one process per node that serves HTTP in the pods' network namespaces.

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
`;var we=Xt(u.containerd,"shim.sock"),to=B([h({ok:Fe(!0)}),h({error:l()})]),no=20,ro=250;async function F(e){await oo(),await Qt({op:"listen",...e})}async function ke(e){await Se()&&await Qt({op:"close",id:e})}async function Qt(e){let t=to.parse(JSON.parse(await io(`${JSON.stringify(e)}
`)));if("error"in t)throw new Error(t.error)}var be;function oo(){return be??=so().catch(e=>{throw be=void 0,e}),be}async function so(){if(await Se())return;Qr(u.containerd,{recursive:!0});let e=Xt(u.containerd,"shim.py");eo(e,Yt);let t=Xr("/usr/bin/python3")?"/usr/bin/python3":"python3";Zr(t,["-S","-E",e,we],{detached:!0,stdio:"ignore",cwd:"/"}).once("error",()=>{}).unref();for(let n=0;n<ro;n++){if(await Se())return;await k(no)}throw new Error(`${t} did not start the container shim`)}function Se(){return new Promise(e=>{let t=Zt(we);t.once("connect",()=>{t.end(`${JSON.stringify({op:"close",id:""})}
`),e(!0)}),t.once("error",()=>e(!1))})}function io(e){return new Promise((t,n)=>{let r=Zt(we,()=>r.write(e)),o="";r.setEncoding("utf8").on("data",s=>{o+=s}),r.once("end",()=>t(o)),r.once("error",n)})}var ao=h({metadata:h({namespace:l()}),spec:h({clusterIP:_e(),selector:R(l(),l()),ports:w(h({protocol:U(["TCP","UDP"]).default("TCP"),port:T(),targetPort:B([T(),l()]).optional()}))})});function en({api:e,write:t,signal:n},{podCidr:r}){let o,s="",i=Promise.resolve(),a=async()=>{let f=co([...p.objects.values()],[...o?.objects.values()??[]]);if(f.length&&(o??=D(e,b("v1","Pod"),"",d,n)),!o?.objects.size)return;let m=mt(r,f,"cilium_services");m!==s&&await Z("nft",["-f","-"],m),s=m},c=({message:f})=>t(`level=error msg="Unable to update services" error=${JSON.stringify(f)}`),d=()=>{i=i.then(a).catch(c)},p=D(e,b("v1","Service"),"",d,n)}function co(e,t){let n=t.map(ne).filter(r=>_(r)&&!r.metadata.deletionTimestamp);return e.flatMap(r=>ao.safeParse(r).data??[]).flatMap(({metadata:{namespace:r},spec:{clusterIP:o,selector:s,ports:i}})=>{let a=n.filter(({metadata:c})=>c.namespace===r&&Object.entries(s).every(([d,p])=>c.labels[d]===p));return i.map(({protocol:c,port:d,targetPort:p=d})=>({address:o,protocol:c==="TCP"?"tcp":"udp",port:d,backends:a.flatMap(f=>lo(f,p))}))})}function lo({spec:e,status:t},n){let r=e.containers.flatMap(({ports:s})=>s).find(({name:s})=>s===n),o=typeof n=="number"?n:r?.containerPort;return t?.podIP&&o?[{address:t.podIP,port:o}]:[]}var tn=e=>{let t=Qe(e.node.nodeName);return{exited:uo(e,t),ready:()=>t.ready,exec:n=>et(n,t)}};async function uo(e,t){let{node:n,scale:r,signal:o,write:s,container:i}=e;try{let a=await e.api();t.settings=await po(a);let c=i.env.some(({name:m})=>m==="KUBERNETES_SERVICE_HOST");if(t.settings["kube-proxy-replacement"]==="true"&&!c)return s('level=fatal msg="Unable to contact k8s api-server" error="dial tcp 10.43.0.1:443: i/o timeout" ipAddr="https://10.43.0.1:443"'),1;if(t.settings["enable-wireguard"]==="true"&&!it())return s(at),1;let d={nodeName:n.nodeName,api:a,write:s,settings:t.settings,scale:r,signal:o},p=await ct(d);return await fo(p),dt(d,p,m=>{t.nodes=m},go(p,n.critical.serviceCidr)),nt(d),en(d,p),t.health=Ze({...d,known:()=>t.nodes}),lt(u.cniConfig,mo(t.settings["cni-chaining-mode"])),t.ready=!0,s('level=info msg="Daemon initialization completed"'),await M(o)}catch(a){return s(`level=fatal msg="Daemon exited" error=${JSON.stringify(a.message)}`),1}}var mo=(e="none")=>({cniVersion:"0.3.1",name:e==="portmap"?"portmap":"cilium",plugins:[{type:"cilium-cni"},...e==="portmap"?[{type:"portmap",capabilities:{portMappings:!0}}]:[]]});async function po(e){return(await P(e,`${b("v1","ConfigMap","kube-system")}/cilium-config`))?.data??{}}async function fo({name:e,podCidr:t}){await Be("cilium-health");let n=await Q("cilium-health",Ge(t),ee(t)),r={port:Ye,kind:"health",hostname:e};await F({...r,id:"cilium-health-host",netns:null}),await F({...r,id:"cilium-health-endpoint",netns:X(n.namespace)})}function go({podCidr:e},t){let n=t.replace(/\.\d+\/\d+$/,".1"),r=new Map;return async(o,s)=>{let{name:i}=o.metadata,a=!s&&rt(o)&&st(o)?ot(o):void 0;if(r.get(i)===a)return;a===void 0?r.delete(i):r.set(i,a);let c=[...r.values()].map(d=>({address:d,port:6443}));await ut(e,[{address:n,protocol:"tcp",port:443,backends:c}])}}import{spawn as ho}from"node:child_process";import{mkdtemp as yo,rm as bo,writeFile as So}from"node:fs/promises";import{join as wo}from"node:path";import{createInterface as ko}from"node:readline";var nn=e=>({exited:Po(e)});async function Po(e){let{container:t,sandbox:n,write:r,signal:o}=e,s=await yo("/tmp/conformance-");try{let i=wo(s,"credentials.json");await So(i,JSON.stringify(await e.credentials()),{mode:384});let a={...Object.fromEntries(t.env.map(({name:p,value:f})=>[p,f])),CONFORMANCE_CREDENTIALS:i,PATH:process.env.PATH??"/usr/sbin:/usr/bin:/sbin:/bin"},c=[process.execPath,G(),"conformance"],d=n?["nsenter",...Ve(n.namespace,...c)]:c;return await Co(d,a,r,o)}catch(i){return r(i.message),1}finally{await bo(s,{recursive:!0,force:!0})}}function Co([e="",...t],n,r,o){return new Promise((s,i)=>{let a=ho(e,t,{env:n,stdio:["ignore","pipe","pipe"]});for(let c of[a.stdout,a.stderr])ko(c).on("line",r);o.addEventListener("abort",()=>a.kill("SIGKILL"),{once:!0}),a.once("error",i),a.once("close",c=>s(c??137))})}import{join as Go}from"node:path";import{existsSync as vo}from"node:fs";import{dirname as xo,join as Ro}from"node:path";function rn(e){let t=Ro(xo(G()),"charts",e);return/^[\w-]+$/.test(e)&&vo(t)?t:void 0}var Eo=["calico","canal","cilium","flannel","multus"],on=["ingress-nginx","traefik"],sn=({ingressControllers:e},t)=>e.length?e:[We(t)];function Oc(e,t){let n=[...e.cni,...sn(e,t)].map(o=>`rke2-${o}`);return[...["rke2-cilium","rke2-multus",...on.map(o=>`rke2-${o}`)].filter(o=>n.includes(o)),"rke2-coredns","rke2-metrics-server"].filter(o=>!e.disable.includes(o))}function Ic(e,t){let n=[...e.cni,...sn(e,t)];return new Set([...e.disable,...[...Eo,...on].filter(r=>!n.includes(r)).flatMap(r=>[`rke2-${r}`,`rke2-${r}-crd`]),"coredns","servicelb"])}var an=e=>e==="rke2-cilium"||e==="rke2-coredns";var H=V(J(),1);import{createHash as Ao}from"node:crypto";import{existsSync as Oo,mkdirSync as Io,readdirSync as To,realpathSync as $o,rmSync as No,writeFileSync as zo}from"node:fs";import{readFile as _o}from"node:fs/promises";import{basename as jo,dirname as Mo,join as Pe}from"node:path";var L="reinstall",Nc=e=>["abort",L,...$(e).hasRetry?["retry"]:[]],zc=(e,t)=>(t??e).failurePolicy??L;function cn(e,t){return e===void 0?"install":["deployed","pending-upgrade","superseded"].includes(e)||t==="retry"?"upgrade":t==="reinstall"?"reinstall":"abort"}var dn=e=>e.replace(/\+.*/,""),ln=e=>btoa(`kubeVersion: >= ${dn(e)}
`);function un(e,t){let n=/^kubeVersion: >= (\S+)/.exec(Buffer.from(e,"base64").toString())?.[1];return n&&dn(t).localeCompare(n,"en",{numeric:!0})<0?`chart requires kubeVersion: >= ${n} which is incompatible with Kubernetes ${t}`:void 0}var Fo=S({apiVersion:l(),kind:l(),metadata:S({name:l(),namespace:l().optional()})});function Gc(e,t){let n=Pe(Mo($o(u.bin)),"charts");Io(n,{recursive:!0});for(let r of e)for(let o of[n,u.manifests])zo(Pe(o,`${r}.yaml`),(0,H.stringify)(Lo(r,t)),{mode:384})}function Lo(e,t){let n=e==="rke2-cilium",r=n?`${e}-${$(t).cilium}00.tgz`:`${e}.tgz`;return{apiVersion:"helm.cattle.io/v1",kind:"HelmChart",metadata:{name:e,namespace:"kube-system",annotations:{"helm.cattle.io/chart-url":`https://rke2-charts.rancher.io/assets/${e}/${r}`}},spec:{bootstrap:an(e),chartContent:ln(t),failurePolicy:$(t).hasRetry?"retry":L,targetNamespace:"kube-system",...n?{valuesContent:(0,H.stringify)({image:{tag:qe(t)}})}:{}}}}async function Yc(e,t,n,r){let o=new Map;for(;!r.aborted;)await Do(e,u.manifests,t,o),await k(n)}async function Do(e,t,n,r){let o=[],s=Oo(t)?To(t).sort():[];for(let i of s.filter(a=>Ho(a)&&!s.includes(`${a}.skip`))){let a=Pe(t,i);if(n.has(i.replace(/\.\w+$/,""))){No(a);continue}let c=await _o(a,"utf8").catch(()=>{});if(c===void 0||r.get(a)===c)continue;let d=await Ko(e,a,c);d===void 0?r.set(a,c):o.push(`failed to process ${a}: ${d}`)}o.length&&E.error(`Failed to process config: ${o.join(`
`)}`)}var Ho=e=>/^[^.].*\.(ya?ml|json)$/i.test(e);async function Ko(e,t,n){try{let r=jo(t).split(".")[0]??"";Wo(r);for(let o of Ce(n))await qo(e,o);await j(e,{apiVersion:"k3s.cattle.io/v1",kind:"Addon",metadata:{name:r,namespace:"kube-system"},spec:{source:t,checksum:Ao("sha256").update(n).digest("hex")}});return}catch(r){return r.message}}function Wo(e){if(!/^[a-z0-9]([a-z0-9-]*[a-z0-9])?$/.test(e))throw new Error(`Addon.k3s.cattle.io "${e}" is invalid: metadata.name: Invalid value: "${e}": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character`)}async function qo(e,t){try{await j(e,t)}catch(n){if(t.metadata.namespace||!(x(n,405)||x(n,400)))throw n;await j(e,{...t,metadata:{...t.metadata,namespace:"default"}})}}function Ce(e){return(0,H.parseAllDocuments)(e).flatMap(t=>{let n="errors"in t?t.errors[0]:void 0;if(n)throw new Error(n.message);let r="toJS"in t?t.toJS():void 0;return r==null?[]:[Fo.parse(r)]})}var oe=b("v1","Secret","kube-system"),Vo=h({metadata:h({name:l(),labels:h({status:l(),version:Le.number()})}),data:h({paths:l().default("")}).prefault({})});async function se(e,t){let n=encodeURIComponent(`owner=helm,name=${t}`),{items:r}=h({items:w(Vo)}).parse(await e.request("GET",`${oe}?labelSelector=${n}`));return r.sort((o,s)=>o.metadata.labels.version-s.metadata.labels.version)}var K=(e,t,n)=>e.request("PATCH",`${oe}/${t}`,{metadata:{labels:{status:n}}}),ve=(e,t)=>fn(e,`${oe}/${t}`);async function mn(e,t,n){let r=await se(e,t),o=(r.at(-1)?.metadata.labels.version??0)+1,s=`sh.helm.release.v1.${t}.v${o}`,i=r.length?"pending-upgrade":"pending-install";await e.request("POST",oe,{apiVersion:"v1",kind:"Secret",metadata:{name:s,labels:{owner:"helm",name:t,status:i,version:String(o)}},type:"helm.sh/release.v1",data:{paths:btoa(n.map(a=>`${tt(a)}/${a.metadata.name}`).join(`
`))}});try{for(let a of n)await j(e,a)}catch(a){throw await K(e,s,"failed"),a}await K(e,s,"deployed");for(let{metadata:a}of r)a.labels.status==="deployed"&&await K(e,a.name,"superseded");return o}async function pn(e,t){let n=await se(e,t);for(let r of atob(n.at(-1)?.data.paths??"").split(`
`).filter(Boolean))await fn(e,r);for(let{metadata:r}of n)await ve(e,r.name)}async function fn(e,t){try{await e.request("DELETE",t)}catch(n){if(!x(n,404))throw n}}var yn=V(J(),1);import{mkdtemp as Bo,rm as Uo,writeFile as gn}from"node:fs/promises";import{join as hn}from"node:path";var bn="kube-system",Sn=(e,t)=>xe(t,(n,r)=>Re(e,n,["template",t.name,t.chart,"--namespace",bn,...r])),wn=(e,t,n,r)=>xe(t,async(o,s)=>{let i=await Pn(o,n,r);return Re(e,o,["upgrade","--install",t.name,t.chart,...i,...s])}),kn=(e,t,n,r)=>xe({values:[]},async o=>Re(e,o,["uninstall",t,...await Pn(o,n,r)]));async function Pn(e,t,{ca:n,token:r}){let o=hn(e,"kubeconfig");return await gn(o,Jo(t,n,r),{mode:384}),["--namespace",bn,"--kubeconfig",o]}var W=e=>"token"in e;async function xe({values:e},t){let n=await Bo("/tmp/helm-");try{let r=e.map(async(o,s)=>{let i=hn(n,`values-${s}.yaml`);return await gn(i,o,{mode:384}),["--values",i]});return await t(n,(await Promise.all(r)).flat())}finally{await Uo(n,{recursive:!0,force:!0})}}var Re=(e,t,n)=>Z("env",["-i",`HOME=${t}`,e,...n]),Jo=(e,t,n)=>(0,yn.stringify)({apiVersion:"v1",kind:"Config",clusters:[{name:"local",cluster:{server:e,"certificate-authority-data":Buffer.from(t).toString("base64")}}],contexts:[{name:"local",context:{cluster:"local",user:"helm"}}],"current-context":"local",users:[{name:"helm",user:{token:n}}]});var Cn=S({data:R(l(),l()).default({})}),Yo=h({gitVersion:l()}),Zo=h({status:h({nodeInfo:h({kubeletVersion:l()})})}),Ae="https://127.0.0.1:6443",Ee=Go(u.localCloud,"helm"),vn=e=>({exited:Xo(e)}),Oe=({container:e},t)=>e.env.find(n=>n.name===t)?.value;async function Xo(e){let{write:t}=e,n=Oe(e,"NAME")??"",r="install";t(`+ helm_v3 upgrade --install ${n} --namespace kube-system --values /config/values-01_HelmChart.yaml`);try{let o=rn(n);if(!o)throw new Error(`the local cloud has no chart "${n}"`);let s=await e.credentials(),i={context:e,name:n,credentials:s,api:te({server:Ae,...s})};if(r=await Qo(i),r==="abort")return 1;await es(i);for(let a of(await ns(i,o)).trimEnd().split(`
`))t(a);return 0}catch(o){for(let s of rs(o,r).split(`
`))t(s);return 1}}async function Qo({context:e,name:t,api:n,credentials:r}){let o=Oe(e,"FAILURE_POLICY")??L,s=(await se(n,t)).at(-1)?.metadata,i=cn(s?.labels.status,o);return s?.labels.status.startsWith("pending-")&&(e.write(`Previous helm job was interrupted, updating status from ${s.labels.status} to failed`),await K(n,s.name,"failed"),i==="upgrade"&&W(r)&&await ve(n,s.name)),i==="abort"&&e.write(`Release status is 'failed' and failure policy is '${o}'; waiting for operator intervention`),i==="reinstall"&&(await(W(r)?kn(Ee,t,Ae,r):pn(n,t)),e.write(`release "${t}" uninstalled`)),i}async function es(e){let t=await P(e.api,`${b("v1","ConfigMap","kube-system")}/chart-content-${e.name}`),n=Cn.parse(t??{}).data[`${e.name}.tgz.base64`]??"",r=await ts(e),o=r&&un(n,r);if(o)throw new Error(o)}async function ts({context:e,api:t,credentials:n}){if(!W(n))return Yo.parse(await t.request("GET","/version")).gitVersion;if(Oe(e,"BOOTSTRAP")==="true")return Zo.parse(await t.request("GET",`/api/v1/nodes/${e.node.nodeName}`)).status.nodeInfo.kubeletVersion}async function ns({name:e,api:t,credentials:n},r){let o=await P(t,`${b("v1","Secret","kube-system")}/chart-values-${e}`),{data:s}=Cn.parse(o??{}),a=Object.keys(s).sort((p,f)=>p.localeCompare(f)).map(p=>Buffer.from(s[p]??"","base64").toString("utf8")),c={name:e,chart:r,values:a};if(W(n))return wn(Ee,c,Ae,n);let d=await mn(t,e,Ce(await Sn(Ee,c)));return`NAME: ${e}
NAMESPACE: kube-system
STATUS: deployed
REVISION: ${d}`}function rs({message:e},t){let n=e.replace(/^.*?(?=Error: )/s,""),r=t==="upgrade"?"UPGRADE":"INSTALLATION";return/FAILED/.test(n)?n:`Error: ${r} FAILED: ${n.replace(/^Error: /,"")}`}var xn=({signal:e})=>({exited:M(e)}),os=8080,ss=e=>{let{container:t,signal:n}=e,[r="pause",...o]=[...t.command,...t.args].filter(i=>!i.endsWith("agnhost"));if(r==="pause")return xn(e);if(r!=="netexec")return cs(e,`the local cloud's agnhost supports pause and netexec, not ${r}`);let s=Number(o.find(i=>i.startsWith("--http-port="))?.split("=")[1]??os);return Rn(e,s,n)},is=e=>Rn(e,Xe,e.signal),as=({pod:e,container:t,signal:n,write:r})=>{let o=!1,s=c=>`${e.metadata.uid}-${c}`,i=t.ports.flatMap(({hostPort:c})=>c??[]);return{exited:(async()=>{try{for(let d of i)await F({id:s(d),netns:null,port:d,kind:"ingress",hostname:e.metadata.name})}catch(d){return r(d.message),1}o=!0;let c=await M(n);for(let d of i)await ke(s(d));return c})(),ready:()=>o}};function Rn({id:e,pod:t,sandbox:n,write:r},o,s){let i=!1;return{exited:(async()=>{try{let d=n?X(n.namespace):null;await F({id:e,netns:d,port:o,kind:"netexec",hostname:t.metadata.name}),i=!0,r(`Started HTTP server on port ${o}`)}catch(d){return r(d.message),1}let c=await M(s);return await ke(e),c})(),ready:()=>i}}function cs({write:e},t){return e(t),{exited:Promise.resolve(1),ready:()=>!1}}var ds=[[/\/mirrored-cilium-cilium:/,tn],[/\/mirrored-cilium-operator-generic:/,pt],[/\/mirrored-cilium-hubble-relay:/,is],[/\/klipper-helm:/,vn],[Ke,as],[/\/conformance:/,nn],[/\/agnhost:/,ss]];function En(e){return ds.find(([t])=>t.test(e))?.[1]??xn}import{readFileSync as ls}from"node:fs";var us=80,ms=2048;function An({terminationMessagePolicy:e},t,n){return n===0||e!=="FallbackToLogsOnError"?void 0:ls(t,"utf8").replace(/^\S+ \S+ \S /gm,"").split(`
`).slice(-us).join(`
`).slice(-ms)}function On(e,t){let{namespace:n,name:r,uid:o}=e.metadata,s=ys(u.podLogs,`${n}_${r}_${o}`,t.name,"0.log");return gs(hs(s),{recursive:!0}),{id:"",spec:t,pod:e,logFile:s,state:{waiting:{reason:"ContainerCreating"}},lastEnd:void 0,ready:!1,restarts:0,running:void 0,startedAt:new Date}}var In=10,bs=300;async function Tn(e,t,n,r){let o=zt(e.spec.image,t);if(o!==void 0)return ws(e,o,r);ks(e,n),r();let s=setInterval(()=>{let a=e.running?.ready?.()??!0;a!==e.ready&&(e.ready=a,r())},Ss),i=await(e.running?.exited??Promise.resolve(1));return clearInterval(s),Ps(e,i),r(),Cs(e,i)}var Ss=100;function ws(e,t,n){let r="waiting"in e.state&&e.state.waiting.reason==="ContainerCreating";return e.state={waiting:r?{reason:"ErrImagePull",message:t}:{reason:"ImagePullBackOff",message:`Back-off pulling image "${e.spec.image}": ErrImagePull: ${t}`}},n(),r?1:In}function ks(e,t){e.id=ps(32).toString("hex"),e.startedAt=new Date;let n=r=>fs(e.logFile,`${new Date().toISOString()} stdout F ${r}
`);e.running=En(e.spec.image)(t(e,n)),e.ready=e.running.ready?.()??!0,e.state={running:{startedAt:Ie(e.startedAt)}}}var Ie=e=>e.toISOString().replace(/\.\d+Z$/,"Z");function Ps(e,t){e.running=void 0,e.ready=!1;let n=An(e.spec,e.logFile,t);e.state={terminated:{exitCode:t,reason:t===0?"Completed":"Error",startedAt:Ie(e.startedAt),finishedAt:Ie(new Date),containerID:`containerd://${e.id}`,...n===void 0?{}:{message:n}}},e.lastEnd=e.state}function Cs(e,t){let{restartPolicy:n}=e.pod.spec;if(n==="Never"||n==="OnFailure"&&t===0)return;let r=Math.min(In*2**e.restarts,bs);return e.restarts++,r}function $n(e,t){return{waiting:{reason:"CrashLoopBackOff",message:`back-off ${t}s restarting failed container=${e.spec.name} pod=${e.pod.metadata.name}`}}}function vs(e,t){if(t.some(o=>"running"in o))return"Running";let n=t.filter(o=>"terminated"in o);if(n.length<t.length)return n.length?"Running":"Pending";let r=n.some(({terminated:o})=>o.exitCode!==0);return e==="Always"||e==="OnFailure"&&r?"Running":r?"Failed":"Succeeded"}function Nn({pod:e,hostIp:t,podIp:n,startTime:r,containers:o}){let s=vs(e.spec.restartPolicy,o.map(({state:p})=>p)),i=o.every(p=>p.ready),a=s==="Succeeded"?{reason:"PodCompleted"}:{},c=(p,f,m={})=>({type:p,status:f?"True":"False",lastTransitionTime:r,...f?{}:m}),d=s==="Succeeded"?a:{reason:"ContainersNotReady"};return{phase:s,hostIP:t,hostIPs:[{ip:t}],...n?{podIP:n,podIPs:[{ip:n}]}:{},startTime:r,conditions:[c("PodReadyToStartContainers",n!==void 0),c("Initialized",!0),c("Ready",i,d),c("ContainersReady",i,d),c("PodScheduled",!0)],containerStatuses:o.map(({id:p,spec:f,state:m,lastEnd:g,ready:v,restarts:y})=>({name:f.name,image:f.image,imageID:"waiting"in m?"":f.image,..."waiting"in m?{}:{containerID:`containerd://${p}`},ready:v,started:"running"in m,restartCount:y,state:m,lastState:g===void 0||g===m?{}:g}))}}var xs="https://127.0.0.1:6443",zn=500;function _n(e,t){let n=new AbortController,r=new Date().toISOString().replace(/\.\d+Z$/,"Z"),o=e.spec.containers.map(y=>On(e,y)),s=`${b("v1","Pod",e.metadata.namespace)}/${e.metadata.name}`,i,a={pod:e,containers:o,podIp:void 0,reconcile:f,terminate:v},c=Es(t.api,s,()=>Nn({pod:e,hostIp:t.node.nodeIp,podIp:a.podIp,startTime:r,containers:o})),d=p();async function p(){c(),e.spec.hostNetwork?a.podIp=t.node.nodeIp:(i=await t.attach(e),a.podIp=i.address),await Promise.all(o.map(y=>m(y)))}function f(y){_(y)!==o.every(({ready:C})=>C)&&c()}async function m(y){for(;!n.signal.aborted;){let C=await Tn(y,t.images(),g,c);if(C===void 0||n.signal.aborted)return;"terminated"in y.state&&(y.state=$n(y,C)),c(),await Rs(t.scale(C,500),n.signal)}}function g(y,C){let ze=()=>t.credentials(e);return{id:y.id,pod:e,container:y.spec,node:t.node,sandbox:i,write:C,credentials:ze,api:async()=>te({server:xs,...await ze()}),scale:t.scale,signal:n.signal}}async function v(){let y=Math.max(0,...o.map(({spec:C})=>C.lifecycle?.preStop?.sleep?.seconds??0));y&&await k(y*1e3),n.abort(),await Promise.race([d.catch(()=>{}),k(t.scale(30,2e3))]),i&&await Ue(i.namespace),await As(t.api,s,e.metadata.uid)}return d.catch(()=>{}),a}function Rs(e,t){return new Promise(n=>{let r=()=>{clearTimeout(o),t.removeEventListener("abort",r),n()},o=setTimeout(r,e);t.addEventListener("abort",r)})}function Es(e,t,n){let r=!1,o=!1,s=async()=>{for(o=!0;r;){r=!1;try{await e.request("PATCH",`${t}/status`,{status:n()})}catch(i){if(!(i instanceof I))throw i;if(i.status===404)break;r=!0,await k(zn)}}o=!1};return()=>{r=!0,o||s()}}async function As(e,t,n){for(;;){try{await e.request("DELETE",`${t}?gracePeriodSeconds=0`,{apiVersion:"v1",kind:"DeleteOptions",gracePeriodSeconds:0,preconditions:{uid:n}});return}catch(r){if(!(r instanceof I))throw r;if(r.status===404||r.status===409)return}await k(zn)}}var Is=200,Ts=new Set(["Succeeded","Failed"]);function jn(e,t,n,r,o,s,i){let a=new Map,c=new Set,d={node:t,api:e,scale:n,images:()=>o,attach:f=>$s(e,t,f,c),credentials:r},p=(f,m)=>{let g=ne(f);if(_t(f))return s(g);let{uid:v}=g.metadata,y=a.get(v);if(y&&(m||g.metadata.deletionTimestamp))a.delete(v),y.terminate().then(()=>c.delete(y.podIp??""));else if(!y&&!m&&!Ts.has(g.status?.phase??"")){let C=_n(g,d);g.metadata.deletionTimestamp?C.terminate():a.set(v,C)}else y?.reconcile(g)};return D(e,"/api/v1/pods",`fieldSelector=spec.nodeName%3D${t.nodeName}`,p,i),a}async function $s(e,t,n,r){for(;;){let o=Os(u.cniConfig)?await Ns(e,t.nodeName):void 0;if(o!==void 0){let s=Je(o,r);return r.add(s),Q(n.metadata.uid,s,ee(o))}await k(Is)}}async function Ns(e,t){return(await P(e,`${b("v1","Node")}/${t}`).catch(()=>{}))?.spec?.podCIDR}import{existsSync as zs,readFileSync as Fn}from"node:fs";import{createServer as _s}from"node:https";import{join as js}from"node:path";var Ms=/^\/containerLogs\/(?<namespace>[^/]+)\/(?<pod>[^/]+)\/(?<container>[^/]+)$/,Fs=/^\/(exec|attach|portForward)\//,Ls=`${Y("exec, attach and port-forward")}
`;function Ln(e,t,n){let r=o=>Fn(js(u.agent,o));_s({key:r("serving-kubelet.key"),cert:r("serving-kubelet.crt"),ca:r("client-ca.crt"),requestCert:!0,rejectUnauthorized:!1},(o,s)=>{if(!o.socket.authorized)return void s.writeHead(401).end("Unauthorized");let i=new URL(o.url??"/","https://kubelet");if(i.pathname==="/healthz")return void s.writeHead(200).end("ok");if(Fs.test(i.pathname))return void s.writeHead(501).end(Ls);let a=Ms.exec(i.pathname)?.groups,c=a&&Ds(a,e,t,n);if(c===void 0)return void s.writeHead(404).end(`404 page not found
`);s.writeHead(200,{"content-type":"text/plain"}).end(Hs(c,i.searchParams.get("tailLines")))}).listen(10250)}function Ds({namespace:e,pod:t="",container:n},r,o,s){let a=[...o.values()].find(({pod:{metadata:d}})=>d.namespace===e&&d.name===t)?.containers.find(({spec:d})=>d.name===n);if(a)return Mn(a.logFile).replace(/^\S+ std(out|err) [FP] /gm,"");let c=t.endsWith(`-${r}`)?s.pods.get(t.slice(0,-r.length-1)):void 0;if(c)return c.process?Mn(c.process.logFile):""}var Mn=e=>zs(e)?Fn(e,"utf8"):"";function Hs(e,t){if(t===null)return e;let n=e.split(`
`);return n.slice(Math.max(0,n.length-1-Number(t))).join(`
`)}import{createHash as Ks}from"node:crypto";import{mkdirSync as Ws,readFileSync as qs,rmSync as Vs}from"node:fs";import{createServer as Bs}from"node:http";import{join as Us}from"node:path";import{text as Js}from"node:stream/consumers";function Dn(e,t,n){Ws(u.containerd,{recursive:!0});let r=Us(u.containerd,"containerd.sock");Vs(r,{force:!0});let o=async s=>{if(s.url==="/import")return{exitCode:0,output:await bt(s)};let i=(await Js(s)).split("\0").slice(0,-1);return s.url==="/ctr"?{exitCode:0,output:ce(["ctr",...i])}:/^(images|rmi)$/.test(i.find(a=>!a.startsWith("--timeout="))??"")?{exitCode:0,output:ce(i)}:Zs(i,Gs(e,t(),n))};Bs((s,i)=>o(s).then(({exitCode:a,output:c})=>i.writeHead(a===0?200:500).end(c),a=>i.writeHead(500).end(a.message))).listen(r)}function Gs(e,t,n){let r=[...t.values()].flatMap(({containers:s})=>s.filter(({id:i})=>i!=="").map(Ys)),o=[...n.pods.values()].flatMap(({name:s,process:i,startedAt:a,restarts:c,manifest:d})=>{let p=(g,v)=>({id:Ks("sha256").update(`${s}/${e}/${g}`).digest("hex"),name:s,image:d.spec.containers[0]?.image??"",podName:`${s}-${e}`,namespace:"kube-system",state:v,startedAt:a,attempt:g,logFile:i?.logFile??""}),f=!i||z(i)!==void 0,m=c?[p(c-1,"Exited")]:[];return[p(c,f?"Running":"Exited"),...m]});return[...r,...o]}function Ys(e){let{metadata:t}=e.pod;return{id:e.id,name:e.spec.name,image:e.spec.image,podName:t.name,namespace:t.namespace,state:"running"in e.state?"Running":"Exited",startedAt:e.startedAt.toISOString(),attempt:e.restarts,logFile:e.logFile,exec:e.running?.exec}}async function Zs([e="",...t],n){switch(e){case"ps":return Xs(t,n);case"exec":return ei(t.filter((r,o)=>o>0||!r.startsWith("-")),n);case"logs":{let r=Hn(t.at(-1)??"",n);if(!r)return Kn(t.at(-1));let o=r.logFile?qs(r.logFile,"utf8").split(/(?<=\n)/):[],s=t.indexOf("--tail");return{exitCode:0,output:(s<0?o:o.slice(-Number(t[s+1]))).join("")}}default:return{exitCode:1,output:`the local cloud's crictl does not support "${e}"
`}}}function Xs(e,t){let n=e.flatMap(m=>m.split("=")),r=(...m)=>{let g=e.findIndex(y=>m.includes(y.split("=")[0]??""));if(g<0)return;let[,v]=(e[g]??"").split(/=(.*)/s);return v??e[g+1]},o=(...m)=>m.some(g=>n.includes(g)),[s,i]=(r("--label")??"").split("="),a=s==="io.kubernetes.container.name"?i:r("--name"),c=r("--state","-s"),d=t.filter(m=>(o("-a","--all")||m.state.toLowerCase()===(c??"running").toLowerCase())&&(a===void 0||m.name===a));return r("--output","-o")==="json"?{exitCode:0,output:`${JSON.stringify({containers:d.map(Qs)},null,2)}
`}:o("-q","--quiet")?{exitCode:0,output:d.map(({id:m})=>`${m}
`).join("")}:{exitCode:0,output:`${["CONTAINER	IMAGE	CREATED	STATE	NAME	ATTEMPT	POD	NAMESPACE",...d.map(m=>[m.id.slice(0,13),m.image,m.startedAt,m.state,m.name,m.attempt,m.podName,m.namespace].join("	"))].join(`
`)}
`}}var Qs=({id:e,name:t,attempt:n,image:r,state:o,startedAt:s,podName:i,namespace:a})=>({id:e,metadata:{name:t,attempt:n},image:{image:r},state:`CONTAINER_${o.toUpperCase()}`,createdAt:`${Date.parse(s)}000000`,labels:{"io.kubernetes.container.name":t,"io.kubernetes.pod.name":i,"io.kubernetes.pod.namespace":a}});async function ei([e="",...t],n){let r=Hn(e,n);return r?r.exec?r.exec(t):{exitCode:1,output:`the local cloud can't run "${t.join(" ")}" in container ${r.name}
`}:Kn(e)}var Hn=(e,t)=>t.find(n=>e!==""&&n.id.startsWith(e)),Kn=(e="")=>({exitCode:1,output:`FATA[0000] execing command in container: rpc error: code = NotFound desc = an error occurred when try to find container "${e}": not found
`});var Wn=(e,t)=>e!==void 0&&t<e.untilMs&&e.apiServerRuns();var Un=V(J(),1);import{existsSync as Bn,mkdirSync as ai,readdirSync as ci,readFileSync as di,statSync as li,watch as ui}from"node:fs";import{join as q}from"node:path";import{spawn as ni}from"node:child_process";import{existsSync as ri,mkdirSync as oi,writeFileSync as si}from"node:fs";import{join as ii}from"node:path";var qn=`"""Serves etcd's JSON gateway on 2382 for as long as one etcd process runs, with errors in the form of etcd 3.6.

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
`;function Vn(e){let t=ii(u.containerd,"gateway-front.py");oi(u.containerd,{recursive:!0}),si(t,qn);let n=ri("/usr/bin/python3")?"/usr/bin/python3":"python3";ni(n,["-IS",t,String(e),u.etcdTls],{detached:!0,stdio:"ignore",cwd:"/"}).once("error",r=>E.error(`Failed to serve etcd's gateway: ${r.message}`)).unref()}var mi=S({metadata:S({name:l(),labels:R(l(),l()).optional()}),spec:S({containers:w(S({name:l(),image:l(),command:w(l()).default([]),args:w(l()).default([]),env:w(S({name:l(),value:l().optional()})).optional()}))})}),pi=500,fi=2e3;function Jn(e,t,n,r){let o=new Map,s=ki(e),i,a=()=>{let f=(Bn(u.podManifests)?ci(u.podManifests):[]).filter(g=>g.endsWith(".yaml")).flatMap(s);if(hi(o,f).includes("etcd")&&(i={untilMs:t().getTime()+r,apiServerRuns:bi}),Wn(i,t().getTime()))return;i=void 0;let m=f.filter(g=>o.has(g.name)||n(Si(g)));for(let g of m)wi(o,g,t);yi(o,f)};a();let c=setInterval(a,pi),d=gi(a);return{pods:o,stop(){clearInterval(c),d?.close()}}}function gi(e){try{return ai(u.podManifests,{recursive:!0,mode:448}),ui(u.podManifests,(t,n)=>{n?.endsWith(".yaml")&&Bn(q(u.podManifests,n))&&e()}).on("error",()=>{})}catch{return}}function hi(e,t){let n=t.flatMap(({process:r})=>(r&&wt(r))??[]);for(let r of n)de(r),e.delete(r.name);return n.map(({name:r})=>r)}function yi(e,t){for(let[n,{process:r}]of e)t.some(o=>o.name===n)||(r&&de(r),e.delete(n))}function bi(){let e=St("kube-apiserver");return e!==void 0&&z(e)!==void 0}var Si=({manifest:{spec:e}})=>e.containers[0]?.image??"";function wi(e,t,n){let r=e.get(t.name),o=t.process===void 0||z(t.process)!==void 0;if(r&&(o||n().getTime()-Date.parse(r.startedAt)<fi))return;let s=!o&&t.process&&kt(t.process);s&&t.name==="etcd"&&Vn(s),e.set(t.name,{...t,startedAt:n().toISOString(),restarts:r?r.restarts+1:0})}function ki(e){let t=new Map;return n=>{try{let r=li(q(u.podManifests,n)).mtimeMs,o=t.get(n);if(o?.writtenMs===r)return[o.pod];let s=Pi(n,e);return t.set(n,{writtenMs:r,pod:s}),[s]}catch{return[]}}}function Pi(e,t){let n=mi.parse((0,Un.parse)(di(q(u.podManifests,e),"utf8"))),{name:r}=n.metadata,o=n.spec.containers[0],s=[...o?.command??[],...o?.args??[]],i=q(u.podLogs,`kube-system_${r}-${t}`),a=q(i,o?.name??r,"0.log"),c=o?.env?.find(d=>d.name==="FILE_HASH")?.value??"";return{name:r,manifest:n,process:s.length?{name:r,image:o?.image??"",command:s,fileHash:c,logFile:a}:void 0}}var Ei=5;function ql(e,t,n,r){let o=It(Object.keys(e.labels));if(Yn(Zn(u.kubeletLog),{recursive:!0}),o!==void 0)return Ii(o,n);Te(`I "Kubelet version" kubeletVersion="${t}"`);let s=Tt(u.images,t),i={...s,all:$t(s.all,r,{release:t})},a=Jn(e.nodeName,()=>new Date,Oi(i,n),n(120));r.addEventListener("abort",()=>a.stop());let c=new Map;return Dn(e.nodeName,()=>c,a),{async register(d,p){c=await Ti({api:d,credentials:p,images:i,config:e,version:t,staticPods:a,scale:n,signal:r})}}}var Ai=110;function Oi({late:e},t){let n=Ri(u.agent,"containerd/imported"),r=Gn(n),o=new Set;return r||setTimeout(()=>{r=!0,Yn(Zn(n),{recursive:!0}),xi(n,"")},t(Ai)),s=>r||!fe(e,s)?!0:(o.has(s)||Te(`E ${ge(s)}`),o.add(s),!1)}function Ii(e,t){let n=()=>{Te(`E ${e}`),E.error("Kubelet exited: exit status 1")};return n(),setInterval(n,t(Ei,1e3)),{register:()=>new Promise(()=>{})}}function Te(e){vi(u.kubeletLog,`${new Date().toISOString()} ${e}
`)}async function Ti(e){let{api:t,credentials:n,images:r,config:o,version:s,staticPods:i,scale:a,signal:c}=e;await Jt(t,o,s),Gt(t,o.nodeName,()=>Gn(u.cniConfig),a,c);let d=new Map;Mt(t,o,i,d,c);let p=m=>Ft(m,o.nodeName,d),f=jn(t,o,a,n,r.all,p,c);return Ln(o.nodeName,f,i),f}import{execFile as $i}from"node:child_process";function Ul(){$i("systemd-notify",["--ready"],()=>{})}import{randomBytes as Xn,scryptSync as Ni,timingSafeEqual as zi}from"node:crypto";import{existsSync as _i,mkdirSync as ji,readFileSync as Mi,writeFileSync as Fi}from"node:fs";import{dirname as Li}from"node:path";var $e=b("v1","Secret","kube-system"),Ne=e=>`${e}.node-password.rke2`;function eu(){if(_i(u.nodePassword))return Mi(u.nodePassword,"utf8").trim();ji(Li(u.nodePassword),{recursive:!0,mode:448});let e=Xn(16).toString("hex");return Fi(u.nodePassword,`${e}
`,{mode:384}),e}function Qn(e,t=Xn(8).toString("hex")){return`$1:${t}:10:8:1:${Ni(e,t,64,{N:1024}).toString("base64")}`}function Di(e,t){let n=Buffer.from(Qn(e,t.split(":")[1])),r=Buffer.from(t);return n.length===r.length&&zi(n,r)}var Hi=S({data:S({hash:je()})}),tu="Node password rejected, duplicate hostname or contents of '/etc/rancher/node/password' may not match server node-passwd entry, try enabling a unique node name with the --with-node-id flag";async function nu(e,t,n){let r=await P(e,`${$e}/${Ne(t)}`)??await N(e,$e,{apiVersion:"v1",kind:"Secret",metadata:{name:Ne(t),namespace:"kube-system"},type:"rke2.cattle.io/node-password",immutable:!0,data:{hash:Buffer.from(Qn(n)).toString("base64")}}),{data:o}=Hi.parse(r);return Di(n,Buffer.from(o.hash,"base64").toString())}var ru=e=>`${$e}/${Ne(e)}`;export{he as a,L as b,Nc as c,zc as d,Xi as e,ta as f,Mr as g,Oc as h,Ic as i,Gc as j,Yc as k,ql as l,Ul as m,eu as n,tu as o,nu as p,ru as q};
