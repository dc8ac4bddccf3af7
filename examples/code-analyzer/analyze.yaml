apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmTask
metadata: {name: analyze}
spec:
  repositories:
    urls: [https://github.com/apache/commons-cli, https://github.com/apache/commons-csv, https://github.com/google/gson, https://github.com/junit-team/junit4, https://github.com/spring-projects/spring-petclinic, https://github.com/stleary/JSON-java]
    parallelism: 6
    # secretRef: {name: git-token}
  budget: {tokens: 50000}   # for each repository
  subtasks:
  - name: scan
    task: |
      set -eu
      check() { # PATTERN DEFECT
        grep -rHnE --include '*.java' -- "$1" . | cut -d : -f 1,2 | sed "s|^\./||; s/\$/: $2/"
      }
      defects=$(
        check '^[^"/*]*[a-z)] [=!]= "' 'compares a String with == or !='
        check '^[^"/*]*catch \([^)]*\) *\{ *\}' 'ignores an exception'
        check '^[^"/*]*\.execute(Query|Update)?\("[^"]*" *\+' 'builds SQL from text'
        check '^(<{7}|>{7}) ' 'has a marker of a merge conflict'
      )
      head -n 100 <<< "${defects:-No defects were found.}"
      [ -z "$defects" ] || swarm-agent learn "Suspected defects: $(head -n 10 <<< "$defects")" > /dev/null
  - name: summarize
    dependsOn: [scan]
    executor: llm
    task: Summarize these results of a static analysis in three sentences, and say which defect to fix first. If there are none, say so.
  - name: report
    dependsOn: [scan, summarize]
    task: |
      # The places come from the scan itself, so a model cannot invent or lose one.
      printf '%s\n\n%s\n' "$SWARM_RESULT_SCAN" "$SWARM_RESULT_SUMMARIZE"
