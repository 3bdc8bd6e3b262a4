{{- /* Refuses what could not start, or would stop finality. The secret is checked if Helm can see it. */}}
{{- if not (regexMatch "^[a-z][-a-z0-9]{0,41}$" .Release.Name) }}
{{- fail "the name of the release must begin with a letter, and have at most 42 letters, digits and hyphens" }}
{{- end }}
{{- if and .Values.host.walletUrl (not .Values.host.address) }}
{{- fail "host.walletUrl needs host.address" }}
{{- end }}
{{- $name := include "kindling.secret" . }}
{{- with (lookup "v1" "Secret" .Release.Namespace $name).data }}
  {{- $files := . }}
  {{- if not (or (hasKey . "network.spec") (hasKey . "join.capsule")) }}
    {{- fail (printf "the secret %s names no network; add network.spec or join.capsule" $name) }}
  {{- end }}
  {{- $wallets := list }}
  {{- range until (int $.Values.validators.replicas) }}
    {{- $wallets = append $wallets (printf "validator-%d.wallet" (add1 .)) }}
    {{- if not (hasKey $files (last $wallets)) }}
      {{- fail (printf "the secret %s lacks %s; add it, or set validators.replicas=%d" $name (last $wallets) .) }}
    {{- end }}
  {{- end }}
  {{- range keys . | sortAlpha }}
    {{- if or (has . $wallets) (not (hasSuffix ".wallet" .)) }}
    {{- else if hasPrefix "validator-" . }}
      {{- $remedy := "raise validators.replicas, or remove the key from the secret once it is no validator" }}
      {{- fail (printf "no pod would run %s of the secret %s; %s" . $name $remedy) }}
    {{- else }}
      {{- fail (printf "%s is no key of a validator, and must stay outside; remove it from the secret %s" . $name) }}
    {{- end }}
  {{- end }}
{{- end }}
