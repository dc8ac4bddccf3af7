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
      activeDeadlineSeconds: 301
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
        image: "busybox:1.36"
        imagePullPolicy: "IfNotPresent"
        name: "job"
        resources:
          limits:
            nvidia.com/gpu: "1"
          requests:
            cpu: "2"
            memory: "128Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
        terminationMessagePolicy: "FallbackToLogsOnError"
      enableServiceLinks: false
      nodeSelector:
        disk: "ssd"
      restartPolicy: "Never"
      securityContext:
        fsGroup: 1000
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: "RuntimeDefault"
      terminationGracePeriodSeconds: 30
