{{- define "kindling.trackerArguments" -}}
- tracker
- --listen=0.0.0.0:7070
{{- if gt (int .values.replicas) 1 }}
- --cluster={{ include "kindling.trackers" (dict "root" .root "format" "%s") }}
- --cluster-secret=/keys/secret
{{- end }}
{{- end }}

{{- define "kindling.peerArguments" -}}
{{- if eq .role "host" -}}
- host
- {{ print "--public-address=" .values.address | quote }}
{{- with .values.walletUrl }}
- --public-listen=0.0.0.0:8080
- {{ print "--public-url=" . | quote }}
{{- end }}
{{- else -}}
- peer
- --listen=0.0.0.0:7000
- --advertise=$(POD_NAME).{{ include "kindling.domain" . }}:7000
{{- end }}
- "@/keys/options"
- --api-listen=127.0.0.1:7080
{{- $seeds := ternary "validator" "peer" (gt (int .root.Values.validators.replicas) 0) }}
- --dns-seed={{ include "kindling.domain" (dict "root" .root "role" $seeds) }}:7000
{{- with include "kindling.trackers" (dict "root" .root "format" "http://%s:7070") }}
- --tracker={{ . }}
{{- end }}
{{- end }}
