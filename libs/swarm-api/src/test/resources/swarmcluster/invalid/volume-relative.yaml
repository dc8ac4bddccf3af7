# expect: mountPath must be an absolute path without a colon, for example /data
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata:
  name: wrong
spec:
  topology: mesh
  persistentVolumes:
  - name: data
    size: 1Gi
    mountPath: data
