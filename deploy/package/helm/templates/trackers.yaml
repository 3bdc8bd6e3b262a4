{{- if .Values.trackers.replicas }}
{{- $budget := dict "maxUnavailable" 1 "unhealthyPodEvictionPolicy" "AlwaysAllow" }}
{{- $role := dict "root" . "role" "tracker" "values" .Values.trackers "budget" $budget }}
{{- include "kindling.pods" $role }}
---
# Replication is not encrypted, so only the replicas reach its port.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
{{ include "kindling.metadata" $role }}
spec:
  podSelector:
    matchLabels: {{- include "kindling.selector" $role | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: 7070}, {port: 7070, protocol: UDP}, {port: 9100}]
    - ports: [{port: 5701}]
      from:
        - podSelector:
            matchLabels: {{- include "kindling.selector" $role | nindent 14 }}
{{- if not .Values.trackers.secret }}
{{- $earlier := lookup "v1" "Secret" .Release.Namespace (print .Release.Name "-tracker") }}
---
apiVersion: v1
kind: Secret
{{ include "kindling.metadata" $role }}
data:
  secret: {{ dig "data" "secret" (randAlphaNum 48 | b64enc) $earlier | quote }}
{{- end }}
{{- end }}
