{{- define "kindling.container" -}}
image: {{ printf "%s:%s" .Values.image.repository (.Values.image.tag | default .Chart.AppVersion) | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
terminationMessagePolicy: FallbackToLogsOnError
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
{{- end }}

{{/* The pods of a role, their names in DNS, and their "budget" if they have one. "values" are those of the role. */}}
{{- define "kindling.pods" -}}
{{- $all := .root.Values }}
{{- $isTracker := eq .role "tracker" -}}
apiVersion: apps/v1
kind: StatefulSet
{{ include "kindling.metadata" . }}
spec:
  serviceName: {{ .root.Release.Name }}-{{ .role }}
  replicas: {{ .values.replicas | default 1 }}
  ordinals: {start: 1}
  # No pod of a new network is ready alone. Updates still take one pod at a time.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{- include "kindling.selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "kindling.selector" . | nindent 8 }}
      annotations:
        kubectl.kubernetes.io/default-container: {{ .role }}
        {{- if $all.monitoring.enabled }}
        prometheus.io/scrape: "true"
        prometheus.io/port: "9100"
        {{- end }}
        {{- with $all.podAnnotations }}{{ toYaml . | nindent 8 }}{{ end }}
    spec:
      # A service called kindling-… would set variables that look like options.
      enableServiceLinks: false
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        # Otherwise each start makes the keys in the volume readable by the group, and they are refused.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      imagePullSecrets: {{ toJson $all.image.pullSecrets }}
      nodeSelector: {{ toJson $all.nodeSelector }}
      tolerations: {{ toJson $all.tolerations }}
      affinity: {{ toJson $all.affinity }}
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {{- include "kindling.selector" . | nindent 14 }}
      {{- if not $isTracker }}
      initContainers:
        - name: keys
          {{- include "kindling.container" .root | nindent 10 }}
          {{- if eq .role "validator" }}
          command: [sh, -c, 'kindling-keys /files /keys "${POD_NAME##*-}"']
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
          {{- else }}
          command: [kindling-keys, /files, /keys]
          {{- end }}
          resources: {{ toJson .values.resources }}
          volumeMounts:
            - {name: files, mountPath: /files, readOnly: true}
            - {name: keys, mountPath: /keys}
      {{- end }}
      containers:
        - name: {{ .role }}
          {{- include "kindling.container" .root | nindent 10 }}
          args:
            {{- include (ternary "kindling.trackerArguments" "kindling.peerArguments" $isTracker) . | nindent 12 }}
            - --metrics-listen=0.0.0.0:9100
            - --log-format={{ $all.logFormat }}
            {{- with .values.extraArgs }}{{ toYaml . | nindent 12 }}{{ end }}
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            # A variable, so that commands under 'kubectl exec' need no --data.
            - {name: KINDLING_DATA, value: /data/{{ ternary "tracker" "peer" $isTracker }}}
          ports:
            - {name: main, containerPort: {{ ternary 7070 7000 $isTracker }}}
            - {name: metrics, containerPort: 9100}
          # An hour, because a start may have to read the whole ledger.
          startupProbe:
            httpGet: {path: /livez, port: metrics}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 1800
          livenessProbe:
            httpGet: {path: /livez, port: metrics}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: metrics}
            periodSeconds: 3
            timeoutSeconds: 5
            {{- if eq .role "validator" }}
            # A validator listens for two checkpoints before it votes. A disruption budget ignores minReadySeconds.
            successThreshold: 3
            {{- end }}
          resources: {{ toJson .values.resources }}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: keys, mountPath: /keys, readOnly: true}
            # For native code, which verifies signatures faster.
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: tmp, emptyDir: {}}
        {{- if $isTracker }}
        - name: keys
          secret:
            secretName: {{ .values.secret | default (print .root.Release.Name "-tracker") | quote }}
            defaultMode: 0440
            items: [{key: secret, path: secret}]
        {{- else }}
        - {name: keys, emptyDir: {medium: Memory}}
        - name: files
          secret:
            secretName: {{ include "kindling.secret" .root | quote }}
            defaultMode: 0440
            {{- if ne .role "validator" }}
            optional: true
            items:
              - {key: network.spec, path: network.spec}
              - {key: founders.capsule, path: founders.capsule}
              - {key: join.capsule, path: join.capsule}
            {{- end }}
        {{- end }}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $all.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: {storage: {{ .values.storage }}}
---
apiVersion: v1
kind: Service
{{ include "kindling.metadata" . }}
spec:
  clusterIP: None
  # A pod becomes ready by meeting others, so it must be found before.
  publishNotReadyAddresses: true
  selector: {{- include "kindling.selector" . | nindent 4 }}
  ports:
    - {name: main, port: {{ ternary 7070 7000 $isTracker }}}
{{- if .budget }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
{{ include "kindling.metadata" . }}
spec:
  {{- toYaml .budget | nindent 2 }}
  selector:
    matchLabels: {{- include "kindling.selector" . | nindent 6 }}
{{- end }}
{{- end }}
