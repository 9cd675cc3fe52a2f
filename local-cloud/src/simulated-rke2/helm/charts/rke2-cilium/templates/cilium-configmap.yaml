apiVersion: v1
kind: ConfigMap
metadata:
  name: cilium-config
  namespace: {{ .Release.Namespace }}
data:
  cluster-name: {{ .Values.cluster.name | quote }}
  kube-proxy-replacement: {{ .Values.kubeProxyReplacement | toString | quote }}
  enable-bpf-masquerade: {{ .Values.bpf.masquerade | default false | toString | quote }}
  cni-chaining-mode: {{ .Values.cni.chainingMode }}
  enable-hubble: {{ .Values.hubble.enabled | toString | quote }}
  enable-wireguard: {{ and .Values.encryption.enabled (eq .Values.encryption.type "wireguard") | toString | quote }}
  routing-mode: tunnel
  tunnel-protocol: {{ .Values.tunnelProtocol | default "vxlan" }}
{{- if .Values.MTU }}
  mtu: {{ .Values.MTU | quote }}
{{- end }}
  ipam: kubernetes
