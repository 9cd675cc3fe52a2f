# When this machine finished each step of its start, in seconds since the epoch. Runs as `report`. Changes nothing.
import calendar, datetime, glob, json, os, re, subprocess, time

own, data = os.environ['OWN_DATA'], os.environ['RKE2_DATA']
unit = 'rke2-server' if os.path.isdir(data + '/server') else 'rke2-agent'

def output(*command):
    return subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL).stdout.decode('utf-8', 'replace')

def written(path):
    return [os.stat(found).st_mtime for found in glob.glob(own + path)]

journal = output('journalctl', '-u', unit, '--since=@' + os.environ['SINCE'], '-o', 'short-iso-precise', '--no-pager').splitlines()

def logged(message):
    """2026-11-21T11:16:34.123456+0000, or +00:00"""
    stamps = [line.split(' ')[0] for line in journal if re.search('msg="' + message, line)]
    return [datetime.datetime.strptime(s[:26] + s[26:].replace(':', ''), '%Y-%m-%dT%H:%M:%S.%f%z').timestamp() for s in stamps]

def became_ready():
    """With the kubelet's own certificate. On agents, this is RKE2's load balancer."""
    agent = data + '/agent/'
    subject = output('openssl', 'x509', '-noout', '-subject', '-in', agent + 'client-kubelet.crt')
    name = re.search(r'system:node:([a-z0-9.-]+)', subject)
    answer = name and output('curl', '-sf', '--max-time', '5', '--cacert', agent + 'server-ca.crt', '--cert', agent + 'client-kubelet.crt',
                             '--key', agent + 'client-kubelet.key', 'https://127.0.0.1:6443/api/v1/nodes/' + name.group(1))
    conditions = json.loads(answer)['status'].get('conditions', []) if answer else []
    return [calendar.timegm(time.strptime(one['lastTransitionTime'], '%Y-%m-%dT%H:%M:%SZ'))
            for one in conditions if one['type'] == 'Ready' and one['status'] == 'True']

steps = {
    # The boot script writes it first, and nothing changes it later.
    'booted': written('/expire.sh'),
    'answered': written('/ready'),
    'downloaded': written('/artifacts/*/complete'),
    'started': logged('Starting rke2 ')[:1],
    'imported': logged(r'Imported (\d+ )?images from '),
    'api': logged('Kube API server is now running')[:1],
    'ready': became_ready(),
}
print(json.dumps({name: round(max(times), 1) for name, times in steps.items() if times}))
