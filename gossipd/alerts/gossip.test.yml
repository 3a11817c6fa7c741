# Plays the rules, and the queries of docs/how-to/monitor.md, against made-up members: promtool
# test rules gossip.test.yml
#
# Each `ALERTS` query lists all that rings at that moment, so it also says what must stay silent.
rule_files: [gossip.rules.yml, leases.rules.yml]
evaluation_interval: 15s
tests:
- name: three voters and a fourth member are well, and the queries for panels say so
  interval: 15s
  input_series:
  - {series: 'gossip_info{job="g",instance="a",node="n1",cluster_name="orders",version="0.1.0"}', values: '1x100'}
  - {series: 'gossip_voters{job="g",instance="a"}', values: '3x100'}
  - {series: 'gossip_voters{job="g",instance="b"}', values: '3x100'}
  - {series: 'gossip_voters_in_touch{job="g",instance="a"}', values: '3x100'}
  - {series: 'gossip_voters_in_touch{job="g",instance="b"}', values: '3x100'}
  - {series: 'gossip_standing{job="g",instance="a",standing="in_quorum"}', values: '1x100'}
  - {series: 'gossip_standing{job="g",instance="a",standing="isolated"}', values: '0x100'}
  - {series: 'gossip_storage{job="g",instance="a",state="failed"}', values: '0x100'}
  - {series: 'gossip_members{job="g",instance="a"}', values: '4x100'}
  - {series: 'gossip_members{job="g",instance="b"}', values: '4x100'}
  - {series: 'gossip_members_usable{job="g",instance="a"}', values: '4x100'}
  - {series: 'gossip_member_suspicion_level{job="g",instance="a",member="b"}', values: '0.5x100'}
  - {series: 'gossip_rtt_seconds{job="g",instance="a",of="median"}', values: '0.001x100'}
  - {series: 'gossip_quorum_left_seconds{job="g",instance="a"}', values: '0.9x100'}
  - {series: 'gossip_view_info{job="g",instance="a",genesis="00"}', values: '1x100'}
  - {series: 'gossip_view_info{job="g",instance="b",genesis="00"}', values: '1x100'}
  - {series: 'gossip_lease_token{job="g",instance="a",lease="leader"}', values: '7x100'}
  - {series: 'gossip_evictions_total{job="g",instance="a"}', values: '2x100'}
  - {series: 'gossip_suspicions_total{job="g",instance="a"}', values: '0x40 3x60'}
  - {series: 'gossip_paused_seconds_total{job="g",instance="a"}', values: '0+0.015x100'}
  - {series: 'gossip_bytes_total{job="g",instance="a",direction="sent"}', values: '0+48000x100'}
  - {series: 'gossip_datagrams_rejected_total{job="g",instance="a",reason="cluster"}', values: '5x100'}
  - {series: 'gossip_clock_ahead_seconds{job="g",instance="a",bound="least"}', values: '-0.002x100'}
  - {series: 'gossip_clock_ahead_seconds{job="g",instance="a",bound="most"}', values: '0.003x100'}
  promql_expr_test:
  - {expr: 'count by (alertname) (ALERTS)', eval_time: 9m, exp_samples: []}
  - {expr: 'count by (alertname) (ALERTS)', eval_time: 24m, exp_samples: []}
  - {expr: 'max by (job) (gossip_members)', eval_time: 20m, exp_samples: [{labels: '{job="g"}', value: 4}]}
  - {expr: 'min by (job) (gossip_members_usable)', eval_time: 20m, exp_samples: [{labels: '{job="g"}', value: 4}]}
  - {expr: 'max by (job) (gossip_voters_in_touch)', eval_time: 20m, exp_samples: [{labels: '{job="g"}', value: 3}]}
  - {expr: 'max by (instance) (gossip_member_suspicion_level)', eval_time: 20m, exp_samples: [{labels: '{instance="a"}', value: 0.5}]}
  - {expr: 'min by (instance) (gossip_quorum_left_seconds)', eval_time: 20m, exp_samples: [{labels: '{instance="a"}', value: 0.9}]}
  - {expr: 'gossip_rtt_seconds{of="median"}', eval_time: 20m, exp_samples: [{labels: 'gossip_rtt_seconds{job="g",instance="a",of="median"}', value: 0.001}]}
  - {expr: 'sum by (instance) (rate(gossip_bytes_total{direction="sent"}[5m]))', eval_time: 20m, exp_samples: [{labels: '{instance="a"}', value: 3200}]}
  - {expr: 'max by (lease, instance) (gossip_lease_token)', eval_time: 20m, exp_samples: [{labels: '{instance="a", lease="leader"}', value: 7}]}

