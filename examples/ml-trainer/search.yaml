apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmTask
metadata: {name: search}
spec:
  environment:
  - {name: PYTHON, value: python3}
  - {name: OMP_NUM_THREADS, value: "1"}
  - {name: ORT_DISABLE_TELEMETRY, value: "1"}
  subtasks:
  - name: prepare
    agentType: coordinator
    task: |
      set -e
      mkdir -p "/data/$SWARM_TASK_UID" && cd "/data/$SWARM_TASK_UID"
      curl -sSf -H "Authorization: Bearer $(cat "$SWARM_TOKEN_FILE")" "$SWARM_MEMORY_URL/v1/memory/code/digits.py" > digits.py
      "$PYTHON" digits.py prepare
  - name: train
    agentType: trainer
    dependsOn: [prepare]
    # The number of hidden units, and the learning rate.
    items: &trials [8x0.001, 8x0.01, 32x0.001, 32x0.01, 128x0.001, 128x0.01]
    task: cd "/data/$SWARM_TASK_UID" && "$PYTHON" digits.py train "$ITEM"
  - name: validate
    agentType: validator
    dependsOn: [train]
    items: *trials
    task: cd "/data/$SWARM_TASK_UID" && "$PYTHON" digits.py validate "$ITEM"
  - name: optimize
    agentType: optimizer
    dependsOn: [validate]
    task: cd "/data/$SWARM_TASK_UID" && "$PYTHON" digits.py optimize "$SWARM_RESULT_VALIDATE"
