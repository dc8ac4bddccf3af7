# A patch for a Kustomization of Flux 2.5 or newer: the health of the four kinds. See docs/operating/gitops.md.
spec:
  wait: true
  healthCheckExprs:
  - apiVersion: swarm.claudeflow.io/v1alpha1
    kind: SwarmCluster
    failed: &failed >-
      has(status.phase) && status.phase in ['Degraded', 'Failed', 'Cancelled']
      || status.conditions.exists(c, c.type in ['Ready', 'Accepted', 'ClusterResolved'] && c.status == 'False'
      && c.reason in ['Ambiguous', 'Invalid', 'NotAvailable', 'NameTaken', 'PodFailed', 'Refused'])
    current: status.phase == 'Ready'
  - apiVersion: swarm.claudeflow.io/v1alpha1
    kind: SwarmAgent
    failed: *failed
    current: status.phase == 'Connected'
  - apiVersion: swarm.claudeflow.io/v1alpha1
    kind: SwarmTask
    failed: *failed
    current: status.phase in ['Completed', 'Suspended'] || status.conditions.exists(c, c.reason == 'Scheduled')
  - apiVersion: swarm.claudeflow.io/v1alpha1
    kind: SwarmMemory
    failed: *failed
    current: status.conditions.exists(c, c.type == 'Ready' && c.reason in ['Stored', 'Expired'])
