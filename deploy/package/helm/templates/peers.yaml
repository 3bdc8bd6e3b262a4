{{- if .Values.peers.replicas }}
{{- $budget := dict "maxUnavailable" "50%" "unhealthyPodEvictionPolicy" "AlwaysAllow" }}
{{- include "kindling.pods" (dict "root" . "role" "peer" "values" .Values.peers "budget" $budget) }}
{{- end }}
