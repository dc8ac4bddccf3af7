# Several readers come to a verdict each, and what enough of them say is the swarm's (docs/reference/decisions.md). A model would read where
# this script counts words.
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmTask
metadata:
  name: verdict
spec:
  strategy: consensus           # the default of the cluster in paper-analyzer-cluster.yaml
  parameters:
    text: The effect is significant and holds in three of four samples; one shows none.
  task: |
    for=$(grep -oE 'significant|holds' <<< "$SWARM_PARAM_TEXT" | wc -l)
    against=$(grep -oE 'none|fails' <<< "$SWARM_PARAM_TEXT" | wc -l)
    echo "{\"claim\": \"$([ "$for" -gt "$against" ] && echo holds || echo fails)\"}"
  consensus:
    check:
      task: grep -q '"claim"' <<< "$ANSWER"     # exit code 0 admits an answer to the vote
