apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: swarm
  namespace: swarm-system
  labels: {app.kubernetes.io/name: swarm-operator, app.kubernetes.io/part-of: swarm, component: operator}
spec:
  namespaceSelector: {any: true}
  selector:
    matchLabels: {app.kubernetes.io/part-of: swarm}
  podTargetLabels: [component]
  podMetricsEndpoints:
  - port: metrics
    relabelings:
    - {sourceLabels: [__meta_kubernetes_pod_label_swarm_claudeflow_io_cluster], targetLabel: swarm}
