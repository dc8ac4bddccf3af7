apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmTask
metadata: {name: read}
spec:
  tools: [memory]
  budget: {tokens: 200000, turns: 20}
  parameters:
    keyword: cache
  subtasks:
  - name: find
    task: |
      memory() { curl -sSf -H "Authorization: Bearer $(cat "$SWARM_TOKEN_FILE")" "$SWARM_MEMORY_URL/v1/memory/$1"; }
      analysts=(methodologist statistician skeptic)
      for paper in $(memory papers | grep -o '"key":"[^"]*' | cut -d '"' -f 4); do
        memory "papers/$paper" | grep -qiF "$SWARM_PARAM_KEYWORD" || continue
        echo "${analysts[found++ % 3]}: papers/$paper"
      done
      [ "${found:-0}" -gt 0 ] || { echo "no paper mentions $SWARM_PARAM_KEYWORD" >&2; exit 1; }
  - name: methodologist
    agentType: methodologist
    executor: llm
    dependsOn: [find]
    task: &analyze >-
      The list below gives each role the keys of its papers. Read yours with read_memory. Then call share_finding once for each of them,
      with its key and its measured result.
  - name: statistician
    agentType: statistician
    executor: llm
    dependsOn: [find]
    task: *analyze
  - name: skeptic
    agentType: skeptic
    executor: llm
    dependsOn: [find]
    task: *analyze
