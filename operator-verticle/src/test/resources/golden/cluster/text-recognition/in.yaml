apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata: {name: notes, namespace: lab, uid: 11111111-1111-1111-1111-111111111111, generation: 1}
spec:
  topology: mesh
  replicas: 1
  hiveMind: {replicas: 1}
  neural: {enabled: false, textRecognition: true, trainingEnabled: true}
  network: {egress: closed}
