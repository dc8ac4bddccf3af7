# expect: strategy consensus does not go with a Job (execution: job, executorImage, secrets or persistentVolumes), whose effects would happen several times
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmTask
metadata:
  name: wrong
spec:
  task: x
  strategy: consensus
  secrets:
  - name: gcp
