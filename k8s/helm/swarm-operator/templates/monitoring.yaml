{{- if (.Values.monitoring).install }}
{{- if and (ne .Release.Namespace "monitoring") (not (lookup "v1" "Namespace" "" "monitoring")) }}
# Others may use this namespace too, so it is never deleted.
apiVersion: v1
kind: Namespace
metadata:
  name: monitoring
  annotations: {helm.sh/resource-policy: keep}
---
{{- end }}
{{ .Files.Get "monitoring/stack.yaml" | replace (quote "swarm-system") (quote .Release.Namespace) }}
{{- end }}
