# For a lease that somebody must hold all the time. This one is called `leader`: put the name of
# yours in both places.
groups:
- name: gossip-leases
  rules:
  - alert: GossipNoLeader
    expr: absent(gossip_lease_token{lease="leader"})
    for: 1m
    labels: {severity: critical}
    annotations:
      summary: No member holds the lease `leader`.
      description: Check that the programs that acquire it are running, and that `gossipd voters` reports no problem.