- name: all that is not quite bad enough, or soon over
  interval: 15s
  input_series:
  # One voter of five is away, and for a moment another one.
  - {series: 'gossip_voters{job="g",instance="a"}', values: '5x100'}
  - {series: 'gossip_voters_in_touch{job="g",instance="a"}', values: '4x20 3x3 4x76'}
  # A restart of everybody.
  - {series: 'gossip_standing{job="g",instance="a",standing="in_quorum"}', values: '1x20 0x0 1x78'}
  - {series: 'gossip_standing{job="g",instance="a",standing="isolated"}', values: '0x20 1x0 0x78'}
  - {series: 'gossip_members{job="g",instance="a"}', values: '9x20 8x10 9x68'}
  - {series: 'gossip_members_usable{job="g",instance="a"}', values: '9x20 8x10 9x68'}
  - {series: 'gossip_members{job="g",instance="b"}', values: '9x100'}
  - {series: 'gossip_members_usable{job="g",instance="b"}', values: '9x100'}
  - {series: 'gossip_suspicions_total{job="g",instance="a"}', values: '0x20 9x79'}
  - {series: 'gossip_paused_seconds_total{job="g",instance="a"}', values: '0x20 2x79'}
  - {series: 'gossip_datagrams_rejected_total{job="g",instance="a",reason="cluster"}', values: '0x20 3x79'}
  - {series: 'gossip_datagrams_rejected_total{job="g",instance="a",reason="damaged"}', values: '0+1x100'}
  - {series: 'gossip_clock_ahead_seconds{job="g",instance="a",bound="least"}', values: '0.2x100'}
  - {series: 'gossip_clock_ahead_seconds{job="g",instance="a",bound="most"}', values: '0.3x100'}
  - {series: 'gossip_lease_token{job="g",instance="a",lease="leader"}', values: '7x20 stale _x1 9x76'}
  # A cluster of one, and one of two, have no voter to spare all the time.
  - {series: 'gossip_voters{job="one",instance="x"}', values: '1x100'}
  - {series: 'gossip_voters_in_touch{job="one",instance="x"}', values: '1x100'}
  - {series: 'gossip_voters{job="two",instance="y"}', values: '2x100'}
  - {series: 'gossip_voters_in_touch{job="two",instance="y"}', values: '2x100'}
  promql_expr_test:
  - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 6m, exp_samples: []}
  - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 9m, exp_samples: []}
  - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 24m, exp_samples: []}

- name: one voter of three fails, then another
  interval: 15s
  input_series:
  - {series: 'gossip_voters{job="g",instance="a",pod="p1"}', values: '3x40'}
  - {series: 'gossip_voters{job="g",instance="b",pod="p2"}', values: '3x40'}
  - {series: 'gossip_voters_in_touch{job="g",instance="a",pod="p1"}', values: '3x9 2x20 1x10'}
  - {series: 'gossip_voters_in_touch{job="g",instance="b",pod="p2"}', values: '3x9 2x20 _x10'}
  - {series: 'gossip_standing{job="g",instance="a",pod="p1",standing="in_quorum"}', values: '1x30 0x9'}
  - {series: 'gossip_standing{job="g",instance="a",pod="p1",standing="isolated"}', values: '0x30 1x9'}
  - {series: 'gossip_lease_token{job="g",instance="a",lease="leader"}', values: '7x30 stale _x8'}
  promql_expr_test:
  - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 2m, exp_samples: []}
  - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 6m, exp_samples: [{labels: '{alertname="GossipOneFailureAway"}', value: 1}]}
  - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
    eval_time: 10m
    exp_samples:
    - {labels: '{alertname="GossipOneFailureAway"}', value: 1}
    - {labels: '{alertname="GossipNothingDecided"}', value: 1}
    - {labels: '{alertname="GossipIsolated"}', value: 1}
    - {labels: '{alertname="GossipNoLeader"}', value: 1}

