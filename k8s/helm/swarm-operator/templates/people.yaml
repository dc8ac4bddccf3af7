# What people may do with the four kinds. The values of SwarmMemories may be confidential, so viewers do not see them.
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ if not .Values.oneNamespace }}Cluster{{ end }}Role
metadata:
  name: swarm-view
  {{- if .Values.oneNamespace }}
  namespace: {{ .Release.Namespace }}
  {{- end }}
  labels:
    app.kubernetes.io/name: swarm-operator
    app.kubernetes.io/part-of: swarm
    {{- if and .Values.aggregateRoles (not .Values.oneNamespace) }}
    rbac.authorization.k8s.io/aggregate-to-view: "true"
    {{- end }}
rules:
- apiGroups: [swarm.claudeflow.io]
  resources: [swarmclusters, swarmclusters/scale, swarmagents, swarmtasks]
  verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ if not .Values.oneNamespace }}Cluster{{ end }}Role
metadata:
  name: swarm-edit
  {{- if .Values.oneNamespace }}
  namespace: {{ .Release.Namespace }}
  {{- end }}
  labels:
    app.kubernetes.io/name: swarm-operator
    app.kubernetes.io/part-of: swarm
    {{- if and .Values.aggregateRoles (not .Values.oneNamespace) }}
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
    {{- end }}
rules:
- apiGroups: [swarm.claudeflow.io]
  resources: [swarmclusters, swarmclusters/scale, swarmagents, swarmtasks, swarmmemories]
  verbs: [get, list, watch, create, update, patch, delete, deletecollection]
