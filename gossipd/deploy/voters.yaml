# Three voters of a gossip cluster on Kubernetes, each with a disk of its own. They need a key:
#
#     (umask 077; gossipd keys new > ring)
#     kubectl create secret generic gossip-keys --from-file ring
#     kubectl apply --filename voters.yaml
#     kubectl exec gossip-voters-0 -- gossipd voters
apiVersion: v1
kind: Service
metadata:
  name: gossip-voters
  labels: {app: gossip-voters}
spec:
  clusterIP: None
  # They have to find each other before any of them is ready.
  publishNotReadyAddresses: true
  selector: {app: gossip-voters}
  ports:
  - {name: gossip, port: 7001, protocol: UDP}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: gossip-voters
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: gossip-voters}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: gossip-voters
spec:
  serviceName: gossip-voters
  replicas: 3
  # All at once: in turns, the first would wait for the second, and the second for the first.
  podManagementPolicy: Parallel
  # An update waits so long after each voter, so that all others hear it again before the next one stops.
  minReadySeconds: 5
  selector:
    matchLabels: {app: gossip-voters}
  template:
    metadata:
      labels: {app: gossip-voters}
    spec:
      # The variables of a service called gossip would look like settings.
      enableServiceLinks: false
      terminationGracePeriodSeconds: 30
      securityContext: {runAsNonRoot: true, runAsUser: 65532, runAsGroup: 65532, fsGroup: 65532}
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: DoNotSchedule
        labelSelector:
          matchLabels: {app: gossip-voters}
      containers:
      - name: gossipd
        image: gossipd
        args: [run]
        env:
        - {name: GOSSIP_CLUSTER, value: orders}
        - {name: GOSSIP_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
        # With IPv6: "[$(POD_IP)]:7001"
        - {name: GOSSIP_BIND, value: "$(POD_IP):7001"}
        - {name: GOSSIP_HTTP, value: "$(POD_IP):7002"}
        - name: GOSSIP_SEEDS
          value: gossip-voters-0.gossip-voters:7001,gossip-voters-1.gossip-voters:7001,gossip-voters-2.gossip-voters:7001
        # For the first start only: take it out once `gossipd voters` lists them.
        - {name: GOSSIP_VOTERS, value: "gossip-voters-0,gossip-voters-1,gossip-voters-2"}
        - {name: GOSSIP_DATA, value: /data}
        - {name: GOSSIP_KEYS, value: /keys/ring}
        ports:
        - {name: gossip, containerPort: 7001, protocol: UDP}
        - {name: http, containerPort: 7002}
        startupProbe:
          httpGet: {path: /livez, port: http}
          periodSeconds: 1
          failureThreshold: 60
        livenessProbe:
          httpGet: {path: /livez, port: http}
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 6
        # An update waits until a voter is back among the others.
        readinessProbe:
          httpGet: {path: "/readyz?quorum", port: http}
          periodSeconds: 2
          failureThreshold: 2
        # No limit of the processor: a starved member is a dead one to the others.
        resources:
          requests: {cpu: 50m, memory: 32Mi}
          limits: {memory: 64Mi}
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        volumeMounts:
        - {name: data, mountPath: /data}
        # The folder, not the file in it (subPath), so that new keys arrive.
        - {name: keys, mountPath: /keys, readOnly: true}
        - {name: run, mountPath: /run/gossipd}
      volumes:
      - name: keys
        secret: {secretName: gossip-keys, defaultMode: 0440}
      - name: run
        emptyDir: {medium: Memory, sizeLimit: 1Mi}
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOncePod]
      resources:
        requests: {storage: 16Mi}
