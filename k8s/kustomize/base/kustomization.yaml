# One operator for the whole cluster. The definitions are not among it, so that it can go while they stay: ../../crds.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [00-namespace.yaml, 10-access.yaml, 15-people.yaml, 20-operator.yaml]
