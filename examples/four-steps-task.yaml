# The same four steps look different in each topology: a ring does them in turn, a star brings the end to its hub, a tree gives them to one
# team, a mesh to whoever is free (docs/reference/topologies.md). A tool or a model would work where these say who they are.
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmTask
metadata:
  name: four-steps
spec:
  subtasks:
  - {name: plan, task: echo $SWARM_AGENT}
  - {name: check, task: echo $SWARM_AGENT}
  - {name: apply, task: echo $SWARM_AGENT}
  - {name: verify, task: echo $SWARM_AGENT}
