# What the pods of kubernetes.yaml need in a namespace that denies traffic by default. The quick
# start does not apply this file.
#
# Where no other policy selects these pods, this one would block all their other traffic: add rules
# for your own ports.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: gossip-orders
spec:
  podSelector:
    matchLabels: {app: orders}
  policyTypes: [Ingress, Egress]
  ingress:
  - from:
    - podSelector:
        matchLabels: {app: orders}
    ports:
    - {protocol: UDP, port: 7001}
  # Metrics and probes. This port offers nothing else.
  - ports:
    - {protocol: TCP, port: 7002}
  egress:
  - to:
    - podSelector:
        matchLabels: {app: orders}
    ports:
    - {protocol: UDP, port: 7001}
  # The API server. A policy sees the port behind its Service, which this shows:
  #     kubectl get endpointslice kubernetes --namespace default
  - ports:
    - {protocol: TCP, port: 443}
    - {protocol: TCP, port: 6443}
