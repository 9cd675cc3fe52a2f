# It tolerates nothing. Its ports are those of the node.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: rke2-ingress-nginx-controller
  namespace: {{ .Release.Namespace }}
  labels: &labels
    app.kubernetes.io/name: rke2-ingress-nginx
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
        - name: rke2-ingress-nginx-controller
          image: rancher/nginx-ingress-controller:v1.14.5-hardened2
          ports:
            - containerPort: 80
              hostPort: 80
            - containerPort: 443
              hostPort: 443
