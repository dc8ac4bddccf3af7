# What people may do with the four kinds. The values of SwarmMemories may be confidential, so viewers do not see them.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: swarm-view
  labels:
    app.kubernetes.io/name: swarm-operator
    app.kubernetes.io/part-of: swarm
    rbac.authorization.k8s.io/aggregate-to-view: "true"
rules:
- apiGroups: [swarm.claudeflow.io]
  resources: [swarmclusters, swarmclusters/scale, swarmagents, swarmtasks]
  verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: swarm-edit
  labels:
    app.kubernetes.io/name: swarm-operator
    app.kubernetes.io/part-of: swarm
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
- apiGroups: [swarm.claudeflow.io]
  resources: [swarmclusters, swarmclusters/scale, swarmagents, swarmtasks, swarmmemories]
  verbs: [get, list, watch, create, update, patch, delete, deletecollection]
