# The cluster as its API shows it: what cilium sysdump collects, without Secrets, and without the pods' definitions, whose variables may be secret.
import subprocess, sys
def kubectl(*command):
    return run('kubectl', '--request-timeout=15s', *command)

if subprocess.call(['kubectl', '--request-timeout=8s', 'get', '--raw', '/readyz']):
    sys.exit('the API server of this node is not ready')
for name in ['nodes', 'pods', 'services', 'events']:
    add(name + '.txt', kubectl('get', name, '--all-namespaces', '-o', 'wide'))
add('cilium-operator.log', kubectl('-n', 'kube-system', 'logs', '-l', 'io.cilium/app=operator', '--prefix', '--tail=5000'))
add('cilium-config.yaml', kubectl('-n', 'kube-system', 'get', 'configmap', 'cilium-config', '-o', 'yaml'))
for name in ['ciliumnodes', 'ciliumnetworkpolicies', 'ciliumclusterwidenetworkpolicies', 'networkpolicies', 'ciliumendpoints', 'ciliumidentities']:
    add(name + '.yaml', kubectl('get', name, '--all-namespaces', '-o', 'yaml'))
add('nodes.yaml', kubectl('get', 'nodes', '-o', 'yaml'))
pack(sys.argv[1])
