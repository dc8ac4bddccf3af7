---
apiVersion: "v1"
kind: "Pod"
metadata:
  annotations:
    owner: "ai@example.com"
    swarm.claudeflow.io/pod-digest: "1a117b75f54cc07e"
  labels:
    app.kubernetes.io/name: "swarm-agent"
    app.kubernetes.io/instance: "research-swarm"
    app.kubernetes.io/component: "agent"
    app.kubernetes.io/part-of: "swarm"
    app.kubernetes.io/managed-by: "swarm-mesh-operator"
    component: "agent"
    swarm.claudeflow.io/cluster: "research-swarm"
    swarm.claudeflow.io/type: "coder"
    swarm.claudeflow.io/counted: "true"
    team: "ai"
  name: "research-swarm-coder-0"
  namespace: "lab"
  ownerReferences:
  - apiVersion: "swarm.claudeflow.io/v1alpha1"
    kind: "SwarmAgent"
    blockOwnerDeletion: true
    controller: true
    name: "research-swarm-coder-0"
    uid: "33333333-3333-3333-3333-333333333333"
spec:
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
        - matchExpressions:
          - key: "kubernetes.io/arch"
            operator: "In"
            values:
            - "amd64"
  automountServiceAccountToken: false
  containers:
  - env:
    - name: "POD_NAME"
      valueFrom:
        fieldRef:
          apiVersion: "v1"
          fieldPath: "metadata.name"
    - name: "POD_NAMESPACE"
      valueFrom:
        fieldRef:
          apiVersion: "v1"
          fieldPath: "metadata.namespace"
    - name: "POD_UID"
      valueFrom:
        fieldRef:
          apiVersion: "v1"
          fieldPath: "metadata.uid"
    - name: "POD_IP"
      valueFrom:
        fieldRef:
          apiVersion: "v1"
          fieldPath: "status.podIP"
    - name: "SWARM_CLUSTER"
      value: "research-swarm"
    - name: "SWARM_CLUSTER_UID"
      value: "11111111-1111-1111-1111-111111111111"
    - name: "SWARM_MONITORING_PORT"
      value: "9090"
    - name: "AGENT_GATEWAY"
      value: "research-swarm-hivemind.lab.svc:7443"
    - name: "AGENT_TOKEN_FILE"
      value: "/var/run/secrets/swarm/token"
    - name: "AGENT_WORKSPACE"
      value: "/workspace"
    - name: "AGENT_TYPE"
      value: "coder"
    - name: "TZ"
      value: "Europe/Berlin"
    - name: "HTTPS_PROXY"
      value: "http://proxy.example.com:3128"
    - name: "https_proxy"
      value: "$(HTTPS_PROXY)"
    - name: "HTTP_PROXY"
      value: "http://proxy.example.com:3128"
    - name: "http_proxy"
      value: "$(HTTP_PROXY)"
    - name: "NO_PROXY"
      value: "localhost,127.0.0.1,127.0.0.0/8,::1,.svc,.cluster.local,.example.com"
    - name: "no_proxy"
      value: "$(NO_PROXY)"
    - name: "SWARM_TRUSTED_CA"
      value: "/etc/swarm/trusted-ca/ca.crt"
    image: "agent:1"
    imagePullPolicy: "IfNotPresent"
    livenessProbe:
      failureThreshold: 12
      httpGet:
        path: "/healthz"
        port: 9090
      initialDelaySeconds: 300
      periodSeconds: 10
      timeoutSeconds: 10
    name: "agent"
    ports:
    - containerPort: 9090
      name: "metrics"
      protocol: "TCP"
    resources:
      limits:
        cpu: "1"
        memory: "2Gi"
      requests:
        cpu: "200m"
        memory: "2Gi"
    securityContext:
      allowPrivilegeEscalation: false
      capabilities:
        drop:
        - "ALL"
      readOnlyRootFilesystem: true
    volumeMounts:
    - mountPath: "/tmp"
      name: "tmp"
    - mountPath: "/var/run/secrets/swarm"
      name: "token"
      readOnly: true
    - mountPath: "/workspace"
      name: "workspace"
    - mountPath: "/etc/swarm/trusted-ca"
      name: "trusted-ca"
      readOnly: true
  enableServiceLinks: false
  imagePullSecrets:
  - name: "registry"
  nodeSelector:
    disk: "any"
    pool: "ai"
  priorityClassName: "low"
  restartPolicy: "Always"
  runtimeClassName: "gvisor"
  securityContext:
    runAsNonRoot: true
    runAsUser: 4711
    seccompProfile:
      type: "RuntimeDefault"
  serviceAccountName: "research-swarm-agent"
  terminationGracePeriodSeconds: 30
  tolerations:
  - key: "spot"
    operator: "Exists"
  - key: "dedicated"
    value: "ai"
  topologySpreadConstraints:
  - labelSelector:
      matchLabels:
        component: "agent"
        swarm.claudeflow.io/cluster: "research-swarm"
    maxSkew: 1
    topologyKey: "rack"
    whenUnsatisfiable: "ScheduleAnyway"
  volumes:
  - name: "token"
    projected:
      sources:
      - serviceAccountToken:
          audience: "11111111-1111-1111-1111-111111111111"
          expirationSeconds: 600
          path: "token"
  - emptyDir: {}
    name: "tmp"
  - emptyDir: {}
    name: "workspace"
  - configMap:
      items:
      - key: "bundle.pem"
        path: "ca.crt"
      name: "company"
    name: "trusted-ca"
---
declared: "AgentDeclaration[agentUid=33333333-3333-3333-3333-333333333333, name=research-swarm-coder-0,\
  \ podUid=pod-uid, type=coder, priority=50, capabilities=[], specialization=[], labels={},\
  \ maxConcurrentTasks=1, counted=true, generation=2, job=null]"
step: "Create"
---
phase: "Starting"
observedGeneration: 2
clusterUid: "11111111-1111-1111-1111-111111111111"
podName: "research-swarm-coder-0"
connected: false
running: 0
conditions:
- lastTransitionTime: "2026-01-02T03:04:05Z"
  message: "SwarmCluster 'research-swarm' has taken it."
  observedGeneration: 2
  reason: "Resolved"
  status: "True"
  type: "ClusterResolved"
- lastTransitionTime: "2026-01-02T03:04:05Z"
  message: "Its pod was made and has not connected yet."
  observedGeneration: 2
  reason: "Starting"
  status: "False"
  type: "Ready"
