apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: rke2-multus
  namespace: {{ .Release.Namespace }}
  labels: &labels
    app: rke2-multus
spec:
  selector:
    matchLabels: *labels
  template:
    metadata:
      labels: *labels
    spec:
      hostNetwork: true
      tolerations:
        - operator: Exists
      containers:
        - name: kube-rke2-multus
          image: rancher/hardened-multus-cni:v4.3.0-build20260722
