apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmTask
metadata: {name: change}
spec:
  tools: [shell]
  approve: [shell]
  # The approved command changes a file of the machine, which the sandbox would hide.
  sandbox: false
  budget: {tokens: 50000, turns: 6}
  retries: {limit: 0}
  parameters:
    goal: Run three replicas, and set the log level to warn.
  environment:
  - {name: TARGET, value: /config}
  subtasks:
  - name: inspect
    agentType: monitor
    task: cat "$TARGET/service.conf"
  - name: plan
    agentType: planner
    dependsOn: [inspect]
    executor: llm
    task: >-
      Change the configuration file below so that it meets the goal. Do not use a tool. Reply with only the complete new file, with one
      "key = value" on each line.
  - name: check
    agentType: validator
    dependsOn: [inspect, plan]
    task: |
      refuse() { echo "the plan breaks a policy: $1" >&2; exit 1; }
      plan=$(grep -vE '^(```|$)' <<< "$SWARM_RESULT_PLAN")
      ! grep -qvE '^[a-z_]+ = [A-Za-z0-9._-]+$' <<< "$plan" || refuse 'each line has to be "key = value"'
      [ "$(cut -d ' ' -f 1 <<< "$plan")" = "$(cut -d ' ' -f 1 <<< "$SWARM_RESULT_INSPECT")" ] || refuse 'no setting may be added or removed'
      grep -qE '^replicas = [1-9]$' <<< "$plan" || refuse 'there have to be 1 to 9 replicas'
      ! grep -q '^log_level = debug$' <<< "$plan" || refuse 'the log level debug is not allowed'
      diff <(echo "$SWARM_RESULT_INSPECT") <(echo "$plan") >&2
      echo "printf '%s\\n' $(sed "s/.*/'&'/" <<< "$plan" | tr '\n' ' ')> $(printf %q "$TARGET/service.conf")"
  - name: apply
    agentType: executor
    dependsOn: [check]
    executor: llm
    task: Run exactly the command below with the shell tool, once. If it is rejected, do not try anything else.
  - name: verify
    agentType: monitor
    dependsOn: [plan, apply]
    task: |
      diff <(grep -vE '^(```|$)' <<< "$SWARM_RESULT_PLAN") "$TARGET/service.conf" >&2 || { echo 'the plan was not applied' >&2; exit 1; }
      echo "The change is verified. $TARGET/service.conf is now:"
      cat "$TARGET/service.conf"
