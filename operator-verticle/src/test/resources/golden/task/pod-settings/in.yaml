apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmTask
metadata: {name: job, namespace: lab, uid: 22222222-2222-2222-2222-222222222222}
spec:
  task: echo hi
  executorImage: busybox:1.36
  timeout: 5m
  parameters: {input-file: a}
  environment: [{name: LEVEL, value: high}]
  resources: {cpu: "2", gpu: "1"}
  nodeSelector: {disk: ssd}
  persistentVolumes: [{name: data, size: 1Gi, mountPath: /data}]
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
