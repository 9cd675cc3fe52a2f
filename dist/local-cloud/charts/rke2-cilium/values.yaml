# The values that change anything here. Others pass, as the real chart lets them.
kubeProxyReplacement: "false"
k8sServiceHost: ""
k8sServicePort: ""
image:
  # The simulated RKE2 sets that of its release.
  tag: v1.20.4
bpf:
  masquerade: false
cluster:
  name: default
cni:
  chainingMode: portmap
encryption:
  enabled: false
  type: ipsec
hubble:
  enabled: false
  relay:
    enabled: false
  ui:
    enabled: false
podAnnotations: {}
nodeSelector:
  kubernetes.io/os: linux
operator:
  podAnnotations: {}
  replicas: 2
  nodeSelector:
    kubernetes.io/os: linux
  # Chart 1.18 and later: no CriticalAddonsOnly (cilium/cilium, install/kubernetes/cilium/values.yaml).
  tolerations:
    - key: node-role.kubernetes.io/control-plane
      operator: Exists
    - key: node-role.kubernetes.io/master
      operator: Exists
    - key: node.kubernetes.io/not-ready
      operator: Exists
    - key: node.cloudprovider.kubernetes.io/uninitialized
      operator: Exists
    - key: node-role.kubernetes.io/etcd
      operator: Exists
