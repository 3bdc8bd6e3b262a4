{{- if .Values.validators.replicas }}
{{- $given := .Values.validators.minAvailable }}
{{- $budget := dict "minAvailable" (kindIs "invalid" $given | ternary (include "kindling.quorum" .) $given | int) }}
{{- include "kindling.pods" (dict "root" . "role" "validator" "values" .Values.validators "budget" $budget) }}
{{- end }}
