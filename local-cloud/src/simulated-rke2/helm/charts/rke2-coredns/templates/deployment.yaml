# A cluster service, so it goes where CriticalAddonsOnly keeps others away (rancher/rke2-charts, rke2-coredns).
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}-rke2-coredns
  namespace: {{ .Release.Namespace }}
  labels: &labels
    app.kubernetes.io/name: rke2-coredns
    k8s-app: kube-dns
spec:
  replicas: 1
  selector:
    matchLabels: *labels
  template:
    metadata:
      labels: *labels
    spec:
      tolerations:
        - key: CriticalAddonsOnly
          operator: Exists
        - key: node-role.kubernetes.io/control-plane
          operator: Exists
          effect: NoSchedule
        - key: node-role.kubernetes.io/etcd
          operator: Exists
          effect: NoExecute
      containers:
        - name: rke2-coredns-rke2-coredns
          image: rancher/hardened-coredns:v1.14.7-build20260819
