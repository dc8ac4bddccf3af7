---
submitted: "TaskSpec[executor=shell, script=echo hi, parameters={input-file=a}, environment={LEVEL=high},\
  \ priority=50, matching=Matching[agentType=null, capabilities=[], specialization=[],\
  \ selector={}], timeouts=Timeouts[run=PT5M, queue=null, start=PT10M, heartbeat=null,\
  \ deadline=null, grace=PT30S], retries=Retries[limit=3, backoff=PT1S, maxBackoff=PT1M,\
  \ onLost=RETRY], resume=Resume[enabled=false, interval=null, paths=[]], place=FOREIGN_JOB,\
  \ workflow=Workflow[subtasks=[], failFast=true], strategy=PARALLEL, consensus=DecisionSettings[fields={}],\
  \ llm=LlmSettings[tools=[], approve=[], answer=null, tokens=null, turns=null, models=[],\
  \ cost=null], artifacts=[], referencedVariables=[], agentFields=, workspace=Workspace[inputs=[],\
  \ sandbox=null, continues=null], onExit=, warnings=[]]"
---
apiVersion: "v1"
kind: "PersistentVolumeClaim"
metadata:
  labels:
    app.kubernetes.io/name: "swarm-job"
    app.kubernetes.io/instance: "research-swarm"
    app.kubernetes.io/component: "job"
    app.kubernetes.io/part-of: "swarm"
    app.kubernetes.io/managed-by: "swarm-mesh-operator"
    component: "job"
    swarm.claudeflow.io/cluster: "research-swarm"
  name: "job-data"
  namespace: "lab"
  ownerReferences:
  - apiVersion: "swarm.claudeflow.io/v1alpha1"
    kind: "SwarmTask"
    blockOwnerDeletion: true
    controller: true
    name: "job"
    uid: "22222222-2222-2222-2222-222222222222"
spec:
  accessModes:
  - "ReadWriteOnce"
  resources:
    requests:
      storage: "1Gi"
  storageClassName: "standard"
---
apiVersion: "batch/v1"
kind: "Job"
metadata:
  annotations:
    swarm.claudeflow.io/task-name: "job"
    swarm.claudeflow.io/step-path: ""
    swarm.claudeflow.io/release: "0.7.0"
    swarm.claudeflow.io/attempt: "2"
  labels:
    app.kubernetes.io/name: "swarm-job"
    app.kubernetes.io/instance: "research-swarm"
    app.kubernetes.io/component: "job"
    app.kubernetes.io/part-of: "swarm"
    app.kubernetes.io/managed-by: "swarm-mesh-operator"
    component: "job"
    swarm.claudeflow.io/cluster: "research-swarm"
    swarm.claudeflow.io/task: "22222222-2222-2222-2222-222222222222"
  name: "job-a9f407-2"
  namespace: "lab"
  ownerReferences:
  - apiVersion: "swarm.claudeflow.io/v1alpha1"
    kind: "SwarmTask"
    blockOwnerDeletion: true
    controller: true
    name: "job"
    uid: "22222222-2222-2222-2222-222222222222"
spec:
  backoffLimit: 0
  template:
    metadata:
      annotations:
        swarm.claudeflow.io/task-name: "job"
        swarm.claudeflow.io/step-path: ""
        swarm.claudeflow.io/release: "0.7.0"
        swarm.claudeflow.io/attempt: "2"
        owner: "ai@example.com"
      labels:
        app.kubernetes.io/name: "swarm-job"
        app.kubernetes.io/instance: "research-swarm"
        app.kubernetes.io/component: "job"
        app.kubernetes.io/part-of: "swarm"
        app.kubernetes.io/managed-by: "swarm-mesh-operator"
        component: "job"
        swarm.claudeflow.io/cluster: "research-swarm"
        swarm.claudeflow.io/task: "22222222-2222-2222-2222-222222222222"
        team: "ai"
    spec:
      activeDeadlineSeconds: 301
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
      - command:
        - "/bin/sh"
        - "-c"
        - "echo hi"
        env:
        - name: "LEVEL"
          value: "high"
        - name: "SWARM_PARAM_INPUT_FILE"
          value: "a"
        - name: "progress"
          value: "0"
        - name: "TZ"
          value: "Europe/Berlin"
        - name: "POD_NAME"
          value: "ignored"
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
        image: "busybox:1.36"
        imagePullPolicy: "IfNotPresent"
        name: "job"
        resources:
          limits:
            nvidia.com/gpu: "1"
            cpu: "2"
            memory: "1Gi"
          requests:
            cpu: "2"
            memory: "128Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
        terminationMessagePolicy: "FallbackToLogsOnError"
        volumeMounts:
        - mountPath: "/data"
          name: "volume-0"
        - mountPath: "/etc/swarm/trusted-ca"
          name: "trusted-ca"
          readOnly: true
      enableServiceLinks: false
      imagePullSecrets:
      - name: "registry"
      nodeSelector:
        disk: "ssd"
        pool: "ai"
      priorityClassName: "low"
      restartPolicy: "Never"
      runtimeClassName: "gvisor"
      securityContext:
        runAsNonRoot: true
        runAsUser: 4711
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "research-swarm-job"
      terminationGracePeriodSeconds: 30
      tolerations:
      - key: "dedicated"
        value: "ai"
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            component: "job"
            swarm.claudeflow.io/cluster: "research-swarm"
        maxSkew: 1
        topologyKey: "rack"
        whenUnsatisfiable: "ScheduleAnyway"
      volumes:
      - name: "volume-0"
        persistentVolumeClaim:
          claimName: "job-data"
      - configMap:
          items:
          - key: "bundle.pem"
            path: "ca.crt"
          name: "company"
        name: "trusted-ca"
