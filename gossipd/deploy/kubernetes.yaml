# Three pods that elect a leader. The Kubernetes API keeps the cluster's state, so they need no
# volumes, seeds or named voters. docs/how-to/stores.md explains this file.
#
#     (umask 077; gossipd keys new > ring)
#     kubectl create secret generic gossip-keys --from-file ring
#     kubectl create --filename kubernetes-lease.yaml      # only while no pod of the application exists
#     kubectl apply --filename kubernetes.yaml
#     kubectl logs --selector app=orders --container leader --prefix
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: orders
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: gossip-orders
rules:
# With `create`, the members can start without the Lease, and recover from its deletion.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [gossip-orders]
  verbs: [get, update, create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: gossip-orders
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: gossip-orders}
subjects:
- {kind: ServiceAccount, name: orders}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: orders
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app: orders}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: orders
spec:
  # With fewer than three there is one voter, and its crash stops all leases for the grace period.
  replicas: 3
  strategy:
    # A voter that stops hands its vote to the new pod.
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  selector:
    matchLabels: {app: orders}
  template:
    metadata:
      labels: {app: orders}
    spec:
      serviceAccountName: orders
      # The token may write the record, and so controls the cluster. Only the member gets it, from
      # the volume `account`.
      automountServiceAccountToken: false
      # The variables of a service called gossip would look like settings.
      enableServiceLinks: false
      # 30 s for your program, and then eight lease lengths and 3 s in which the member drains and
      # hands its vote over.
      terminationGracePeriodSeconds: 75
      # Both containers are in one group, so that yours may use the socket. Only the member's own
      # user may change the cluster.
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels: {app: orders}
        matchLabelKeys: [pod-template-hash]
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels: {app: orders}
        matchLabelKeys: [pod-template-hash]
      initContainers:
      - name: gossipd
        # Built from the Dockerfile, and loaded into the nodes. Or push it to your registry, and
        # write that name here.
        image: localhost/gossipd:0.14.0
        imagePullPolicy: IfNotPresent
        # It starts before your container, and ends after it.
        restartPolicy: Always
        args: [run, --store, kubernetes]
        env:
        # The Lease is called gossip-CLUSTER.
        - {name: GOSSIP_CLUSTER, value: orders}
        - {name: GOSSIP_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
        # The brackets suit both IPv4 and IPv6.
        - {name: GOSSIP_BIND, value: "[$(POD_IP)]:7001"}
        - {name: GOSSIP_HTTP, value: "[$(POD_IP)]:7002"}
        - {name: GOSSIP_KEYS, value: /run/keys/ring}
        # Key/value state must fit the memory limit below. Raise them together.
        - {name: GOSSIP_STATE_MEMBER_MAX, value: 1MiB}
        - {name: GOSSIP_STATE_TOTAL_MAX, value: 16MiB}
        # Voters are spread over zones and hosts. Before Kubernetes 1.35, pods have no zone label
        # and only hosts count.
        - {name: GOSSIP_HOST, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
        - {name: GOSSIP_ZONE, valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}}
        ports:
        - {name: gossip, containerPort: 7001, protocol: UDP}
        - {name: gossip-http, containerPort: 7002}
        startupProbe:
          httpGet: {path: /livez, port: gossip-http}
          periodSeconds: 1
          failureThreshold: 60
        livenessProbe:
          httpGet: {path: /livez, port: gossip-http}
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 6
          # An agent that fails this probe would not act on SIGTERM either.
          terminationGracePeriodSeconds: 5
        # It does not depend on the voters, so that their loss takes no pod out of your Service.
        readinessProbe:
          httpGet: {path: /readyz, port: gossip-http}
          periodSeconds: 2
        # No CPU limit: the others cannot tell a throttled member from a dead one.
        resources:
          requests: {cpu: 50m, memory: 32Mi}
          limits: {memory: 64Mi}
        securityContext:
          runAsUser: 65531
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        volumeMounts:
        # The folder, not the file in it (subPath), so that new keys arrive.
        - {name: keys, mountPath: /run/keys, readOnly: true}
        - {name: account, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true}
        - {name: socket, mountPath: /run/gossipd}
      containers:
      - name: leader
        # Your image, with a copy of /usr/bin/gossipd in it. This one is built from Dockerfile.demo.
        image: localhost/gossipd-demo:0.14.0
        imagePullPolicy: IfNotPresent
        # With --again it waits for the lease again after a loss. Kubernetes would restart it only
        # after up to five minutes.
        command: [gossipd, lease, hold, leader, --again, --]
        # Your program. It runs in one pod at a time.
        args: [sh, -c, 'while echo "leading with token $GOSSIP_TOKEN, genesis $GOSSIP_GENESIS"; do sleep 10; done']
        resources:
          requests: {cpu: 10m, memory: 16Mi}
          limits: {memory: 64Mi}
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        volumeMounts:
        - {name: socket, mountPath: /run/gossipd}
      volumes:
      - name: keys
        secret: {secretName: gossip-keys, defaultMode: 0440}
      - name: account
        projected:
          sources:
          - serviceAccountToken: {path: token}
          - configMap: {name: kube-root-ca.crt, items: [{key: ca.crt, path: ca.crt}]}
          - downwardAPI: {items: [{path: namespace, fieldRef: {fieldPath: metadata.namespace}}]}
      # It also has the exit file, with which a restarted member proves that its previous process
      # has ended.
      - name: socket
        emptyDir: {medium: Memory, sizeLimit: 1Mi}
