{{- if .Values.monitoring.enabled -}}
apiVersion: v1
kind: ConfigMap
{{ include "kindling.metadata" (dict "root" . "name" "dashboard") }}
    grafana_dashboard: "1"
data:
  kindling.json: {{ .Files.Get "files/dashboard.json" | quote }}
{{- if .Capabilities.APIVersions.Has "monitoring.coreos.com/v1" }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
{{ include "kindling.metadata" (dict "root" . "name" "metrics") }}
    {{- with .Values.monitoring.labels }}{{ toYaml . | nindent 4 }}{{ end }}
spec:
  selector:
    matchLabels: {{- include "kindling.selector" (dict "root" .) | nindent 6 }}
  podMetricsEndpoints:
    - port: metrics
      interval: 15s
      # A pod keeps its name, but not its address.
      relabelings:
        - {action: replace, sourceLabels: [__meta_kubernetes_pod_name], targetLabel: instance}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
{{ include "kindling.metadata" (dict "root" . "name" "alerts") }}
    {{- with .Values.monitoring.labels }}{{ toYaml . | nindent 4 }}{{ end }}
spec: {{- .Files.Get "files/alerts.yaml" | nindent 2 }}
{{- end }}
{{- end }}
