{{- if not (has (toString .Values.kubeProxyReplacement) (list "true" "false")) }}
  {{- fail "kubeProxyReplacement must be explicitly set to a valid value (true or false) to continue." }}
{{- end }}
{{- if and .Values.hubble.relay.enabled (not .Values.hubble.enabled) }}
  {{- fail "Hubble Relay requires .Values.hubble.enabled=true" }}
{{- end }}
{{- if and .Values.hubble.ui.enabled (not .Values.hubble.relay.enabled) }}
  {{- fail "Hubble UI requires .Values.hubble.relay.enabled=true" }}
{{- end }}
{{- if gt (len .Values.cluster.name) 32 }}
  {{- fail "The cluster name is invalid: must not be more than 32 characters. Set `.Values.cluster.name`" }}
{{- end }}
