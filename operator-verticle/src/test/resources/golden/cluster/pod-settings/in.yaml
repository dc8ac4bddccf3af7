apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata: {name: notes, namespace: lab, uid: 11111111-1111-1111-1111-111111111111, generation: 1}
spec:
  topology: mesh
  replicas: 1
  hiveMind: {replicas: 1}
  memory: {type: redis, size: 64Mi}
  network:
    proxy: {url: "http://proxy.example.com:3128", noProxy: [.example.com]}
    trustedCa: {configMap: company, key: bundle.pem}
  pods:
    labels: {team: ai, component: ignored}
    annotations: {owner: ai@example.com}
    resources: {requests: {cpu: 200m}, limits: {cpu: "1", memory: 1Gi}}
    nodeSelector: {pool: ai, disk: any}
    tolerations: [{key: dedicated, value: ai}]
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/arch, operator: In, values: [amd64]}]}]
    topologySpreadConstraints: [{maxSkew: 1, topologyKey: rack, whenUnsatisfiable: ScheduleAnyway}]
    priorityClassName: low
    imagePullSecrets: [{name: registry}]
    securityContext: {runAsUser: 4711}
    env: [{name: TZ, value: Europe/Berlin}, {name: POD_NAME, value: ignored}]
    storageClass: standard
  componentPods:
    hivemind: {priorityClassName: high, storageClass: fast, labels: {team: platform}}
    memory-gateway: {serviceAccountAnnotations: {eks.amazonaws.com/role-arn: artifacts}}
    agent: {runtimeClassName: gvisor, tolerations: [{key: spot, operator: Exists}]}
    job: {runtimeClassName: gvisor, serviceAccountAnnotations: {eks.amazonaws.com/role-arn: jobs}}
