---
phase: "Ready"
observedGeneration: 1
release: "0.7.0"
replicas: 3
selector: "component=agent,swarm.claudeflow.io/cluster=research-swarm,swarm.claudeflow.io/counted=true"
agents:
  wanted: 3
  made: 3
  connected: 3
  joined: 0
endpoints:
  autoscaler: "research-swarm-autoscaler.lab.svc:7448"
  hivemind: "research-swarm-hivemind.lab.svc:7443"
  memory: "research-swarm-memory-gateway.lab.svc:7446"
conditions:
- lastTransitionTime: "2026-01-01T00:00:00Z"
  message: "The hive-mind has a quorum, every wanted agent is registered, and the\
    \ memory takes writes."
  observedGeneration: 1
  reason: "AllReady"
  status: "True"
  type: "Ready"
- lastTransitionTime: "2026-01-02T03:04:05Z"
  message: "Nothing is under way."
  observedGeneration: 1
  reason: "Settled"
  status: "False"
  type: "Progressing"
- lastTransitionTime: "2026-01-02T03:04:05Z"
  message: "Nothing has failed."
  observedGeneration: 1
  reason: "AsExpected"
  status: "False"
  type: "Degraded"
- lastTransitionTime: "2026-01-02T03:04:05Z"
  message: "The memory takes writes, and most of its copies have them."
  observedGeneration: 1
  reason: "Serving"
  status: "True"
  type: "MemoryReady"
- lastTransitionTime: "2026-01-02T03:04:05Z"
  message: "Agents can share findings."
  observedGeneration: 1
  reason: "Serving"
  status: "True"
  type: "KnowledgeReady"
- lastTransitionTime: "2026-01-02T03:04:05Z"
  message: "The number of agents follows the load."
  observedGeneration: 1
  reason: "Serving"
  status: "True"
  type: "AutoscalingReady"
- lastTransitionTime: "2026-01-02T03:04:05Z"
  message: "No leader says who the voters are."
  observedGeneration: 1
  reason: "NoLeader"
  status: "Unknown"
  type: "MembershipReady"
