# The operator serves the namespace that it runs in, and has rights in it alone.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
- target: {kind: Namespace}
  patch: |
    $patch: delete
    apiVersion: v1
    kind: Namespace
    metadata: {name: swarm-system}
# What it lets mesh operators do with their Leases it has to be allowed itself: in this namespace alone that is little.
- target: {name: swarm-mesh-operator-lease}
  patch: |
    $patch: delete
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: {name: swarm-mesh-operator-lease}
- target: {kind: Role, name: swarm-operator-lease}
  patch: |
    $patch: delete
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: {name: swarm-operator-lease}
- target: {kind: RoleBinding, name: swarm-operator-lease}
  patch: |
    $patch: delete
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: swarm-operator-lease}
- target: {kind: ClusterRole, name: swarm-operator}
  options: {allowKindChange: true}
  patch: |
    - {op: replace, path: /kind, value: Role}
    - {op: test, path: /rules/0/verbs, value: [bind]}
    - {op: replace, path: /rules/0, value: {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, create, update]}}
- target: {name: swarm-(view|edit)}
  options: {allowKindChange: true}
  patch: |
    - {op: replace, path: /kind, value: Role}
    - {op: replace, path: /metadata/labels, value: {app.kubernetes.io/name: swarm-operator, app.kubernetes.io/part-of: swarm}}
- target: {kind: ClusterRoleBinding}
  options: {allowKindChange: true}
  patch: |
    - {op: replace, path: /kind, value: RoleBinding}
    - {op: replace, path: /roleRef/kind, value: Role}
- target: {kind: PodMonitor}
  patch: |
    - {op: remove, path: /spec/namespaceSelector}
- patch: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: swarm-operator, namespace: swarm-system}
    spec:
      template:
        spec:
          containers:
          - name: operator
            env:
            - {name: OPERATOR_MESH_LEASE_ROLE, $patch: delete}
            - {name: OPERATOR_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
