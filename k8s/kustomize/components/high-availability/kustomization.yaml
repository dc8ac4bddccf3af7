# Three operators, of which one works and another takes over within seconds; two for each swarm; and the requests of the user
# documentation's table.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [disruption.yaml]
patches:
- patch: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: swarm-operator, namespace: swarm-system}
    spec:
      replicas: 3
      template:
        spec:
          affinity:
            podAntiAffinity:
              preferredDuringSchedulingIgnoredDuringExecution:
              - weight: 100
                podAffinityTerm:
                  topologyKey: kubernetes.io/hostname
                  labelSelector: {matchLabels: {app.kubernetes.io/name: swarm-operator}}
          containers:
          - name: operator
            env:
            - {name: OPERATOR_LEASE_DURATION, value: 15s}
            - {name: OPERATOR_MESH_REPLICAS, value: "2"}
            resources:
              requests: {cpu: 500m, memory: 512Mi}
