{{/* Templates of a role take a dictionary with "root", the context of the chart, and "role". */}}

{{- define "kindling.secret" -}}
{{ .Values.secret | default .Release.Name }}
{{- end }}

{{- define "kindling.selector" -}}
app.kubernetes.io/name: kindling
app.kubernetes.io/instance: {{ .root.Release.Name | quote }}
{{- with .role }}
app.kubernetes.io/component: {{ . }}
{{- end }}
{{- end }}

{{/* The name, which ends in "name" or else in the role, and the labels. Further labels may follow. */}}
{{- define "kindling.metadata" -}}
metadata:
  name: {{ .root.Release.Name }}-{{ .name | default .role }}
  namespace: {{ .root.Release.Namespace | quote }}
  labels:
    {{- include "kindling.selector" . | nindent 4 }}
    app.kubernetes.io/version: {{ .root.Chart.AppVersion | quote }}
    app.kubernetes.io/managed-by: {{ .root.Release.Service }}
{{- end }}

{{/* The DNS name of all pods of a role. */}}
{{- define "kindling.domain" -}}
{{ .root.Release.Name }}-{{ .role }}.{{ .root.Release.Namespace }}.svc.{{ .root.Values.clusterDomain }}
{{- end }}

{{/* The DNS names of the trackers, each in "format", separated by commas. */}}
{{- define "kindling.trackers" -}}
{{- $domain := include "kindling.domain" (dict "root" .root "role" "tracker") }}
{{- range $i := until (int .root.Values.trackers.replicas) }}
{{- if $i }},{{ end }}
{{- printf $.format (printf "%s-tracker-%d.%s" $.root.Release.Name (add1 $i) $domain) }}
{{- end }}
{{- end }}

{{/* More than two thirds of the validators. */}}
{{- define "kindling.quorum" -}}
{{ div (mul 2 .Values.validators.replicas) 3 | add1 }}
{{- end }}
