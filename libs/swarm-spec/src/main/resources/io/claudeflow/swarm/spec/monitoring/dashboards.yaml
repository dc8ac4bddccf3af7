# The dashboards, as rows of panels. A panel has one number (stat), or lines (series) by their legends. Dashboards writes Grafana's JSON:
# it limits each query to the selected swarm, and replaces [5m] with Grafana's own interval. Units are Grafana's.
- uid: swarm-tasks
  title: Swarm tasks and agents
  rows:
  - - {title: Connected agents, unit: none, description: Agents that the hive-mind hears., stat: 'sum(swarm_agents_total{status="connected"})'}
    - {title: Running steps, unit: none, description: Steps that an agent holds., stat: max(swarm_hivemind_held_steps)}
    - {title: Waiting steps, unit: none, description: Steps that wait for an agent., stat: max(swarm_hivemind_queued_steps)}
    - title: Failed in 15 minutes
      unit: none
      description: Tasks that have failed, for any reason.
      stat: round(sum(increase(swarm_tasks_ended_total{outcome="failed"}[15m])))
  - - title: Tasks
      unit: ops
      description: Tasks that were submitted, and tasks that ended by outcome.
      series:
        submitted: sum(rate(swarm_tasks_submitted_total[5m]))
        "{{outcome}}": sum by (outcome) (rate(swarm_tasks_ended_total[5m]))
    - title: Failures by cause
      unit: ops
      description: Either a task's script has failed, or the swarm could not run it.
      series:
        "{{cause}}: {{reason}}": sum by (cause, reason) (rate(swarm_tasks_ended_total{outcome="failed"}[5m]))
  - - title: Task duration
      unit: s
      description: From the beginning of a task's first attempt to its end.
      series:
        median: histogram_quantile(0.5, sum by (le) (rate(swarm_task_duration_seconds_bucket[5m])))
        p99: histogram_quantile(0.99, sum by (le) (rate(swarm_task_duration_seconds_bucket[5m])))
    - title: Steps
      unit: none
      description: A queue that keeps growing needs more agents, or other ones.
      series: {waiting: max(swarm_hivemind_queued_steps), running: max(swarm_hivemind_held_steps)}
  - - title: Agents
      unit: none
      description: Agents by type, and by whether they are connected.
      series:
        "{{type}} {{status}}": max by (type, status) (swarm_agents_total)
    - title: Autoscaling
      unit: none
      description: Agents that the autoscaler desires, has ordered and sees ready. Empty without spec.autoscaling.
      series:
        "{{state}}": max by (state) (swarm_autoscaler_agents)
    - title: Decisions
      unit: none
      description: Votes that are not decided yet.
      series: {open: max(swarm_consensus_open)}
- uid: swarm-services
  title: Swarm services
  rows:
  - - {title: Hive-mind replicas, unit: none, description: Replicas that answer Prometheus., stat: 'sum(up{component="hivemind"})'}
    - {title: Leader term, unit: none, description: It grows with every election., stat: max(swarm_hivemind_leader_term)}
    - {title: Tasks in the ledger, unit: none, description: Finished tasks are included., stat: max(swarm_hivemind_tasks)}
    - {title: Subscribers, unit: none, description: Subscriptions to the swarm's events., stat: sum(swarm_hivemind_subscribers)}
  - - title: Commit time
      unit: s
      description: From a command's submission to its application. It depends on the disks of the hive-mind.
      series:
        median: histogram_quantile(0.5, sum by (le) (rate(swarm_hivemind_commit_seconds_bucket[5m])))
        p99: histogram_quantile(0.99, sum by (le) (rate(swarm_hivemind_commit_seconds_bucket[5m])))
    - title: Hive-mind requests
      unit: reqps
      description: Requests over HTTP and from bus clients, by status.
      series:
        "{{status}}": sum by (status) (rate(swarm_hivemind_requests_total[5m]))
  - - title: Memory requests
      unit: reqps
      description: Requests to the shared memory by status; 507 means that it is full. Empty without spec.memory.
      series:
        "{{status}}": sum by (status) (rate(swarm_memory_requests_total[5m]))
    - title: Memory latency
      unit: s
      description: The 99th percentile for each operation.
      series:
        "{{operation}}": histogram_quantile(0.99, sum by (le, operation) (rate(swarm_memory_request_seconds_bucket{operation!="watch"}[5m])))
    - title: Memory hit rates
      unit: percentunit
      description: The share of reads that found an entry, and the share that a gateway answered from its cache.
      series:
        found: sum(rate(swarm_memory_hits_total[5m])) / sum(rate(swarm_memory_hits_total[5m]) + rate(swarm_memory_misses_total[5m]))
        cache: sum(rate(swarm_memory_cache_hits_total[5m])) / sum(rate(swarm_memory_cache_hits_total[5m]) + rate(swarm_memory_cache_misses_total[5m]))
    - title: Inference time
      unit: s
      description: The 99th percentile for each model, with its time in the queue. Empty without spec.neural.
      series:
        "{{model}}": histogram_quantile(0.99, sum by (le, model) (rate(swarm_neural_inference_duration_bucket[5m])))
  - - title: Event loop lag
      unit: s
      description: The longest delay of a timer. Lag means that a pod lacks processor time.
      series:
        "{{component}}": max by (component) (swarm_event_loop_lag_seconds)
    - title: Heap
      unit: bytes
      description: The largest heap in use among the pods of each component.
      series:
        "{{component}}": max by (component) (sum by (component, pod) (jvm_memory_used_bytes{area="heap"}))
    - title: Event bus
      unit: mps
      description: Messages that the services receive from each other.
      series:
        "{{component}}": sum by (component) (rate(vertx_eventbus_received_total[5m]))
