# Each reader writes a summary, and the others say which is best: no reader judges its own (docs/reference/decisions.md). A model would write and judge
# where these scripts do.
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmTask
metadata:
  name: summary
spec:
  strategy: consensus
  task: echo "It mostly holds, says $SWARM_AGENT."
  consensus:
    threshold: 0.6
    ballots:
      own: excluded
    ballot:
      task: |     # the longest one
        awk 'length > most { most = length; best = $0 } END { print best }' <<< "$OPTIONS"
