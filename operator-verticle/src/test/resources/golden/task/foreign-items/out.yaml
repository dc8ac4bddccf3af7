---
submitted: "TaskSpec[executor=shell, script=, parameters={}, environment={}, priority=50,\
  \ matching=Matching[agentType=null, capabilities=[], specialization=[], selector={}],\
  \ timeouts=Timeouts[run=null, queue=null, start=PT10M, heartbeat=null, deadline=null,\
  \ grace=PT30S], retries=Retries[limit=3, backoff=PT1S, maxBackoff=PT1M, onLost=RETRY],\
  \ resume=Resume[enabled=false, interval=null, paths=[]], place=FOREIGN_JOB, workflow=Workflow[subtasks=[Subtask[name=rm,\
  \ script=rm -r \"/data/$ITEM\", dependsOn=[], agentType=null, when=null, items=[old,\
  \ older], parallelism=0, optional=false, executor=null, answer=null, itemsFrom=null,\
  \ itemOnly=false]], failFast=true], strategy=PARALLEL, consensus=DecisionSettings[fields={}],\
  \ llm=LlmSettings[tools=[], approve=[], answer=null, tokens=null, turns=null, models=[],\
  \ cost=null], artifacts=[], referencedVariables=[], agentFields=, workspace=Workspace[inputs=[],\
  \ sandbox=null, continues=null], onExit=, warnings=[]]"
---
apiVersion: "batch/v1"
kind: "Job"
metadata:
  annotations:
    swarm.claudeflow.io/task-name: "clean"
    swarm.claudeflow.io/step-path: "sub/rm/0"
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
  name: "clean-da81fa-2"
  namespace: "lab"
  ownerReferences:
  - apiVersion: "swarm.claudeflow.io/v1alpha1"
    kind: "SwarmTask"
    blockOwnerDeletion: true
    controller: true
    name: "clean"
    uid: "22222222-2222-2222-2222-222222222222"
spec:
  backoffLimit: 0
  template:
    metadata:
      annotations:
        swarm.claudeflow.io/task-name: "clean"
        swarm.claudeflow.io/step-path: "sub/rm/0"
        swarm.claudeflow.io/release: "0.7.0"
        swarm.claudeflow.io/attempt: "2"
        swarm.claudeflow.io/step-label: "rm/old"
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
      - command:
        - "/bin/sh"
        - "-c"
        - "rm -r \"/data/$ITEM\""
        env:
        - name: "progress"
          value: "0"
        - name: "ITEM"
          value: "old"
        image: "busybox:1.36"
        imagePullPolicy: "IfNotPresent"
        name: "job"
        resources:
          requests:
            cpu: "50m"
            memory: "128Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
        terminationMessagePolicy: "FallbackToLogsOnError"
      enableServiceLinks: false
      restartPolicy: "Never"
      securityContext:
        fsGroup: 1000
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: "RuntimeDefault"
      terminationGracePeriodSeconds: 30
