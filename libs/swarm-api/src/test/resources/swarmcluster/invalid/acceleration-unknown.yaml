# expect: spec.neural.acceleration: Unsupported value: "tpu": supported values: "cpu", "gpu", "wasm-simd"
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata:
  name: wrong
spec:
  topology: mesh
  neural:
    acceleration: tpu
