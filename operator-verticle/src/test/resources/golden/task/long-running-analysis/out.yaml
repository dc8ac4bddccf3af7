---
submitted: "TaskSpec[executor=shell, script=echo hi, parameters={}, environment={},\
  \ priority=50, matching=Matching[agentType=null, capabilities=[], specialization=[],\
  \ selector={}], timeouts=Timeouts[run=null, queue=null, start=PT10M, heartbeat=null,\
  \ deadline=null, grace=PT30S], retries=Retries[limit=3, backoff=PT1S, maxBackoff=PT1M,\
  \ onLost=RETRY], resume=Resume[enabled=true, interval=PT5S, paths=[/checkpoint]],\
  \ place=JOB, workflow=Workflow[subtasks=[], failFast=true], strategy=PARALLEL, consensus=DecisionSettings[fields={}],\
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
  name: "long-running-analysis-workspace"
  namespace: "lab"
  ownerReferences:
  - apiVersion: "swarm.claudeflow.io/v1alpha1"
    kind: "SwarmTask"
    blockOwnerDeletion: true
    controller: true
    name: "long-running-analysis"
    uid: "22222222-2222-2222-2222-222222222222"
spec:
  accessModes:
  - "ReadWriteOnce"
  resources:
    requests:
      storage: "100Gi"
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
  name: "long-running-analysis-checkpoint"
  namespace: "lab"
  ownerReferences:
  - apiVersion: "swarm.claudeflow.io/v1alpha1"
    kind: "SwarmTask"
    blockOwnerDeletion: true
    controller: true
    name: "long-running-analysis"
    uid: "22222222-2222-2222-2222-222222222222"
spec:
  accessModes:
  - "ReadWriteOnce"
  resources:
    requests:
      storage: "10Gi"
---
apiVersion: "batch/v1"
kind: "Job"
metadata:
  annotations:
    swarm.claudeflow.io/task-name: "long-running-analysis"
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
  name: "long-running-analysis-a9f407-2"
  namespace: "lab"
  ownerReferences:
  - apiVersion: "swarm.claudeflow.io/v1alpha1"
    kind: "SwarmTask"
    blockOwnerDeletion: true
    controller: true
    name: "long-running-analysis"
    uid: "22222222-2222-2222-2222-222222222222"
spec:
  backoffLimit: 0
  template:
    metadata:
      annotations:
        swarm.claudeflow.io/task-name: "long-running-analysis"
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
    spec:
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
          value: "/var/lib/swarm/workspace"
        - name: "AGENT_TYPE"
          value: "job"
        - name: "AGENT_ONCE"
          value: "true"
        - name: "AGENT_VOLUMES"
          value: "/workspace:/checkpoint"
        image: "claudeflow/swarm-agent:1"
        imagePullPolicy: "Never"
        name: "job"
        ports:
        - containerPort: 9090
          name: "metrics"
          protocol: "TCP"
        resources:
          requests:
            cpu: "50m"
            memory: "128Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        terminationMessagePolicy: "FallbackToLogsOnError"
        volumeMounts:
        - mountPath: "/workspace"
          name: "volume-0"
        - mountPath: "/checkpoint"
          name: "volume-1"
        - mountPath: "/tmp"
          name: "tmp"
        - mountPath: "/var/run/secrets/swarm"
          name: "token"
          readOnly: true
        - mountPath: "/var/lib/swarm/workspace"
          name: "workspace"
      enableServiceLinks: false
      restartPolicy: "Never"
      securityContext:
        fsGroup: 1000
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "research-swarm-job"
      terminationGracePeriodSeconds: 30
      volumes:
      - name: "volume-0"
        persistentVolumeClaim:
          claimName: "long-running-analysis-workspace"
      - name: "volume-1"
        persistentVolumeClaim:
          claimName: "long-running-analysis-checkpoint"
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