- name: three of four voters are just enough
  interval: 15s
  input_series:
  - {series: 'gossip_voters{job="g",instance="a"}', values: '4x40'}
  - {series: 'gossip_voters_in_touch{job="g",instance="a"}', values: '3x40'}
  - {series: 'gossip_lease_token{job="g",instance="a",lease="leader"}', values: '7x40'}
  promql_expr_test:
  - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 6m, exp_samples: [{labels: '{alertname="GossipOneFailureAway"}', value: 1}]}

- name: everything else that can go wrong
  interval: 15s
  input_series:
  - {series: 'gossip_lease_token{job="g",instance="a",lease="leader"}', values: '7x100'}
  - {series: 'gossip_storage{job="g",instance="a",state="failed"}', values: '0x10 1x90'}
  - {series: 'gossip_evictions_total{job="g",instance="a"}', values: '0x70 1x30'}
  - {series: 'gossip_paused_seconds_total{job="g",instance="a"}', values: '0+0.3x100'}
  - {series: 'gossip_suspicions_total{job="g",instance="a"}', values: '0+1x100'}
  - {series: 'gossip_members{job="g",instance="a"}', values: '5x100'}
  - {series: 'gossip_members_usable{job="g",instance="a"}', values: '5x100'}
  - {series: 'gossip_members{job="g",instance="b"}', values: '4x100'}
  - {series: 'gossip_members_usable{job="g",instance="b"}', values: '4x100'}
  - {series: 'gossip_view_info{job="g",instance="a",genesis="00"}', values: '1x100'}
  - {series: 'gossip_view_info{job="g",instance="b",genesis="ff"}', values: '1x100'}
  - {series: 'gossip_datagrams_rejected_total{job="g",instance="a",reason="key"}', values: '0+1x100'}
  - {series: 'gossip_clock_ahead_seconds{job="g",instance="a",bound="least"}', values: '0.9x100'}
  - {series: 'gossip_clock_ahead_seconds{job="g",instance="a",bound="most"}', values: '1.1x100'}
  - {series: 'gossip_clock_ahead_seconds{job="g",instance="b",bound="least"}', values: '-1.1x100'}
  - {series: 'gossip_clock_ahead_seconds{job="g",instance="b",bound="most"}', values: '-0.9x100'}
  promql_expr_test:
  - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
    eval_time: 24m
    exp_samples:
    - {labels: '{alertname="GossipDiskFailed"}', value: 1}
    - {labels: '{alertname="GossipDeclaredDead"}', value: 1}
    - {labels: '{alertname="GossipStarved"}', value: 1}
    - {labels: '{alertname="GossipRestless"}', value: 1}
    - {labels: '{alertname="GossipMembersDiffer"}', value: 1}
    - {labels: '{alertname="GossipTwoHistories"}', value: 1}
    - {labels: '{alertname="GossipForeignDatagrams"}', value: 1}
    - {labels: '{alertname="GossipClockWrong"}', value: 2}

- name: the store fails for one scrape and then for good, a takeover is announced, and another job cancels takeovers
  interval: 15s
  input_series:
  - {series: 'gossip_lease_token{job="g",instance="a",lease="leader"}', values: '7x60'}
  - {series: 'gossip_store_up{job="g",instance="a"}', values: '1x7 0 1x10 0x40'}
  - {series: 'gossip_store_takeover_pending{job="g",instance="a"}', values: '0x7 1 0x30 1x20'}
  - {series: 'gossip_store_claims_removed_total{job="g",instance="a"}', values: '0x7 1x52'}
  - {series: 'gossip_store_claims_removed_total{job="other",instance="x"}', values: '0x39 0+1x20'}
  promql_expr_test:
  - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 2m, exp_samples: []}
  - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 4m, exp_samples: []}
  - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 6m, exp_samples: [{labels: '{alertname="GossipStoreDown"}', value: 1}]}
  - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
    eval_time: 14m
    exp_samples:
    - {labels: '{alertname="GossipStoreDown"}', value: 1}
    - {labels: '{alertname="GossipTakeoverPending"}', value: 1}
    - {labels: '{alertname="GossipTakeoversCancelled"}', value: 1}
