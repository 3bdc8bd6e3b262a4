# The secret with the files of the fleet (default: the name of the release); see docs/fleet.md.
secret: ""

image:
  repository: kindling
  # Default: the version of the chart.
  tag: ""
  pullPolicy: IfNotPresent
  # Such as [{name: registry}].
  pullSecrets: []

trackers:
  # At most 4, as many as an invitation names. With 0, the pods find each other by DNS alone.
  replicas: 2
  # A secret whose entry "secret" the replicas share (default: generated once). Set it if the chart is rendered without
  # access to the cluster, as by Argo CD; otherwise each rendering has another one.
  secret: ""
  storage: 1Gi
  resources:
    requests: {cpu: 50m, memory: 256Mi}
    limits: {memory: 512Mi}
  extraArgs: []

validators:
  # One for each validator-N.wallet in the secret.
  replicas: 4
  # How many of them an eviction must leave (default: more than two thirds). Set it if their stakes differ, or if other
  # validators run elsewhere.
  minAvailable: null
  storage: 10Gi
  resources:
    requests: {cpu: 250m, memory: 512Mi}
    limits: {memory: 1Gi}
  extraArgs: []

peers:
  replicas: 16
  storage: 10Gi
  resources:
    requests: {cpu: 50m, memory: 256Mi}
    limits: {memory: 1Gi}
  extraArgs: []

# One 'kindling host' for peers and phones outside the cluster. It runs if it has an address.
host:
  # The name or address at which they reach the ports 7000 and 7070 of the service RELEASE-public.
  address: ""
  # Serves the wallet for phones at the service RELEASE-wallet, for an ingress with this URL.
  walletUrl: ""
  serviceType: LoadBalancer
  serviceAnnotations: {}
  storage: 10Gi
  resources:
    requests: {cpu: 100m, memory: 256Mi}
    limits: {memory: 1Gi}
  extraArgs: []

monitoring:
  # Annotations for Prometheus and a dashboard for Grafana's sidecar; with the Prometheus operator, a monitor and alerts.
  enabled: true
  # Those by which the operator selects monitors and rules, such as {release: kube-prometheus-stack}.
  labels: {}

# text or json.
logFormat: text
clusterDomain: cluster.local
# Default: that of the cluster.
storageClass: ""
podAnnotations: {}
nodeSelector: {}
tolerations: []
affinity: {}
