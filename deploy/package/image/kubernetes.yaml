# A peer with a volume of its own. Create the secret first:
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
      securityContext:
        runAsNonRoot: true
        fsGroup: 10001
        # Otherwise each start makes the keys in the volume readable by the group, and the peer refuses them.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: peer
          # Loaded into the nodes, or pushed to a registry, whose name then goes before this one.
          image: kindling:0.1.0-SNAPSHOT
          imagePullPolicy: IfNotPresent
          args: [peer, --data, /data/peer, --listen, "0.0.0.0:7000"]
          env:
            - name: KINDLING_JOIN
              valueFrom:
                secretKeyRef: {name: kindling, key: capsule}
            - name: KINDLING_PASSPHRASE_FILE
              value: /keys/passphrase
          ports:
            - containerPort: 7000
          readinessProbe:
            tcpSocket: {port: 7000}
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
  selector: {app: kindling-peer}
  ports:
    - port: 7000
