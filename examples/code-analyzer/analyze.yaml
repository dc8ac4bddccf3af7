apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmTask
metadata: {name: analyze}
spec:
  budget: {tokens: 50000}
  parameters:
    repository: .
    parts: "1"
  subtasks:
  - name: announce
    agentType: coordinator
    task: swarm-agent metric repositories_pending "$SWARM_PARAM_PARTS"
  - name: scan
    dependsOn: [announce]
    items: [.]
    task: |
      set -eu
      source=$SWARM_PARAM_REPOSITORY
      if [ ! -d "$source" ]; then
        git clone -q --depth 1 -- "$source" clone
        source=clone
      fi
      check() { # PATTERN DEFECT
        git -C "$source" grep -nE "$1" -- "$ITEM/*.java" | cut -d : -f 1,2 | sed "s/\$/: $2/"
      }
      {
        check '^[^"/*]*[a-z)] [=!]= "' 'compares a String with == or !='
        check '^[^"/*]*catch \([^)]*\) *\{ *\}' 'ignores an exception'
        check '^[^"/*]*\.execute(Query|Update)?\("[^"]*" *\+' 'builds SQL from text'
        check '^(<{7}|>{7}) ' 'has a marker of a merge conflict'
      } | tee defects
      swarm-agent learn "$ITEM has $(wc -l < defects) suspected defects. $(head -n 10 defects)" > /dev/null
  - name: summarize
    dependsOn: [scan]
    executor: llm
    task: Summarize these results of a static analysis in three sentences, and say which defect to fix first. If there are none, say so.
  - name: report
    dependsOn: [scan, summarize]
    task: |
      swarm-agent metric repositories_pending 0
      # The places come from the scan itself, so a model cannot invent or lose one.
      printf '%b\n' "$SWARM_RESULT_SCAN" | grep -oE '[^"]+\.java:[0-9]+: [^"]+' || echo "No defects were found."
      printf '\n%s\n' "$SWARM_RESULT_SUMMARIZE"
