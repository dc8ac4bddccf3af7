# expect: spec.persistentVolumes[1]: Duplicate value
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata:
  name: wrong
spec:
  topology: mesh
  persistentVolumes:
  - name: data
    size: 1Gi
    mountPath: /a
  - name: data
    size: 1Gi
    mountPath: /b
