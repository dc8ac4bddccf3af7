# The default alerts of every swarm. SwarmRules limits each to its swarm, and puts in $replicas and $quorum of the hive-mind.
# docs/operating/alerts.md has a section for each one, and alerts.test.yaml a case in which it fires and one in which it is quiet.

# A new swarm has ten minutes to elect its first leader.
- alert: SwarmWithoutLeader
  expr: >-
    absent(swarm_hivemind_leader_term)
    and on () (count(last_over_time(swarm_hivemind_leader_term[1d])) or count(up{component="hivemind"} offset 10m))
  for: 1m
  severity: critical
  summary: The hive-mind has no leader, so no task starts or ends.
- alert: SwarmQuorumAtRisk
  expr: sum(up{component="hivemind"}) == $quorum < $replicas
  for: 5m
  severity: warning
  summary: The loss of one more replica stops the hive-mind.
- alert: SwarmSlowCommits
  expr: histogram_quantile(0.99, sum by (le) (rate(swarm_hivemind_commit_seconds_bucket[5m]))) > 1
  for: 10m
  severity: warning
  summary: The hive-mind takes more than a second for 1 % of its writes.
- alert: SwarmNearlyFull
  expr: max(swarm_capacity_used_bytes / swarm_capacity_limit_bytes) >= 0.8 or max(swarm_operator_heap_usage_ratio) >= 0.8
  for: 1m
  severity: warning
  summary: The ledger, its volume or a heap has reached 80 % of its limit.
- alert: SwarmFull
  expr: max(max_over_time(swarm_capacity_used_bytes[2m]) / swarm_capacity_limit_bytes) >= 1
  for: 5m
  severity: critical
  summary: The swarm refuses new tasks because it is full.

# The error budget is 1 % of the tasks in 30 days. These two fire when 2 % of it is spent in an hour, or 5 % in six hours.
- alert: SwarmLosesTasksFast
  expr: >-
    sum(rate(swarm_tasks_ended_total{cause="swarm"}[1h])) / sum(rate(swarm_tasks_ended_total[1h])) > 14.4 * 0.01
    and sum(rate(swarm_tasks_ended_total{cause="swarm"}[5m])) / sum(rate(swarm_tasks_ended_total[5m])) > 14.4 * 0.01
    and sum(increase(swarm_tasks_ended_total{cause="swarm"}[1h])) >= 5
  for: 2m
  severity: critical
  summary: More than 14 % of the last hour's tasks have failed because of the swarm.
- alert: SwarmLosesTasks
  expr: >-
    sum(rate(swarm_tasks_ended_total{cause="swarm"}[6h])) / sum(rate(swarm_tasks_ended_total[6h])) > 6 * 0.01
    and sum(rate(swarm_tasks_ended_total{cause="swarm"}[30m])) / sum(rate(swarm_tasks_ended_total[30m])) > 6 * 0.01
    and sum(increase(swarm_tasks_ended_total{cause="swarm"}[6h])) >= 5
  for: 15m
  severity: warning
  summary: More than 6 % of the last six hours' tasks have failed because of the swarm.
- alert: SwarmScriptsFail
  expr: >-
    sum(rate(swarm_tasks_ended_total{cause="script"}[30m])) / sum(rate(swarm_tasks_ended_total[30m])) > 0.5
    and sum(increase(swarm_tasks_ended_total{cause="script"}[30m])) >= 10
  for: 5m
  severity: warning
  summary: More than half of the last 30 minutes' tasks have failed in their scripts.
- alert: SwarmWorkWaitsForNobody
  expr: >-
    max(swarm_hivemind_queued_steps) > 0 and max(swarm_hivemind_held_steps) == 0
    and sum(rate(swarm_tasks_ended_total[5m])) == 0
  for: 5m
  severity: warning
  summary: Steps wait, and no agent works.
- alert: SwarmAgentsDisconnected
  expr: max by (type) (swarm_agents_total{status="disconnected"}) > 0
  for: 10m
  severity: warning
  summary: "{{ $value }} agents of type {{ $labels.type }} are not connected."

# The series of a status begins with its first request, so increase() alone would miss that one.
- alert: SwarmMemoryFull
  expr: >-
    sum(increase(swarm_memory_requests_total{status="507"}[5m])) > 0
    or sum(swarm_memory_requests_total{status="507"} unless swarm_memory_requests_total{status="507"} offset 5m)
  for: 0s
  severity: critical
  summary: The shared memory refuses writes because it is full.
- alert: SwarmMemoryNearlyFull
  expr: max(swarm_memory_used_bytes) >= 0.8 * max(swarm_memory_task_limit_bytes)
  for: 5m
  severity: warning
  summary: The shared memory has reached 80 % of its limit for the data of tasks.
- alert: SwarmMemoryErrors
  expr: >-
    sum(rate(swarm_memory_requests_total{status=~"5..",status!="507"}[5m])) / sum(rate(swarm_memory_requests_total[5m])) > 0.05
    and sum(increase(swarm_memory_requests_total{status=~"5..",status!="507"}[5m])) >= 5
  for: 5m
  severity: critical
  summary: More than 5 % of the requests to the shared memory fail.
- alert: SwarmMemoryWatchLag
  expr: histogram_quantile(0.99, sum by (le) (rate(swarm_memory_watch_lag_seconds_bucket[5m]))) > 5
  for: 10m
  severity: warning
  summary: Watchers of the shared memory hear of 1 % of the changes after more than 5 s.

- alert: SwarmBackupOverdue
  expr: min(swarm_backup_age_seconds) > 2 * max(swarm_backup_interval_seconds)
  for: 15m
  severity: warning
  summary: There has been no complete backup for more than two intervals.

- alert: SwarmServiceDown
  expr: max by (component, pod) (up{component!~"agent|job"}) == 0
  for: 10m
  severity: warning
  summary: "Pod {{ $labels.pod }} does not answer."
# The operator renews a certificate when a third of its lifetime is left.
- alert: SwarmCertificateExpires
  expr: min((swarm_certificate_expiry_timestamp_seconds - time()) / swarm_certificate_lifetime_seconds) < 0.2
  for: 15m
  severity: critical
  summary: The certificate of the services was not renewed, and has less than a fifth of its lifetime left.
