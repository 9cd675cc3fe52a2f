# `adopt` runs once when the restored etcd starts, `compare` when the cluster is complete, and `digest` on each of its servers.
import gzip, re, subprocess, sys, time

RECORD = os.environ['OWN_DATA'] + '/restore/record.json'
# What Kubernetes and RKE2 delete by themselves, with the old machines or over time.
TRANSIENT = re.compile(
    r'/registry/([^/]+\.[^/]+/)?(minions|csinodes|pods|events|leases|masterleases|peerserverleases|jobs|replicasets|controllerrevisions'
    r'|endpointslices|volumeattachments|certificatesigningrequests|etcdsnapshotfiles|cilium(nodes|endpoints|identities))/'
    r'|/registry/secrets/kube-system/(sh\.helm\.release\.|.*\.node-password\.rke2$)')

def await_etcd():
    deadline = time.time() + 600
    while True:
        try:
            return current_revision()
        except (SystemExit, OSError):
            if time.time() > deadline:
                raise
            time.sleep(0.5)

def adopt():
    """At once, as Kubernetes compacts the snapshot's revision away within minutes."""
    source = json.loads(gzip.decompress(base64.b64decode(os.environ['SOURCE'])).decode())
    await_etcd()
    objects = list_objects(source['revision'])
    write_json(RECORD, dict(source, objects=objects))
    # Not through the API: its webhooks don't run yet, and finalizers would act on the original's machines.
    for name in [key.split('/')[-1] for key in objects if kind_of(key) == 'nodes']:
        etcd('kv/deleterange', key='/registry/minions/' + name)
        etcd('kv/deleterange', key='/registry/secrets/kube-system/%s.node-password.rke2' % name)
        print(name)
    # By these the original's API servers would count as this cluster's.
    for key in filter(re.compile('/leases/kube-system/apiserver-|^/registry/masterleases/').search, objects):
        etcd('kv/deleterange', key=key)

def secrets_fault():
    """The API server lists Secrets only if it can decrypt all of them."""
    done = subprocess.run(['kubectl', '--kubeconfig=/etc/rancher/rke2/rke2.yaml', '--request-timeout=120s', 'get', 'secrets', '-A'],
                          stdout=subprocess.DEVNULL, stderr=subprocess.PIPE)
    return (done.stderr.decode(errors='replace').strip()[-300:] or 'kubectl failed') if done.returncode else ''

def compare():
    if not os.path.exists(RECORD):
        return print('null')
    record, revision = read_json(RECORD), current_revision()
    record.setdefault('endedAt', int(os.environ['NOW']))
    write_json(RECORD, record)
    listed, restored, now = record['kinds'], summarize(record['objects']), list_objects(revision)
    none = {'count': 0, 'hash': ''}
    kinds = [dict(listed.get(kind, none), kind=kind, restored=restored.get(kind, none)['count'], same=listed.get(kind) == restored.get(kind))
             for kind in sorted({*listed, *restored})]
    gone = sorted(key for key in record['objects'] if key not in now)
    missing = [key[len('/registry/'):] for key in gone if not TRANSIENT.match(key)]
    # An answer has room for 24,000 characters.
    print(json.dumps(dict(
        record['about'], endedAt=record['endedAt'], revision=revision, objects=len(record['objects']), kindCount=len(kinds),
        kinds=sorted(kinds, key=lambda kind: (kind['same'], -kind['count']))[:100], volumes=listed.get('persistentvolumes', none)['count'],
        replaced=len(gone) - len(missing), missingCount=len(missing), missing=missing[:20], secretsFault=secrets_fault()), separators=(',', ':')))

def digest():
    print(json.dumps(hex_hash(json.dumps(list_objects(int(os.environ['REVISION'])), sort_keys=True).encode())))

{'adopt': adopt, 'compare': compare, 'digest': digest}[sys.argv[1]]()
