# Three voters of a gossip cluster on Kubernetes, each with a disk of its own, so that leases do not
# depend on the API server. kubernetes.yaml is simpler, and needs no disks. The voters need a key:
#
#     (umask 077; gossipd keys new > ring)
#     kubectl create secret generic gossip-keys --from-file ring
#     kubectl apply --filename voters.yaml
#     kubectl exec gossip-voters-0 -- gossipd voters
#
# After a change to the pods, `kubectl apply` restarts nothing: run update-voters.sh.
apiVersion: v1
kind: Service
metadata:
  name: gossip-voters
  labels: {app: gossip-voters}
spec:
  clusterIP: None
  # A pod is not ready until one of its seeds resolves, so without this none would ever be.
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
  # Evicting a voter that is not ready takes nothing from the majority.
  unhealthyPodEvictionPolicy: AlwaysAllow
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
  # With Parallel, a rolling update can stop one voter while another is down. update-voters.sh does
  # not.
  updateStrategy: {type: OnDelete}
  # An update waits so long after each voter, so that all others hear it again before the next one
  # stops.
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
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: DoNotSchedule
        # Otherwise a tainted node, such as the control plane's, counts as an empty one, and voters
        # wait for it forever. With fewer than three usable nodes, voters share a node.
        nodeTaintsPolicy: Honor
        labelSelector:
          matchLabels: {app: gossip-voters}
      containers:
      - name: gossipd
        # Built from the Dockerfile, and loaded into the nodes. Or push it to your registry, and
        # write that name here.
        image: localhost/gossipd:0.14.0
        imagePullPolicy: IfNotPresent
        args: [run]
        env:
        - {name: GOSSIP_CLUSTER, value: orders}
        - {name: GOSSIP_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
        # The brackets suit both IPv4 and IPv6.
        - {name: GOSSIP_BIND, value: "[$(POD_IP)]:7001"}
        - {name: GOSSIP_HTTP, value: "[$(POD_IP)]:7002"}
        # The pod's first DNS search domain completes these names, in any namespace and cluster
        # domain. If you set `ndots` below 2, write them in full.
        - name: GOSSIP_SEEDS
          value: gossip-voters-0.gossip-voters:7001,gossip-voters-1.gossip-voters:7001,gossip-voters-2.gossip-voters:7001
        # For the first start only: take it out once `gossipd voters` lists them.
        - {name: GOSSIP_VOTERS, value: "gossip-voters-0,gossip-voters-1,gossip-voters-2"}
        - {name: GOSSIP_DATA, value: /data}
        - {name: GOSSIP_KEYS, value: /keys/ring}
        # Key/value state must fit the memory limit below. Raise them together, on all members.
        - {name: GOSSIP_STATE_MEMBER_MAX, value: 1MiB}
        - {name: GOSSIP_STATE_TOTAL_MAX, value: 16MiB}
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
        # No CPU limit: the others cannot tell a throttled member from a dead one.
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
      # ReadWriteOncePod needs a CSI driver. The agent locks its directory, so a second pod cannot
      # use it.
      accessModes: [ReadWriteOnce]
      resources:
        # A voter writes a few kilobytes. `gossipd doctor` wants 16 MiB free, and many providers
        # offer no less than this.
        requests: {storage: 1Gi}
