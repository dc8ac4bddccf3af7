# Kubernetes' roles view, edit and admin do not include swarm-view and swarm-edit.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
- target: {name: swarm-(view|edit)}
  patch: |
    - {op: replace, path: /metadata/labels, value: {app.kubernetes.io/name: swarm-operator, app.kubernetes.io/part-of: swarm}}
