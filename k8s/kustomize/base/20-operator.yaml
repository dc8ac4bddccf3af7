apiVersion: v1
kind: Service
metadata:
  name: swarm-operator
  namespace: swarm-system
  labels: {app.kubernetes.io/name: swarm-operator, app.kubernetes.io/part-of: swarm, component: operator}
spec:
  selector: {app.kubernetes.io/name: swarm-operator}
  ports:
  - {name: metrics, port: 8080, targetPort: 8080, protocol: TCP}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: swarm-operator
  namespace: swarm-system
  labels: {app.kubernetes.io/name: swarm-operator, app.kubernetes.io/part-of: swarm, component: operator}
spec:
  replicas: 1
  selector:
    matchLabels: {app.kubernetes.io/name: swarm-operator}
  template:
    metadata:
      labels: {app.kubernetes.io/name: swarm-operator, app.kubernetes.io/part-of: swarm, component: operator}
    spec:
      serviceAccountName: swarm-operator
      enableServiceLinks: false
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        seccompProfile: {type: RuntimeDefault}
      containers:
      - name: operator
        image: claudeflow/swarm-operator:0.7.0
        # This project does not own claudeflow on Docker Hub. With an image from a registry, add the component pull-image.
        imagePullPolicy: Never
        env:
        - {name: OPERATOR_ROLE, value: cluster}
        - {name: OPERATOR_MESH_LEASE_ROLE, value: swarm-mesh-operator-lease}
        - {name: SWARM_MONITORING_PORT, value: "8080"}
        - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: POD_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
        - {name: POD_UID, valueFrom: {fieldRef: {fieldPath: metadata.uid}}}
        - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
        ports:
        - {name: metrics, containerPort: 8080}
        livenessProbe:
          httpGet: {path: /healthz, port: 8080}
          initialDelaySeconds: 300
          periodSeconds: 10
          timeoutSeconds: 10
          failureThreshold: 12
        readinessProbe:
          httpGet: {path: /readyz, port: 8080}
          periodSeconds: 5
          timeoutSeconds: 2
          failureThreshold: 2
        resources:
          requests: {cpu: 50m, memory: 192Mi}
        securityContext:
          allowPrivilegeEscalation: false
          capabilities: {drop: [ALL]}
          readOnlyRootFilesystem: true
        volumeMounts:
        - {name: tmp, mountPath: /tmp}
      volumes:
      - {name: tmp, emptyDir: {}}
---
# Its metrics are all that it serves.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: swarm-operator
  namespace: swarm-system
  labels: {app.kubernetes.io/name: swarm-operator, app.kubernetes.io/part-of: swarm, component: operator}
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: swarm-operator}
  policyTypes: [Ingress]
  ingress:
  - ports: [{port: 8080, protocol: TCP}]
  # In Linkerd and in Istio's ambient mode, a request for them arrives at these ports.
  - ports: [{port: 4143, protocol: TCP}, {port: 15008, protocol: TCP}]
