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
      summary: No majority of the voters of {{ $labels.job }} is in touch, so no lease is granted and nobody is declared dead.
      description: Bring voters back, with their disks. `gossipd voters` says which are missing. With a store, see `gossipd store`.
  - alert: GossipOneFailureAway
    expr: >-
      max by (job) (gossip_voters_in_touch) <= floor(max by (job) (gossip_voters) / 2) + 1
      and max by (job) (gossip_voters_in_touch) < max by (job) (gossip_voters)
    for: 2m
    labels: {severity: critical}
    annotations:
      summary: If another voter of {{ $labels.job }} fails, nothing can be decided any more.
      description: Bring the missing voter back, or replace it with `gossipd voters NAMES`.
  - alert: GossipIsolated
    expr: gossip_standing{standing="isolated"} == 1
    for: 30s
    labels: {severity: warning}
    annotations:
      summary: "{{ $labels.instance }} hears no majority of the voters, and can hold no lease."
      description: Run `gossipd doctor` there.
  - alert: GossipDiskFailed
    expr: gossip_storage{state="failed"} == 1
    labels: {severity: critical}
    annotations:
      summary: The disk of {{ $labels.instance }} takes nothing any more, so it neither votes nor vouches.
      description: Its log says why. Free some space or file descriptors, or replace the disk.
  # These two wait only briefly, because leases end within the grace period: a minute by default.
  - alert: GossipStoreDown
    expr: gossip_store_up == 0
    for: 15s
    labels: {severity: critical}
    annotations:
      summary: "{{ $labels.instance }} cannot use the store. If the voters cannot either, nothing is decided, and leases end within the grace period."
      description: "`gossipd store` shows the error, and what to fix."
  - alert: GossipTakeoverPending
    expr: max by (job) (gossip_store_takeover_pending) == 1
    for: 15s
    labels: {severity: critical}
    annotations:
      summary: "{{ $labels.job }} has lost a majority of its voters, or its record in the store. All leases end before a member takes over."
      description: "`gossipd store` shows the cause and the remaining time. With the grace period `never`, run `gossipd store take-over`."
  - alert: GossipTakeoversCancelled
    expr: sum by (job) (increase(gossip_store_claims_removed_total[15m])) > 2
    labels: {severity: warning}
    annotations:
      summary: A member of {{ $labels.job }} reaches the store but not the voters, and announces takeovers that they cancel.
      description: The voters' log names it in gossip.takeover_cancelled. Check its key, and that UDP passes between them.
  - alert: GossipDeclaredDead
    expr: increase(gossip_evictions_total[15m]) > 0
    labels: {severity: warning}
    annotations:
      summary: "{{ $labels.instance }} was declared dead though it ran."
      description: It was paused, starved or cut off for longer than a lease. If that is normal there, make leases longer.
  - alert: GossipStarved
    expr: rate(gossip_paused_seconds_total[5m]) > 0.01
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: "{{ $labels.instance }} does not get the processor for more than 1 % of the time."
      description: Remove the processor limit of its container, or give it a higher priority (Nice=-10).
  - alert: GossipRestless
    expr: sum by (job) (rate(gossip_suspicions_total[10m])) > 0.01 * max by (job) (gossip_members)
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: Members of {{ $labels.job }} suspect each other again and again.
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
      summary: Members of {{ $labels.job }} do not agree on how many can take work.
      description: Compare `gossipd members` on several hosts, then seeds and firewalls.
  - alert: GossipTwoHistories
    expr: count by (job) (count by (job, genesis) (gossip_view_info)) > 1
    for: 2m
    labels: {severity: critical}
    annotations:
      summary: "{{ $labels.job }} is two clusters with one name, and each grants leases."
      description: Stop the members of the one that was founded by mistake, and start them again with empty data directories.
  - alert: GossipForeignDatagrams
    expr: sum by (job, instance, reason) (rate(gossip_datagrams_rejected_total{reason=~"cluster|key|version"}[5m])) > 0
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: "{{ $labels.instance }} gets datagrams that are not for it: another {{ $labels.reason }}."
      description: The log of the member names the sender's address.
  - alert: GossipClockWrong
    expr: gossip_clock_ahead_seconds{bound="least"} > 0.25 or gossip_clock_ahead_seconds{bound="most"} < -0.25
    for: 1m
    labels: {severity: warning}
    annotations:
      summary: The clock of {{ $labels.instance }} is wrong by {{ $value | humanizeDuration }}.
      description: See what sets the clock of that host.
