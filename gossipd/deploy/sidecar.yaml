# A service with a member of the cluster beside it, in each of its pods. The voters are those of
# voters.yaml.
#
# The service talks to the member through the socket in /run/gossipd: it can be listed by
# `gossipd members`, and hold leases.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 2
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      enableServiceLinks: false
      # Both are in one group, so that the service may use the socket. Only the member's own user
      # may change the cluster.
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        seccompProfile: {type: RuntimeDefault}
      initContainers:
      - name: gossipd
        # Built from the Dockerfile, and loaded into the nodes. Or push it to your registry, and
        # write that name here.
        image: localhost/gossipd:0.14.0
        imagePullPolicy: IfNotPresent
        # It starts before the service, and ends after it.
        restartPolicy: Always
        args: [run]
        env:
        - {name: GOSSIP_CLUSTER, value: orders}
        - {name: GOSSIP_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
        # The brackets suit both IPv4 and IPv6.
        - {name: GOSSIP_BIND, value: "[$(POD_IP)]:7001"}
        - {name: GOSSIP_HTTP, value: "[$(POD_IP)]:7002"}
        # The headless Service of voters.yaml, in this namespace.
        - {name: GOSSIP_SEEDS, value: "gossip-voters:7001"}
        - {name: GOSSIP_KEYS, value: /keys/ring}
        - {name: GOSSIP_META, value: role=web}
        # Pools leave the pod out until the readiness probe of the service passes.
        - {name: GOSSIP_NOT_READY, value: "true"}
        # Key/value state must fit the memory limit below. Raise them together, on all members.
        - {name: GOSSIP_STATE_MEMBER_MAX, value: 1MiB}
        - {name: GOSSIP_STATE_TOTAL_MAX, value: 16MiB}
        ports:
        - {name: gossip, containerPort: 7001, protocol: UDP}
        # Not `http`: a Service with `targetPort: http` would find this port instead of yours.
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
        resources:
          requests: {cpu: 20m, memory: 32Mi}
          limits: {memory: 64Mi}
        securityContext:
          runAsUser: 65531
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        volumeMounts:
        - {name: keys, mountPath: /keys, readOnly: true}
        - {name: run, mountPath: /run/gossipd}
      containers:
      - name: web
        # Your service. Its image needs a shell, curl and a copy of /usr/bin/gossipd, as in
        # Dockerfile.demo.
        image: localhost/web:1.0.0
        imagePullPolicy: IfNotPresent
        # Each check that passes keeps the pod in the pools for another ten seconds. The check must
        # give up before the probe times out, so that a hung service leaves the pools at once.
        readinessProbe:
          exec:
            command:
            - sh
            - -c
            - |
              if [ ! -e /tmp/stopping ] &&
                curl -fsS --max-time 1 -o /dev/null http://localhost:8080/health; then
                gossipd set-ready true --ttl 10s
              else
                gossipd set-ready false
                exit 1
              fi
          periodSeconds: 2
          timeoutSeconds: 2
        # Leaves the pools before the service stops. It waits for a probe that is under way, and
        # then for the other members. Unlike a drain, the file ends with this container.
        lifecycle:
          preStop:
            exec:
              command: [sh, -c, "touch /tmp/stopping; sleep 2; gossipd set-ready false; sleep 2"]
        securityContext:
          allowPrivilegeEscalation: false
          capabilities: {drop: [ALL]}
        volumeMounts:
        - {name: run, mountPath: /run/gossipd}
      volumes:
      - name: keys
        secret: {secretName: gossip-keys, defaultMode: 0440}
      - name: run
        emptyDir: {medium: Memory, sizeLimit: 1Mi}
