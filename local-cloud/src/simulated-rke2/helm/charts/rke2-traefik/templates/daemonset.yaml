# It tolerates nothing. Its ports are those of the node.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: rke2-traefik
  namespace: {{ .Release.Namespace }}
  labels: &labels
    app.kubernetes.io/name: rke2-traefik
spec:
  selector:
    matchLabels: *labels
  template:
    metadata:
      labels: *labels
    spec:
      nodeSelector:
        kubernetes.io/os: linux
      containers:
        - name: rke2-traefik
          image: rancher/hardened-traefik:v3.7.11-build20260819
          ports:
            - containerPort: 8000
              hostPort: 80
            - containerPort: 8443
              hostPort: 443
