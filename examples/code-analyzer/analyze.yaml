apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmTask
metadata: {name: analyze}
spec:
  budget: {tokens: 50000}
  sandbox: false   # The scripts only read the files, and a sandbox could not push the metric.
  inputs: []
  subtasks:
  - name: announce
    agentType: coordinator
    task: |
      parts=$(find . -name '*.java' | cut -d / -f 2 | sort -u)
      [ -n "$parts" ] || { echo "the input has no Java files" >&2; exit 1; }
      swarm-agent metric repositories_pending $(($(wc -l <<< "$parts")))
      echo "$parts"
  - name: scan
    itemsFrom: announce
    task: |
      set -eu
      check() { # PATTERN DEFECT
        grep -rHnE --include '*.java' -- "$1" "$ITEM" | cut -d : -f 1,2 | sed "s/\$/: $2/"
      }
      {
        check '^[^"/*]*[a-z)] [=!]= "' 'compares a String with == or !='
        check '^[^"/*]*catch \([^)]*\) *\{ *\}' 'ignores an exception'
        check '^[^"/*]*\.execute(Query|Update)?\("[^"]*" *\+' 'builds SQL from text'
        check '^(<{7}|>{7}) ' 'has a marker of a merge conflict'
      } | tee ~/defects
      swarm-agent learn "$ITEM has $(wc -l < ~/defects) suspected defects. $(head -n 10 ~/defects)" > /dev/null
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
