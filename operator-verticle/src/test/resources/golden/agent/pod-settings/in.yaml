apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmAgent
metadata:
  name: research-swarm-coder-0
  namespace: lab
  uid: 33333333-3333-3333-3333-333333333333
  generation: 2
  annotations: {connected: "no"}
  ownerReferences: [{apiVersion: swarm.claudeflow.io/v1alpha1, kind: SwarmCluster, name: research-swarm, uid: 11111111-1111-1111-1111-111111111111, controller: true}]
spec:
  type: coder
  resources: {memory: 2Gi}
---
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata: {name: research-swarm, namespace: lab}
spec:
  topology: mesh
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
