# README.md says what each value means.
image: ""
registry: ""
pullPolicy: IfNotPresent
images: {}
env: {}
replicas: 1
meshReplicas: 1
oneNamespace: false
aggregateRoles: true
resources:
  requests: {cpu: 50m, memory: 192Mi}
nodeSelector: {}
tolerations: []
affinity: {}
topologySpreadConstraints: []
priorityClassName: ""
runtimeClassName: ""
imagePullSecrets: []
securityContext: null
podLabels: {}
podAnnotations: {}
serviceAccountAnnotations: {}
podMonitor: true
monitoring:
  install: false
  labels: {}
