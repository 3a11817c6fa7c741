# The initial record for kubernetes.yaml. It lets the first pod lead at once, instead of after the
# grace period of 60 s.
#
#     kubectl create --filename kubernetes-lease.yaml
#
# Run this only while no pod of the application exists, not even one that is terminating: it counts
# as a restore, and a lease could have two holders. For the same reason, keep this file out of
# anything that is applied automatically.
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: gossip-orders
  annotations: {gossipd/initial-record: gossip-initial-record}
