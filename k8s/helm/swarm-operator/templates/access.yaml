apiVersion: v1
kind: ServiceAccount
metadata:
  name: swarm-operator
  namespace: {{ .Release.Namespace }}
  labels: {app.kubernetes.io/name: swarm-operator, app.kubernetes.io/part-of: swarm}
  {{- with .Values.serviceAccountAnnotations }}
  annotations: {{ toJson . }}
  {{- end }}
---
# What the cluster operator does itself, and what it hands on to mesh operators: the API server lets nobody grant more than
# they have. What only is handed on says so.
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ if not .Values.oneNamespace }}Cluster{{ end }}Role
metadata:
  name: swarm-operator
  {{- if .Values.oneNamespace }}
  namespace: {{ .Release.Namespace }}
  {{- end }}
  labels: {app.kubernetes.io/name: swarm-operator, app.kubernetes.io/part-of: swarm}
rules:
{{- if .Values.oneNamespace }}
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get, create, update]
{{- else }}
# Each mesh operator is bound that role in its namespace, which its operator need not have itself.
- apiGroups: [rbac.authorization.k8s.io]
  resources: [clusterroles]
  resourceNames: [swarm-mesh-operator-lease]
  verbs: [bind]
{{- end }}
- apiGroups: [swarm.claudeflow.io]
  resources: [swarmclusters]
  verbs: [get, list, watch, patch]
- apiGroups: [swarm.claudeflow.io]
  resources: [swarmclusters/status, swarmagents/status, swarmtasks/status, swarmmemories/status]
  verbs: [patch]
- apiGroups: [swarm.claudeflow.io]
  resources: [swarmclusters/scale]
  verbs: [update]
- apiGroups: [swarm.claudeflow.io]
  resources: [swarmclusters/finalizers]
  verbs: [update]
- apiGroups: [swarm.claudeflow.io]
  resources: [swarmagents]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [swarm.claudeflow.io]
  resources: [swarmtasks, swarmmemories]
  verbs: [list, watch]
- apiGroups: [apps]
  resources: [deployments, statefulsets]
  verbs: [get, list, watch, create, patch]
- apiGroups: [""]
  resources: [configmaps, serviceaccounts, services]
  verbs: [get, list, watch, create, patch]
# Dashboards and alert rules, which go when the spec no longer asks for them.
- apiGroups: [""]
  resources: [configmaps]
  verbs: [delete]
- apiGroups: [monitoring.coreos.com]
  resources: [prometheusrules]
  verbs: [get, create, patch, delete]
# No list and no watch: passwords and certificates are looked up by name.
- apiGroups: [""]
  resources: [secrets]
  verbs: [get, create, patch]
# Where cert-manager makes the swarms' authorities.
- apiGroups: [cert-manager.io]
  resources: [certificates]
  verbs: [create, patch]
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [get, list, watch, create, patch]
- apiGroups: [networking.k8s.io]
  resources: [networkpolicies]
  verbs: [get, list, watch, create, patch]
- apiGroups: [rbac.authorization.k8s.io]
  resources: [roles, rolebindings]
  verbs: [get, list, watch, create, patch]
# Those of a pod that does not start say why.
- apiGroups: [""]
  resources: [events]
  verbs: [get, list, create, patch]
# Which pods work, which have a new certificate, the pod of an agent whose swarm is gone, and the trial pods of an upgrade.
- apiGroups: [""]
  resources: [pods]
  verbs: [get, delete, list, patch, watch, create]
# Only handed on: a mesh operator saves the log of a Job before it deletes the pod.
- apiGroups: [""]
  resources: [pods/log]
  verbs: [get]
# The claim that a pod waits for, shared volumes, and the size and the owner of a volume.
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  verbs: [get, create, patch, delete]
# Handed on.
- apiGroups: [swarm.claudeflow.io]
  resources: [swarmtasks]
  verbs: [get, create, patch, delete]
- apiGroups: [swarm.claudeflow.io]
  resources: [swarmagents/finalizers, swarmtasks/finalizers]
  verbs: [update]
- apiGroups: [autoscaling]
  resources: [horizontalpodautoscalers]
  verbs: [create, patch, delete]
- apiGroups: [autoscaling]
  resources: [horizontalpodautoscalers/status]
  verbs: [patch]
- apiGroups: [metrics.k8s.io]
  resources: [pods]
  verbs: [list]
- apiGroups: [batch]
  resources: [jobs]
  verbs: [get, list, watch, create, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ if not .Values.oneNamespace }}Cluster{{ end }}RoleBinding
metadata:
  name: swarm-operator
  {{- if .Values.oneNamespace }}
  namespace: {{ .Release.Namespace }}
  {{- end }}
  labels: {app.kubernetes.io/name: swarm-operator, app.kubernetes.io/part-of: swarm}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: {{ if not .Values.oneNamespace }}Cluster{{ end }}Role, name: swarm-operator}
subjects:
- {kind: ServiceAccount, name: swarm-operator, namespace: {{ .Release.Namespace }}}
{{- if not .Values.oneNamespace }}
---
# For the operator's own Lease; OPERATOR_LEASE may name another one.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: swarm-operator-lease
  namespace: {{ .Release.Namespace }}
  labels: {app.kubernetes.io/name: swarm-operator, app.kubernetes.io/part-of: swarm}
rules:
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get, create, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: swarm-operator-lease
  namespace: {{ .Release.Namespace }}
  labels: {app.kubernetes.io/name: swarm-operator, app.kubernetes.io/part-of: swarm}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: swarm-operator-lease}
subjects:
- {kind: ServiceAccount, name: swarm-operator, namespace: {{ .Release.Namespace }}}
---
# For the Leases of mesh operators, each in the namespace of its swarm.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: swarm-mesh-operator-lease
  labels: {app.kubernetes.io/name: swarm-operator, app.kubernetes.io/part-of: swarm}
rules:
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get, create, update]
{{- end }}
