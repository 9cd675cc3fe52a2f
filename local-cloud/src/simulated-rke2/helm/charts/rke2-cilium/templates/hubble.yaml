{{- /* Relay and UI tolerate nothing, so they want an untainted node. */}}
{{- range $name, $part := dict "hubble-relay" .Values.hubble.relay "hubble-ui" .Values.hubble.ui }}
{{- if $part.enabled }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}
  namespace: {{ $.Release.Namespace }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  namespace: {{ $.Release.Namespace }}
  labels:
    k8s-app: {{ $name }}
spec:
  replicas: 1
  selector:
    matchLabels:
      k8s-app: {{ $name }}
  template:
    metadata:
      labels:
        k8s-app: {{ $name }}
    spec:
      serviceAccountName: {{ $name }}
      containers:
        - name: {{ $name }}
          image: rancher/mirrored-cilium-{{ $name }}:{{ $.Values.image.tag }}
{{- if eq $name "hubble-relay" }}
          ports:
            - name: grpc
              containerPort: 4245
{{- end }}
{{- end }}
{{- end }}
