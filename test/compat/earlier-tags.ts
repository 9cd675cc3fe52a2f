/** The tags that release 0.1.0 gave the join token of a cluster with default settings. */
export const earlierTags = {
  'rke2-action:settings-1':
    'agent-capacity-type=17753b volume-size=624b60 image=d1e051 subnet-ids=4f53cd security-group-ids=4f53cd vpc-cidr=135241 instance-profile=74234e permissions-boundary=74234e iam-path=1a34df tailscale-server=74234e allowed-cidrs=4f53cd expose=4f53cd',
  'rke2-action:settings-2':
    'expose-cidrs=4f53cd health-check=079c9d metadata-hop-limit=6b86b2 ttl=5be21f cluster-cidr=3e3d43 service-cidr=d504a4 tls-san=4f53cd server-taints=a775c7 server-labels=4f53cd agent-labels=4f53cd agent-taints=4f53cd rke2-config=44136f',
  'rke2-action:settings-3':
    'rke2-server-config=44136f rke2-agent-config=44136f audit-policy=12ae32 pod-security=74234e manifests=44136f storage=ea17e2 cloud-provider=30a092',
}
