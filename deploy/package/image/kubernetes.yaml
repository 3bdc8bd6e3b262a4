# Peers of an existing network, each with a volume of its own; docs/fleet.md has a whole network. Create the secret first:
#
#   kubectl create secret generic kindling --from-literal=capsule=kindling:… --from-literal=passphrase=…
#
# To encrypt the key of the peer with the passphrase, also while it runs:
#
#   kubectl exec kindling-peer-0 -- kindling wallet passphrase /data/peer --new-passphrase-file /keys/passphrase
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: kindling-peer
spec:
  serviceName: kindling-peer
  selector:
    matchLabels: {app: kindling-peer}
  template:
    metadata:
      labels: {app: kindling-peer}
    spec:
      # A service called kindling-… would set variables that look like options.
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 10001
        # Otherwise each start makes the keys in the volume readable by the group, and the peer refuses them.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: peer
          # Loaded into the nodes, or pushed to a registry, whose name then goes before this one.
          image: kindling:1.0.0
          imagePullPolicy: IfNotPresent
          args: [peer, --data, /data/peer, --listen, "0.0.0.0:7000", --metrics-listen, "0.0.0.0:9100"]
          env:
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef: {fieldPath: metadata.namespace}
            # The service below, by which the pods find each other at new addresses.
            - name: KINDLING_DNS_SEED
              value: kindling-peer.$(POD_NAMESPACE).svc.cluster.local:7000
            - name: KINDLING_JOIN
              valueFrom:
                secretKeyRef: {name: kindling, key: capsule}
            - name: KINDLING_PASSPHRASE_FILE
              value: /keys/passphrase
          ports:
            - containerPort: 7000
            - {name: metrics, containerPort: 9100}
          # An hour, because a start may have to read the whole ledger.
          startupProbe:
            httpGet: {path: /livez, port: metrics}
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 720
          livenessProbe:
            httpGet: {path: /livez, port: metrics}
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: metrics}
            timeoutSeconds: 5
          resources:
            requests: {cpu: 50m, memory: 256Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: keys, mountPath: /keys, readOnly: true}
            # For native code, which verifies signatures faster.
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: tmp
          emptyDir: {}
        - name: keys
          secret: {secretName: kindling, optional: true, items: [{key: passphrase, path: passphrase}]}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
---
apiVersion: v1
kind: Service
metadata:
  name: kindling-peer
spec:
  clusterIP: None
  # A pod becomes ready by a link, so it must be found before.
  publishNotReadyAddresses: true
  selector: {app: kindling-peer}
  ports:
    - port: 7000
