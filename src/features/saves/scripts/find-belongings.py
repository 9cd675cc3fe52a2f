# Lists what a cluster has besides the disks of the nodes NAMES, and notes which pods are not ready. Runs on a server, after lasting-pods.py.
import json, re
CONTROLLER = re.compile('provider-aws/cloud-controller-manager|aws-cloud-controller-manager|aws-load-balancer-controller')

def is_ebs(volume):
    return 'awsElasticBlockStore' in volume['spec'] or volume['spec'].get('csi', {}).get('driver') == 'ebs.csi.aws.com'

def has_aws_balancer(one):
    return any('.amazonaws.com' in at.get('hostname', '') for at in one.get('status', {}).get('loadBalancer', {}).get('ingress', []))

try:
    nodes, pods = items('/api/v1/nodes'), lasting_pods()
except kube.KubeError as error:
    raise SystemExit('the API does not answer: %s' % error)
remote = [one for one in items('/api/v1/persistentvolumes') if not {'hostPath', 'local'} & set(one['spec'])]
unready = [pod for pod in pods if trouble_of(pod)]
with open(UNREADY_FILE, 'w') as file:
    json.dump([owner_of(pod)['uid'] for pod in unready], file)
found = {
    'ebsVolumes': filter(is_ebs, remote),
    'otherVolumes': [one for one in remote if not is_ebs(one)],
    'balancers': filter(has_aws_balancer, items('/api/v1/services') + items('/apis/networking.k8s.io/v1/ingresses')),
    'controllers': [pod for pod in pods if any(CONTROLLER.search(c.get('image', '')) for c in pod['spec']['containers'])],
    'otherNodes': [node for node in nodes if name_of(node) not in NAMES],
    'unreadyPods': unready,
}
answer = {kind: few([name_of(one) for one in some]) for kind, some in found.items()}
ready = [name_of(node) for node in nodes if kube.condition(node, 'Ready').get('status') == 'True']
print(json.dumps({**answer, 'unreadyNodes': few([name for name in NAMES if name not in ready])}, separators=(',', ':')))
