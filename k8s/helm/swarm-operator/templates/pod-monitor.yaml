{{- if and .Values.podMonitor (.Capabilities.APIVersions.Has "monitoring.coreos.com/v1") }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: swarm
  namespace: {{ .Release.Namespace }}
  labels: {{ merge (dict "app.kubernetes.io/name" "swarm-operator" "app.kubernetes.io/part-of" "swarm" "component" "operator") (default dict (.Values.monitoring).labels) | toJson }}
spec:
  {{- if not .Values.oneNamespace }}
  namespaceSelector: {any: true}
  {{- end }}
  selector:
    matchLabels: {app.kubernetes.io/part-of: swarm}
  podTargetLabels: [component]
  podMetricsEndpoints:
  - port: metrics
    relabelings:
    - {sourceLabels: [__meta_kubernetes_pod_label_swarm_claudeflow_io_cluster], targetLabel: swarm}
{{- end }}
