# Alert rules for a gossip cluster whose members are scraped as one job. Name this file in
# `rule_files` of Prometheus.
#
# `critical`: something does not work, or soon will not. `warning`: look at it in the next days.
# Each rule is played against made-up members in gossip.test.yml.
groups:
- name: gossip
  rules:
  - alert: GossipNothingDecided
    expr: max by (job) (gossip_voters) > 0 and max by (job) (gossip_standing{standing="in_quorum"}) == 0
    for: 30s
    labels: {severity: critical}
    annotations:
      summary: No majority of the voters of {{ $labels.job }} is reachable, so no lease can be granted and no member can be declared dead.
      description: Start the missing voters with their data directories. `gossipd voters` lists them. With an external store, run `gossipd store`.
  - alert: GossipOneFailureAway
    expr: >-
      max by (job) (gossip_voters_in_touch) <= floor(max by (job) (gossip_voters) / 2) + 1
      and max by (job) (gossip_voters_in_touch) < max by (job) (gossip_voters)
    for: 2m
    labels: {severity: critical}
    annotations:
      summary: If another voter of {{ $labels.job }} fails, the voters lose their majority.
      description: Bring the missing voter back, or replace it with `gossipd voters NAMES`.
  - alert: GossipIsolated
    expr: gossip_standing{standing="isolated"} == 1
    for: 30s
    labels: {severity: warning}
    annotations:
      summary: "{{ $labels.instance }} cannot reach a majority of the voters, so it cannot hold leases."
      description: Run `gossipd doctor` on that host.
  - alert: GossipDiskFailed
    expr: gossip_storage{state="failed"} == 1
    labels: {severity: critical}
    annotations:
      summary: "{{ $labels.instance }} cannot write to its data directory, so it neither votes nor renews leases."
      description: Find the cause in its log. Free some disk space or file descriptors, or replace the disk.
  # These two wait only briefly, because leases end within the grace period: a minute by default.
  - alert: GossipStoreDown
    expr: gossip_store_up == 0
    for: 15s
    labels: {severity: critical}
    annotations:
      summary: "{{ $labels.instance }} cannot use the external store. If the voters cannot use it either, they can make no decisions, and leases end within the grace period."
      description: "`gossipd store` shows the error, and what to fix."
  - alert: GossipTakeoverPending
    expr: max by (job) (gossip_store_takeover_pending) == 1
    for: 15s
    labels: {severity: critical}
    annotations:
      summary: "{{ $labels.job }} has lost a majority of its voters, or its record in the external store. All leases end before a member takes over."
      description: "`gossipd store` shows the cause and the remaining time. With the grace period `never`, run `gossipd store take-over`."
  - alert: GossipTakeoversCancelled
    expr: sum by (job) (increase(gossip_store_claims_removed_total[15m])) > 2
    labels: {severity: warning}
    annotations:
      summary: A member of {{ $labels.job }} can reach the external store but not the voters, so it keeps announcing takeovers that they cancel.
      description: The warning gossip.takeover_cancelled in the voters' logs names the member. Check its encryption key, and that UDP passes between it and the voters.
  - alert: GossipDeclaredDead
    expr: increase(gossip_evictions_total[15m]) > 0
    labels: {severity: warning}
    annotations:
      summary: "{{ $labels.instance }} was declared dead although it was running."
      description: It was paused, short of CPU time or cut off for longer than the lease length. If that is normal on that host, increase the lease length.
  - alert: GossipStarved
    expr: rate(gossip_paused_seconds_total[5m]) > 0.01
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: "{{ $labels.instance }} is paused or waiting for a CPU for more than 1 % of the time."
      description: Remove the CPU limit of its container, or give it a higher priority (Nice=-10).
  - alert: GossipRestless
    expr: sum by (job) (rate(gossip_suspicions_total[10m])) > 0.01 * max by (job) (gossip_members)
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: Members of {{ $labels.job }} suspect each other repeatedly.
      description: "`gossipd why NAME` says who suspects whom: repair that link, or raise the threshold."
  # Without voters, only the older members list one that has crashed, so it must not count. In a
  # rollout the counts change between scrapes, so only a lasting difference counts.
  - alert: GossipMembersDiffer
    expr: >-
      max by (job) (min_over_time(gossip_members_usable[2m]))
      > min by (job) (max_over_time(gossip_members_usable[2m]))
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: Members of {{ $labels.job }} disagree about how many members are routable.
      description: Compare `gossipd members` on several hosts, and then check the seeds and firewalls.
  - alert: GossipTwoHistories
    expr: count by (job) (count by (job, genesis) (gossip_view_info)) > 1
    for: 2m
    labels: {severity: critical}
    annotations:
      summary: "{{ $labels.job }} consists of two separate clusters with the same name, and each of them grants leases."
      description: Stop the members of the cluster that was bootstrapped by mistake, and start them again with empty data directories.
  - alert: GossipForeignDatagrams
    expr: sum by (job, instance, reason) (rate(gossip_datagrams_rejected_total{reason=~"cluster|key|version"}[5m])) > 0
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: "{{ $labels.instance }} is receiving datagrams with the wrong {{ $labels.reason }}."
      description: The log of the member names the sender's address.
  - alert: GossipClockWrong
    expr: gossip_clock_ahead_seconds{bound="least"} > 0.25 or gossip_clock_ahead_seconds{bound="most"} < -0.25
    for: 1m
    labels: {severity: warning}
    annotations:
      summary: The clock of {{ $labels.instance }} is wrong by {{ $value | humanizeDuration }}.
      description: Check the time synchronisation of that host.
