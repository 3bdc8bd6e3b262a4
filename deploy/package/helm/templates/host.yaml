{{- if .Values.host.address }}
{{- $role := dict "root" . "role" "host" "values" .Values.host }}
{{- include "kindling.pods" $role }}
---
apiVersion: v1
kind: Service
{{ include "kindling.metadata" (dict "root" . "role" "host" "name" "public") }}
  annotations: {{ toJson .Values.host.serviceAnnotations }}
spec:
  type: {{ .Values.host.serviceType }}
  {{- if eq .Values.host.serviceType "LoadBalancer" }}
  # Limits and hole punching need the addresses of the clients.
  externalTrafficPolicy: Local
  {{- end }}
  publishNotReadyAddresses: true
  selector: {{- include "kindling.selector" $role | nindent 4 }}
  ports:
    - {name: peer, port: 7000}
    - {name: tracker, port: 7070}
{{- if .Values.host.walletUrl }}
---
apiVersion: v1
kind: Service
{{ include "kindling.metadata" (dict "root" . "role" "host" "name" "wallet") }}
spec:
  selector: {{- include "kindling.selector" $role | nindent 4 }}
  ports:
    - {name: http, port: 8080}
{{- end }}
{{- end }}
