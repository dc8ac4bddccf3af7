---
apiVersion: "v1"
kind: "ServiceAccount"
metadata:
  labels:
    app.kubernetes.io/name: "swarm-operator"
    app.kubernetes.io/instance: "research-swarm"
    app.kubernetes.io/component: "operator"
    app.kubernetes.io/part-of: "swarm"
    app.kubernetes.io/managed-by: "swarm-operator"
    component: "operator"
    swarm.claudeflow.io/cluster: "research-swarm"
  name: "research-swarm-mesh-operator"
  namespace: "lab"
  ownerReferences:
  - apiVersion: "swarm.claudeflow.io/v1alpha1"
    kind: "SwarmCluster"
    blockOwnerDeletion: true
    controller: true
    name: "research-swarm"
    uid: "11111111-1111-1111-1111-111111111111"
---
apiVersion: "v1"
kind: "ServiceAccount"
metadata:
  labels:
    app.kubernetes.io/name: "swarm-hivemind"
    app.kubernetes.io/instance: "research-swarm"
    app.kubernetes.io/component: "hivemind"
    app.kubernetes.io/part-of: "swarm"
    app.kubernetes.io/managed-by: "swarm-operator"
    component: "hivemind"
    swarm.claudeflow.io/cluster: "research-swarm"
  name: "research-swarm-hivemind"
  namespace: "lab"
  ownerReferences:
  - apiVersion: "swarm.claudeflow.io/v1alpha1"
    kind: "SwarmCluster"
    blockOwnerDeletion: true
    controller: true
    name: "research-swarm"
    uid: "11111111-1111-1111-1111-111111111111"
---
apiVersion: "v1"
kind: "ServiceAccount"
metadata:
  labels:
    app.kubernetes.io/name: "swarm-agent"
    app.kubernetes.io/instance: "research-swarm"
    app.kubernetes.io/component: "agent"
    app.kubernetes.io/part-of: "swarm"
    app.kubernetes.io/managed-by: "swarm-operator"
    component: "agent"
    swarm.claudeflow.io/cluster: "research-swarm"
  name: "research-swarm-agent"
  namespace: "lab"
  ownerReferences:
  - apiVersion: "swarm.claudeflow.io/v1alpha1"
    kind: "SwarmCluster"
    blockOwnerDeletion: true
    controller: true
    name: "research-swarm"
    uid: "11111111-1111-1111-1111-111111111111"
---
apiVersion: "v1"
kind: "ServiceAccount"
metadata:
  labels:
    app.kubernetes.io/name: "swarm-job"
    app.kubernetes.io/instance: "research-swarm"
    app.kubernetes.io/component: "job"
    app.kubernetes.io/part-of: "swarm"
    app.kubernetes.io/managed-by: "swarm-operator"
    component: "job"
    swarm.claudeflow.io/cluster: "research-swarm"
  name: "research-swarm-job"
  namespace: "lab"
  ownerReferences:
  - apiVersion: "swarm.claudeflow.io/v1alpha1"
    kind: "SwarmCluster"
    blockOwnerDeletion: true
    controller: true
    name: "research-swarm"
    uid: "11111111-1111-1111-1111-111111111111"
---
apiVersion: "v1"
kind: "ServiceAccount"
metadata:
  labels:
    app.kubernetes.io/name: "swarm"
    app.kubernetes.io/instance: "research-swarm"
    app.kubernetes.io/component: "swarm"
    app.kubernetes.io/part-of: "swarm"
    app.kubernetes.io/managed-by: "swarm-operator"
    component: "swarm"
    swarm.claudeflow.io/cluster: "research-swarm"
  name: "research-swarm-user"
  namespace: "lab"
  ownerReferences:
  - apiVersion: "swarm.claudeflow.io/v1alpha1"
    kind: "SwarmCluster"
    blockOwnerDeletion: true
    controller: true
    name: "research-swarm"
    uid: "11111111-1111-1111-1111-111111111111"
---
apiVersion: "rbac.authorization.k8s.io/v1"
kind: "Role"
metadata:
  labels:
    app.kubernetes.io/name: "swarm-operator"
    app.kubernetes.io/instance: "research-swarm"
    app.kubernetes.io/component: "operator"
    app.kubernetes.io/part-of: "swarm"
    app.kubernetes.io/managed-by: "swarm-operator"
    component: "operator"
    swarm.claudeflow.io/cluster: "research-swarm"
  name: "research-swarm-mesh-operator"
  namespace: "lab"
  ownerReferences:
  - apiVersion: "swarm.claudeflow.io/v1alpha1"
    kind: "SwarmCluster"
    blockOwnerDeletion: true
    controller: true
    name: "research-swarm"
    uid: "11111111-1111-1111-1111-111111111111"
rules:
- apiGroups:
  - "swarm.claudeflow.io"
  resources:
  - "swarmclusters"
  verbs:
  - "list"
  - "watch"
- apiGroups:
  - "swarm.claudeflow.io"
  resourceNames:
  - "research-swarm"
  resources:
  - "swarmclusters/status"
  verbs:
  - "patch"
- apiGroups:
  - "swarm.claudeflow.io"
  resources:
  - "swarmagents"
  verbs:
  - "list"
  - "watch"
- apiGroups:
  - "swarm.claudeflow.io"
  resources:
  - "swarmtasks"
  verbs:
  - "get"
  - "list"
  - "watch"
  - "create"
  - "patch"
  - "delete"
- apiGroups:
  - "swarm.claudeflow.io"
  resources:
  - "swarmmemories"
  verbs:
  - "list"
  - "watch"
- apiGroups:
  - "swarm.claudeflow.io"
  resources:
  - "swarmagents/status"
  verbs:
  - "patch"
- apiGroups:
  - "swarm.claudeflow.io"
  resources:
  - "swarmtasks/status"
  verbs:
  - "patch"
- apiGroups:
  - "swarm.claudeflow.io"
  resources:
  - "swarmmemories/status"
  verbs:
  - "patch"
- apiGroups:
  - "swarm.claudeflow.io"
  resources:
  - "swarmagents/finalizers"
  verbs:
  - "update"
- apiGroups:
  - "swarm.claudeflow.io"
  resources:
  - "swarmtasks/finalizers"
  verbs:
  - "update"
- apiGroups:
  - ""
  resources:
  - "pods"
  verbs:
  - "get"
  - "list"
  - "watch"
  - "create"
  - "delete"
- apiGroups:
  - ""
  resources:
  - "pods/log"
  verbs:
  - "get"
- apiGroups:
  - "batch"
  resources:
  - "jobs"
  verbs:
  - "get"
  - "list"
  - "watch"
  - "create"
  - "delete"
- apiGroups:
  - ""
  resources:
  - "persistentvolumeclaims"
  verbs:
  - "get"
  - "create"
- apiGroups:
  - ""
  resources:
  - "secrets"
  verbs:
  - "get"
- apiGroups:
  - ""
  resources:
  - "configmaps"
  verbs:
  - "get"
- apiGroups:
  - ""
  resources:
  - "events"
  verbs:
  - "get"
  - "create"
  - "patch"
- apiGroups:
  - "swarm.claudeflow.io"
  resourceNames:
  - "research-swarm"
  resources:
  - "swarmclusters/scale"
  verbs:
  - "update"
- apiGroups:
  - "metrics.k8s.io"
  resources:
  - "pods"
  verbs:
  - "list"
- apiGroups:
  - "autoscaling"
  resourceNames:
  - "research-swarm-autoscaler"
  resources:
  - "horizontalpodautoscalers/status"
  verbs:
  - "patch"
- apiGroups:
  - "autoscaling"
  resourceNames:
  - "research-swarm-autoscaler"
  resources:
  - "horizontalpodautoscalers"
  verbs:
  - "create"
  - "patch"
  - "delete"
- apiGroups:
  - "coordination.k8s.io"
  resources:
  - "leases"
  verbs:
  - "create"
- apiGroups:
  - "coordination.k8s.io"
  resourceNames:
  - "research-swarm-mesh-operator"
  resources:
  - "leases"
  verbs:
  - "get"
  - "update"
---
apiVersion: "rbac.authorization.k8s.io/v1"
kind: "RoleBinding"
metadata:
  labels:
    app.kubernetes.io/name: "swarm-operator"
    app.kubernetes.io/instance: "research-swarm"
    app.kubernetes.io/component: "operator"
    app.kubernetes.io/part-of: "swarm"
    app.kubernetes.io/managed-by: "swarm-operator"
    component: "operator"
    swarm.claudeflow.io/cluster: "research-swarm"
  name: "research-swarm-mesh-operator"
  namespace: "lab"
  ownerReferences:
  - apiVersion: "swarm.claudeflow.io/v1alpha1"
    kind: "SwarmCluster"
    blockOwnerDeletion: true
    controller: true
    name: "research-swarm"
    uid: "11111111-1111-1111-1111-111111111111"
roleRef:
  kind: "Role"
  apiGroup: "rbac.authorization.k8s.io"
  name: "research-swarm-mesh-operator"
subjects:
- kind: "ServiceAccount"
  name: "research-swarm-mesh-operator"
  namespace: "lab"
---
apiVersion: "apps/v1"
kind: "Deployment"
metadata:
  labels:
    app.kubernetes.io/name: "swarm-operator"
    app.kubernetes.io/instance: "research-swarm"
    app.kubernetes.io/component: "operator"
    app.kubernetes.io/part-of: "swarm"
    app.kubernetes.io/managed-by: "swarm-operator"
    component: "operator"
    swarm.claudeflow.io/cluster: "research-swarm"
  name: "research-swarm-operator"
  namespace: "lab"
  ownerReferences:
  - apiVersion: "swarm.claudeflow.io/v1alpha1"
    kind: "SwarmCluster"
    blockOwnerDeletion: true
    controller: true
    name: "research-swarm"
    uid: "11111111-1111-1111-1111-111111111111"
spec:
  replicas: 1
  selector:
    matchLabels:
      component: "operator"
      swarm.claudeflow.io/cluster: "research-swarm"
  template:
    metadata:
      labels:
        app.kubernetes.io/name: "swarm-operator"
        app.kubernetes.io/instance: "research-swarm"
        app.kubernetes.io/component: "operator"
        app.kubernetes.io/part-of: "swarm"
        app.kubernetes.io/managed-by: "swarm-operator"
        component: "operator"
        swarm.claudeflow.io/cluster: "research-swarm"
        swarm.claudeflow.io/mesh: "research-swarm"
    spec:
      containers:
      - env:
        - name: "POD_NAME"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "metadata.name"
        - name: "POD_NAMESPACE"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "metadata.namespace"
        - name: "POD_UID"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "metadata.uid"
        - name: "POD_IP"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "status.podIP"
        - name: "SWARM_CLUSTER"
          value: "research-swarm"
        - name: "SWARM_CLUSTER_UID"
          value: "11111111-1111-1111-1111-111111111111"
        - name: "SWARM_MESH"
          value: "lab/research-swarm"
        - name: "SWARM_MESH_SERVICE"
          value: "research-swarm-mesh.lab.svc"
        - name: "SWARM_MONITORING_PORT"
          value: "8080"
        - name: "OPERATOR_ROLE"
          value: "mesh"
        - name: "OPERATOR_AGENT_IMAGE"
          value: "agent:1"
        - name: "OPERATOR_IMAGE_PULL_POLICY"
          value: "IfNotPresent"
        image: "operator:1"
        imagePullPolicy: "IfNotPresent"
        livenessProbe:
          failureThreshold: 12
          httpGet:
            path: "/healthz"
            port: 8080
          initialDelaySeconds: 300
          periodSeconds: 10
          timeoutSeconds: 10
        name: "operator"
        ports:
        - containerPort: 8080
          name: "metrics"
          protocol: "TCP"
        resources:
          limits:
            memory: "2Gi"
          requests:
            cpu: "100m"
            memory: "256Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: "/tmp"
          name: "tmp"
      enableServiceLinks: false
      securityContext:
        fsGroup: 1000
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "research-swarm-mesh-operator"
      terminationGracePeriodSeconds: 30
      volumes:
      - emptyDir: {}
        name: "tmp"
---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  labels:
    app.kubernetes.io/name: "swarm-hivemind"
    app.kubernetes.io/instance: "research-swarm"
    app.kubernetes.io/component: "hivemind"
    app.kubernetes.io/part-of: "swarm"
    app.kubernetes.io/managed-by: "swarm-operator"
    component: "hivemind"
    swarm.claudeflow.io/cluster: "research-swarm"
  name: "research-swarm-hivemind-group"
  namespace: "lab"
  ownerReferences:
  - apiVersion: "swarm.claudeflow.io/v1alpha1"
    kind: "SwarmCluster"
    blockOwnerDeletion: true
    controller: true
    name: "research-swarm"
    uid: "11111111-1111-1111-1111-111111111111"
data:
  groupId: "11111111-1111-1111-1111-111111111111"
  epoch: "1"
  state: "Founding"
  founders: "0,1,2"
  claimBytes: "10737418240"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/name: "swarm"
    app.kubernetes.io/instance: "research-swarm"
    app.kubernetes.io/component: "swarm"
    app.kubernetes.io/part-of: "swarm"
    app.kubernetes.io/managed-by: "swarm-operator"
    component: "swarm"
    swarm.claudeflow.io/cluster: "research-swarm"
  name: "research-swarm-mesh"
  namespace: "lab"
  ownerReferences:
  - apiVersion: "swarm.claudeflow.io/v1alpha1"
    kind: "SwarmCluster"
    blockOwnerDeletion: true
    controller: true
    name: "research-swarm"
    uid: "11111111-1111-1111-1111-111111111111"
spec:
  clusterIP: "None"
  ports:
  - name: "bus"
    port: 15701
    protocol: "TCP"
    targetPort: 15701
  - name: "hazelcast"
    port: 5701
    protocol: "TCP"
    targetPort: 5701
  - name: "peer"
    port: 7444
    protocol: "TCP"
    targetPort: 7444
  - name: "raft"
    port: 7445
    protocol: "TCP"
    targetPort: 7445
  publishNotReadyAddresses: true
  selector:
    swarm.claudeflow.io/mesh: "research-swarm"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/name: "swarm-hivemind"
    app.kubernetes.io/instance: "research-swarm"
    app.kubernetes.io/component: "hivemind"
    app.kubernetes.io/part-of: "swarm"
    app.kubernetes.io/managed-by: "swarm-operator"
    component: "hivemind"
    swarm.claudeflow.io/cluster: "research-swarm"
  name: "research-swarm-hivemind"
  namespace: "lab"
  ownerReferences:
  - apiVersion: "swarm.claudeflow.io/v1alpha1"
    kind: "SwarmCluster"
    blockOwnerDeletion: true
    controller: true
    name: "research-swarm"
    uid: "11111111-1111-1111-1111-111111111111"
spec:
  clusterIP: "None"
  ports:
  - name: "gateway"
    port: 7443
    protocol: "TCP"
    targetPort: 7443
  - name: "metrics"
    port: 9090
    protocol: "TCP"
    targetPort: 9090
  publishNotReadyAddresses: true
  selector:
    component: "hivemind"
    swarm.claudeflow.io/cluster: "research-swarm"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/name: "swarm-hivemind"
    app.kubernetes.io/instance: "research-swarm"
    app.kubernetes.io/component: "hivemind"
    app.kubernetes.io/part-of: "swarm"
    app.kubernetes.io/managed-by: "swarm-operator"
    component: "hivemind"
    swarm.claudeflow.io/cluster: "research-swarm"
  name: "research-swarm-hivemind"
  namespace: "lab"
  ownerReferences:
  - apiVersion: "swarm.claudeflow.io/v1alpha1"
    kind: "SwarmCluster"
    blockOwnerDeletion: true
    controller: true
    name: "research-swarm"
    uid: "11111111-1111-1111-1111-111111111111"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      component: "hivemind"
      swarm.claudeflow.io/cluster: "research-swarm"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/name: "swarm-hivemind"
    app.kubernetes.io/instance: "research-swarm"
    app.kubernetes.io/component: "hivemind"
    app.kubernetes.io/part-of: "swarm"
    app.kubernetes.io/managed-by: "swarm-operator"
    component: "hivemind"
    swarm.claudeflow.io/cluster: "research-swarm"
  name: "research-swarm-hivemind"
  namespace: "lab"
  ownerReferences:
  - apiVersion: "swarm.claudeflow.io/v1alpha1"
    kind: "SwarmCluster"
    blockOwnerDeletion: true
    controller: true
    name: "research-swarm"
    uid: "11111111-1111-1111-1111-111111111111"
spec:
  podManagementPolicy: "Parallel"
  replicas: 3
  selector:
    matchLabels:
      component: "hivemind"
      swarm.claudeflow.io/cluster: "research-swarm"
  serviceName: "research-swarm-mesh"
  template:
    metadata:
      labels:
        app.kubernetes.io/name: "swarm-hivemind"
        app.kubernetes.io/instance: "research-swarm"
        app.kubernetes.io/component: "hivemind"
        app.kubernetes.io/part-of: "swarm"
        app.kubernetes.io/managed-by: "swarm-operator"
        component: "hivemind"
        swarm.claudeflow.io/cluster: "research-swarm"
        swarm.claudeflow.io/mesh: "research-swarm"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  component: "hivemind"
                  swarm.claudeflow.io/cluster: "research-swarm"
              topologyKey: "kubernetes.io/hostname"
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  component: "hivemind"
                  swarm.claudeflow.io/cluster: "research-swarm"
              topologyKey: "topology.kubernetes.io/zone"
            weight: 100
      automountServiceAccountToken: false
      containers:
      - env:
        - name: "POD_NAME"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "metadata.name"
        - name: "POD_NAMESPACE"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "metadata.namespace"
        - name: "POD_UID"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "metadata.uid"
        - name: "POD_IP"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "status.podIP"
        - name: "SWARM_CLUSTER"
          value: "research-swarm"
        - name: "SWARM_CLUSTER_UID"
          value: "11111111-1111-1111-1111-111111111111"
        - name: "SWARM_MESH"
          value: "lab/research-swarm"
        - name: "SWARM_MESH_SERVICE"
          value: "research-swarm-mesh.lab.svc"
        - name: "SWARM_MONITORING_PORT"
          value: "9090"
        - name: "HIVEMIND_DATA"
          value: "/var/lib/hivemind"
        - name: "HIVEMIND_GROUP"
          value: "/etc/hivemind/group"
        - name: "HIVEMIND_PEER_SECRET"
          value: "/etc/hivemind/peer"
        - name: "SWARM_MEMORY_HOST"
          value: "research-swarm-memory-gateway.lab.svc"
        - name: "SWARM_NEURAL_HOST"
          value: "research-swarm-neural.lab.svc"
        image: "hivemind:1"
        imagePullPolicy: "IfNotPresent"
        livenessProbe:
          failureThreshold: 12
          httpGet:
            path: "/healthz"
            port: 9090
          initialDelaySeconds: 300
          periodSeconds: 10
          timeoutSeconds: 10
        name: "hivemind"
        ports:
        - containerPort: 7443
          name: "gateway"
          protocol: "TCP"
        - containerPort: 7444
          name: "peer"
          protocol: "TCP"
        - containerPort: 7445
          name: "raft"
          protocol: "TCP"
        - containerPort: 9090
          name: "metrics"
          protocol: "TCP"
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: "/readyz"
            port: 9090
          periodSeconds: 5
          timeoutSeconds: 2
        resources:
          limits:
            memory: "2Gi"
          requests:
            cpu: "100m"
            memory: "384Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: "/tmp"
          name: "tmp"
        - mountPath: "/var/lib/hivemind"
          name: "data"
        - mountPath: "/etc/hivemind/group"
          name: "group"
          readOnly: true
        - mountPath: "/etc/hivemind/peer"
          name: "peer"
          readOnly: true
      enableServiceLinks: false
      securityContext:
        fsGroup: 1000
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "research-swarm-hivemind"
      terminationGracePeriodSeconds: 30
      volumes:
      - emptyDir: {}
        name: "tmp"
      - configMap:
          name: "research-swarm-hivemind-group"
        name: "group"
      - name: "peer"
        secret:
          secretName: "research-swarm-hivemind-peer"
  updateStrategy:
    type: "OnDelete"
  volumeClaimTemplates:
  - apiVersion: "v1"
    kind: "PersistentVolumeClaim"
    metadata:
      labels:
        component: "hivemind"
        swarm.claudeflow.io/cluster: "research-swarm"
      name: "data"
      ownerReferences:
      - apiVersion: "swarm.claudeflow.io/v1alpha1"
        kind: "SwarmCluster"
        name: "research-swarm"
        uid: "11111111-1111-1111-1111-111111111111"
    spec:
      accessModes:
      - "ReadWriteOnce"
      resources:
        requests:
          storage: "10Gi"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/name: "swarm-memory"
    app.kubernetes.io/instance: "research-swarm"
    app.kubernetes.io/component: "memory"
    app.kubernetes.io/part-of: "swarm"
    app.kubernetes.io/managed-by: "swarm-operator"
    component: "memory"
    swarm.claudeflow.io/cluster: "research-swarm"
  name: "research-swarm-memory"
  namespace: "lab"
  ownerReferences:
  - apiVersion: "swarm.claudeflow.io/v1alpha1"
    kind: "SwarmCluster"
    blockOwnerDeletion: true
    controller: true
    name: "research-swarm"
    uid: "11111111-1111-1111-1111-111111111111"
spec:
  clusterIP: "None"
  ports:
  - name: "redis"
    port: 6379
    protocol: "TCP"
    targetPort: 6379
  publishNotReadyAddresses: true
  selector:
    component: "memory"
    swarm.claudeflow.io/cluster: "research-swarm"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/name: "swarm-memory-gateway"
    app.kubernetes.io/instance: "research-swarm"
    app.kubernetes.io/component: "memory-gateway"
    app.kubernetes.io/part-of: "swarm"
    app.kubernetes.io/managed-by: "swarm-operator"
    component: "memory-gateway"
    swarm.claudeflow.io/cluster: "research-swarm"
  name: "research-swarm-memory-gateway"
  namespace: "lab"
  ownerReferences:
  - apiVersion: "swarm.claudeflow.io/v1alpha1"
    kind: "SwarmCluster"
    blockOwnerDeletion: true
    controller: true
    name: "research-swarm"
    uid: "11111111-1111-1111-1111-111111111111"
spec:
  clusterIP: "None"
  ports:
  - name: "http"
    port: 7446
    protocol: "TCP"
    targetPort: 7446
  selector:
    component: "memory-gateway"
    swarm.claudeflow.io/cluster: "research-swarm"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  annotations:
    swarm.claudeflow.io/copies: "3"
  labels:
    app.kubernetes.io/name: "swarm-memory"
    app.kubernetes.io/instance: "research-swarm"
    app.kubernetes.io/component: "memory"
    app.kubernetes.io/part-of: "swarm"
    app.kubernetes.io/managed-by: "swarm-operator"
    component: "memory"
    swarm.claudeflow.io/cluster: "research-swarm"
  name: "research-swarm-memory"
  namespace: "lab"
  ownerReferences:
  - apiVersion: "swarm.claudeflow.io/v1alpha1"
    kind: "SwarmCluster"
    blockOwnerDeletion: true
    controller: true
    name: "research-swarm"
    uid: "11111111-1111-1111-1111-111111111111"
spec:
  podManagementPolicy: "Parallel"
  replicas: 3
  selector:
    matchLabels:
      component: "memory"
      swarm.claudeflow.io/cluster: "research-swarm"
  serviceName: "research-swarm-memory"
  template:
    metadata:
      labels:
        app.kubernetes.io/name: "swarm-memory"
        app.kubernetes.io/instance: "research-swarm"
        app.kubernetes.io/component: "memory"
        app.kubernetes.io/part-of: "swarm"
        app.kubernetes.io/managed-by: "swarm-operator"
        component: "memory"
        swarm.claudeflow.io/cluster: "research-swarm"
        swarm.claudeflow.io/mesh: "research-swarm"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  component: "memory"
                  swarm.claudeflow.io/cluster: "research-swarm"
              topologyKey: "kubernetes.io/hostname"
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  component: "memory"
                  swarm.claudeflow.io/cluster: "research-swarm"
              topologyKey: "topology.kubernetes.io/zone"
            weight: 100
      automountServiceAccountToken: false
      containers:
      - args:
        - "/etc/memory/replica.conf"
        - "--bind"
        - "$(POD_IP)"
        - "--protected-mode"
        - "no"
        - "--aclfile"
        - "/etc/memory/users.acl"
        - "--dir"
        - "/data"
        - "--maxmemory"
        - "2147483648"
        - "--maxmemory-policy"
        - "noeviction"
        - "--save"
        - ""
        - "--appendonly"
        - "yes"
        - "--appendfsync"
        - "always"
        - "--auto-aof-rewrite-percentage"
        - "50"
        - "--auto-aof-rewrite-min-size"
        - "67108864"
        - "--repl-diskless-sync"
        - "yes"
        - "--repl-diskless-sync-delay"
        - "1"
        - "--repl-ping-replica-period"
        - "1"
        env:
        - name: "POD_NAME"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "metadata.name"
        - name: "POD_NAMESPACE"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "metadata.namespace"
        - name: "POD_UID"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "metadata.uid"
        - name: "POD_IP"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "status.podIP"
        - name: "SWARM_CLUSTER"
          value: "research-swarm"
        - name: "SWARM_CLUSTER_UID"
          value: "11111111-1111-1111-1111-111111111111"
        image: "redis:1"
        imagePullPolicy: "IfNotPresent"
        name: "memory"
        ports:
        - containerPort: 6379
          name: "redis"
          protocol: "TCP"
        readinessProbe:
          periodSeconds: 2
          tcpSocket:
            port: 6379
        resources:
          limits:
            memory: "4Gi"
          requests:
            cpu: "50m"
            memory: "64Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: "/tmp"
          name: "tmp"
        - mountPath: "/data"
          name: "data"
        - mountPath: "/etc/memory"
          name: "credentials"
          readOnly: true
      - env:
        - name: "POD_NAME"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "metadata.name"
        - name: "POD_NAMESPACE"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "metadata.namespace"
        - name: "POD_UID"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "metadata.uid"
        - name: "POD_IP"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "status.podIP"
        - name: "SWARM_CLUSTER"
          value: "research-swarm"
        - name: "SWARM_CLUSTER_UID"
          value: "11111111-1111-1111-1111-111111111111"
        - name: "SWARM_MESH"
          value: "lab/research-swarm"
        - name: "SWARM_MESH_SERVICE"
          value: "research-swarm-mesh.lab.svc"
        - name: "SWARM_MONITORING_PORT"
          value: "9090"
        - name: "MEMORY_REDIS"
          value: "research-swarm-memory-0.research-swarm-memory.lab.svc:6379,research-swarm-memory-1.research-swarm-memory.lab.svc:6379,research-swarm-memory-2.research-swarm-memory.lab.svc:6379"
        - name: "MEMORY_DATA"
          value: "/data"
        - name: "MEMORY_CREDENTIALS"
          value: "/etc/memory"
        image: "gateway:1"
        imagePullPolicy: "IfNotPresent"
        livenessProbe:
          failureThreshold: 12
          httpGet:
            path: "/healthz"
            port: 9090
          initialDelaySeconds: 300
          periodSeconds: 10
          timeoutSeconds: 10
        name: "supervisor"
        ports:
        - containerPort: 9090
          name: "metrics"
          protocol: "TCP"
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: "/readyz"
            port: 9090
          periodSeconds: 5
          timeoutSeconds: 2
        resources:
          limits:
            memory: "512Mi"
          requests:
            cpu: "20m"
            memory: "192Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: "/tmp"
          name: "tmp"
        - mountPath: "/data"
          name: "data"
        - mountPath: "/etc/memory"
          name: "credentials"
          readOnly: true
      enableServiceLinks: false
      securityContext:
        fsGroup: 1000
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: "RuntimeDefault"
      terminationGracePeriodSeconds: 30
      volumes:
      - emptyDir: {}
        name: "tmp"
      - name: "credentials"
        secret:
          secretName: "research-swarm-memory"
  updateStrategy:
    type: "OnDelete"
  volumeClaimTemplates:
  - apiVersion: "v1"
    kind: "PersistentVolumeClaim"
    metadata:
      labels:
        component: "memory"
        swarm.claudeflow.io/cluster: "research-swarm"
      name: "data"
      ownerReferences:
      - apiVersion: "swarm.claudeflow.io/v1alpha1"
        kind: "SwarmCluster"
        name: "research-swarm"
        uid: "11111111-1111-1111-1111-111111111111"
    spec:
      accessModes:
      - "ReadWriteOnce"
      resources:
        requests:
          storage: "8Gi"
---
apiVersion: "apps/v1"
kind: "Deployment"
metadata:
  labels:
    app.kubernetes.io/name: "swarm-memory-gateway"
    app.kubernetes.io/instance: "research-swarm"
    app.kubernetes.io/component: "memory-gateway"
    app.kubernetes.io/part-of: "swarm"
    app.kubernetes.io/managed-by: "swarm-operator"
    component: "memory-gateway"
    swarm.claudeflow.io/cluster: "research-swarm"
  name: "research-swarm-memory-gateway"
  namespace: "lab"
  ownerReferences:
  - apiVersion: "swarm.claudeflow.io/v1alpha1"
    kind: "SwarmCluster"
    blockOwnerDeletion: true
    controller: true
    name: "research-swarm"
    uid: "11111111-1111-1111-1111-111111111111"
spec:
  replicas: 2
  selector:
    matchLabels:
      component: "memory-gateway"
      swarm.claudeflow.io/cluster: "research-swarm"
  template:
    metadata:
      labels:
        app.kubernetes.io/name: "swarm-memory-gateway"
        app.kubernetes.io/instance: "research-swarm"
        app.kubernetes.io/component: "memory-gateway"
        app.kubernetes.io/part-of: "swarm"
        app.kubernetes.io/managed-by: "swarm-operator"
        component: "memory-gateway"
        swarm.claudeflow.io/cluster: "research-swarm"
        swarm.claudeflow.io/mesh: "research-swarm"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  component: "memory-gateway"
                  swarm.claudeflow.io/cluster: "research-swarm"
              topologyKey: "kubernetes.io/hostname"
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  component: "memory-gateway"
                  swarm.claudeflow.io/cluster: "research-swarm"
              topologyKey: "topology.kubernetes.io/zone"
            weight: 100
      automountServiceAccountToken: false
      containers:
      - env:
        - name: "POD_NAME"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "metadata.name"
        - name: "POD_NAMESPACE"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "metadata.namespace"
        - name: "POD_UID"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "metadata.uid"
        - name: "POD_IP"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "status.podIP"
        - name: "SWARM_CLUSTER"
          value: "research-swarm"
        - name: "SWARM_CLUSTER_UID"
          value: "11111111-1111-1111-1111-111111111111"
        - name: "SWARM_MESH"
          value: "lab/research-swarm"
        - name: "SWARM_MESH_SERVICE"
          value: "research-swarm-mesh.lab.svc"
        - name: "SWARM_MONITORING_PORT"
          value: "9090"
        - name: "MEMORY_REDIS"
          value: "research-swarm-memory-0.research-swarm-memory.lab.svc:6379,research-swarm-memory-1.research-swarm-memory.lab.svc:6379,research-swarm-memory-2.research-swarm-memory.lab.svc:6379"
        - name: "MEMORY_CREDENTIALS"
          value: "/etc/memory"
        - name: "MEMORY_REPLICAS"
          value: "1"
        - name: "MEMORY_KEYS"
          value: "/etc/memory-keys/made-keys/key"
        - name: "MEMORY_CACHE_POLICY"
          value: "LRU"
        - name: "MEMORY_COMPRESSION"
          value: "true"
        image: "gateway:1"
        imagePullPolicy: "IfNotPresent"
        livenessProbe:
          failureThreshold: 12
          httpGet:
            path: "/healthz"
            port: 9090
          initialDelaySeconds: 300
          periodSeconds: 10
          timeoutSeconds: 10
        name: "memory-gateway"
        ports:
        - containerPort: 7446
          name: "http"
          protocol: "TCP"
        - containerPort: 9090
          name: "metrics"
          protocol: "TCP"
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: "/readyz"
            port: 9090
          periodSeconds: 5
          timeoutSeconds: 2
        resources:
          limits:
            memory: "1Gi"
          requests:
            cpu: "50m"
            memory: "256Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: "/tmp"
          name: "tmp"
        - mountPath: "/etc/memory"
          name: "credentials"
          readOnly: true
        - mountPath: "/etc/memory-keys/made-keys"
          name: "made-keys"
          readOnly: true
      enableServiceLinks: false
      securityContext:
        fsGroup: 1000
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: "RuntimeDefault"
      terminationGracePeriodSeconds: 30
      volumes:
      - emptyDir: {}
        name: "tmp"
      - name: "credentials"
        secret:
          secretName: "research-swarm-memory"
      - name: "made-keys"
        secret:
          optional: true
          secretName: "research-swarm-memory-key"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/name: "swarm-memory-gateway"
    app.kubernetes.io/instance: "research-swarm"
    app.kubernetes.io/component: "memory-gateway"
    app.kubernetes.io/part-of: "swarm"
    app.kubernetes.io/managed-by: "swarm-operator"
    component: "memory-gateway"
    swarm.claudeflow.io/cluster: "research-swarm"
  name: "research-swarm-memory-gateway"
  namespace: "lab"
  ownerReferences:
  - apiVersion: "swarm.claudeflow.io/v1alpha1"
    kind: "SwarmCluster"
    blockOwnerDeletion: true
    controller: true
    name: "research-swarm"
    uid: "11111111-1111-1111-1111-111111111111"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      component: "memory-gateway"
      swarm.claudeflow.io/cluster: "research-swarm"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/name: "swarm-memory"
    app.kubernetes.io/instance: "research-swarm"
    app.kubernetes.io/component: "memory"
    app.kubernetes.io/part-of: "swarm"
    app.kubernetes.io/managed-by: "swarm-operator"
    component: "memory"
    swarm.claudeflow.io/cluster: "research-swarm"
  name: "research-swarm-memory"
  namespace: "lab"
  ownerReferences:
  - apiVersion: "swarm.claudeflow.io/v1alpha1"
    kind: "SwarmCluster"
    blockOwnerDeletion: true
    controller: true
    name: "research-swarm"
    uid: "11111111-1111-1111-1111-111111111111"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      component: "memory"
      swarm.claudeflow.io/cluster: "research-swarm"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/name: "swarm-neural"
    app.kubernetes.io/instance: "research-swarm"
    app.kubernetes.io/component: "neural"
    app.kubernetes.io/part-of: "swarm"
    app.kubernetes.io/managed-by: "swarm-operator"
    component: "neural"
    swarm.claudeflow.io/cluster: "research-swarm"
  name: "research-swarm-neural"
  namespace: "lab"
  ownerReferences:
  - apiVersion: "swarm.claudeflow.io/v1alpha1"
    kind: "SwarmCluster"
    blockOwnerDeletion: true
    controller: true
    name: "research-swarm"
    uid: "11111111-1111-1111-1111-111111111111"
spec:
  clusterIP: "None"
  ports:
  - name: "http"
    port: 7447
    protocol: "TCP"
    targetPort: 7447
  selector:
    component: "neural"
    swarm.claudeflow.io/cluster: "research-swarm"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/name: "swarm-neural"
    app.kubernetes.io/instance: "research-swarm"
    app.kubernetes.io/component: "neural"
    app.kubernetes.io/part-of: "swarm"
    app.kubernetes.io/managed-by: "swarm-operator"
    component: "neural"
    swarm.claudeflow.io/cluster: "research-swarm"
  name: "research-swarm-neural"
  namespace: "lab"
  ownerReferences:
  - apiVersion: "swarm.claudeflow.io/v1alpha1"
    kind: "SwarmCluster"
    blockOwnerDeletion: true
    controller: true
    name: "research-swarm"
    uid: "11111111-1111-1111-1111-111111111111"
spec:
  podManagementPolicy: "Parallel"
  replicas: 1
  selector:
    matchLabels:
      component: "neural"
      swarm.claudeflow.io/cluster: "research-swarm"
  serviceName: "research-swarm-neural"
  template:
    metadata:
      labels:
        app.kubernetes.io/name: "swarm-neural"
        app.kubernetes.io/instance: "research-swarm"
        app.kubernetes.io/component: "neural"
        app.kubernetes.io/part-of: "swarm"
        app.kubernetes.io/managed-by: "swarm-operator"
        component: "neural"
        swarm.claudeflow.io/cluster: "research-swarm"
        swarm.claudeflow.io/mesh: "research-swarm"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  component: "neural"
                  swarm.claudeflow.io/cluster: "research-swarm"
              topologyKey: "kubernetes.io/hostname"
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  component: "neural"
                  swarm.claudeflow.io/cluster: "research-swarm"
              topologyKey: "topology.kubernetes.io/zone"
            weight: 100
      automountServiceAccountToken: false
      containers:
      - env:
        - name: "POD_NAME"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "metadata.name"
        - name: "POD_NAMESPACE"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "metadata.namespace"
        - name: "POD_UID"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "metadata.uid"
        - name: "POD_IP"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "status.podIP"
        - name: "SWARM_CLUSTER"
          value: "research-swarm"
        - name: "SWARM_CLUSTER_UID"
          value: "11111111-1111-1111-1111-111111111111"
        - name: "SWARM_MESH"
          value: "lab/research-swarm"
        - name: "SWARM_MESH_SERVICE"
          value: "research-swarm-mesh.lab.svc"
        - name: "NEURAL_DATA"
          value: "/data"
        - name: "NEURAL_ACCELERATION"
          value: "wasm-simd"
        - name: "NEURAL_TRAINING"
          value: "true"
        - name: "NEURAL_SYNC_INTERVAL"
          value: "30s"
        image: "neural:1"
        imagePullPolicy: "IfNotPresent"
        livenessProbe:
          failureThreshold: 12
          httpGet:
            path: "/healthz"
            port: 9090
          initialDelaySeconds: 300
          periodSeconds: 10
          timeoutSeconds: 10
        name: "neural"
        ports:
        - containerPort: 7447
          name: "http"
          protocol: "TCP"
        - containerPort: 9090
          name: "metrics"
          protocol: "TCP"
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: "/readyz"
            port: 9090
          periodSeconds: 5
          timeoutSeconds: 2
        resources:
          limits:
            memory: "4Gi"
          requests:
            cpu: "50m"
            memory: "384Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: "/tmp"
          name: "tmp"
        - mountPath: "/data"
          name: "data"
      enableServiceLinks: false
      securityContext:
        fsGroup: 1000
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: "RuntimeDefault"
      terminationGracePeriodSeconds: 30
      volumes:
      - emptyDir: {}
        name: "tmp"
  volumeClaimTemplates:
  - apiVersion: "v1"
    kind: "PersistentVolumeClaim"
    metadata:
      labels:
        component: "neural"
        swarm.claudeflow.io/cluster: "research-swarm"
      name: "data"
      ownerReferences:
      - apiVersion: "swarm.claudeflow.io/v1alpha1"
        kind: "SwarmCluster"
        name: "research-swarm"
        uid: "11111111-1111-1111-1111-111111111111"
    spec:
      accessModes:
      - "ReadWriteOnce"
      resources:
        requests:
          storage: "5Gi"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/name: "swarm-autoscaler"
    app.kubernetes.io/instance: "research-swarm"
    app.kubernetes.io/component: "autoscaler"
    app.kubernetes.io/part-of: "swarm"
    app.kubernetes.io/managed-by: "swarm-operator"
    component: "autoscaler"
    swarm.claudeflow.io/cluster: "research-swarm"
  name: "research-swarm-autoscaler"
  namespace: "lab"
  ownerReferences:
  - apiVersion: "swarm.claudeflow.io/v1alpha1"
    kind: "SwarmCluster"
    blockOwnerDeletion: true
    controller: true
    name: "research-swarm"
    uid: "11111111-1111-1111-1111-111111111111"
spec:
  clusterIP: "None"
  ports:
  - name: "http"
    port: 7448
    protocol: "TCP"
    targetPort: 7448
  selector:
    component: "autoscaler"
    swarm.claudeflow.io/cluster: "research-swarm"
---
apiVersion: "apps/v1"
kind: "Deployment"
metadata:
  labels:
    app.kubernetes.io/name: "swarm-autoscaler"
    app.kubernetes.io/instance: "research-swarm"
    app.kubernetes.io/component: "autoscaler"
    app.kubernetes.io/part-of: "swarm"
    app.kubernetes.io/managed-by: "swarm-operator"
    component: "autoscaler"
    swarm.claudeflow.io/cluster: "research-swarm"
  name: "research-swarm-autoscaler"
  namespace: "lab"
  ownerReferences:
  - apiVersion: "swarm.claudeflow.io/v1alpha1"
    kind: "SwarmCluster"
    blockOwnerDeletion: true
    controller: true
    name: "research-swarm"
    uid: "11111111-1111-1111-1111-111111111111"
spec:
  replicas: 1
  selector:
    matchLabels:
      component: "autoscaler"
      swarm.claudeflow.io/cluster: "research-swarm"
  template:
    metadata:
      labels:
        app.kubernetes.io/name: "swarm-autoscaler"
        app.kubernetes.io/instance: "research-swarm"
        app.kubernetes.io/component: "autoscaler"
        app.kubernetes.io/part-of: "swarm"
        app.kubernetes.io/managed-by: "swarm-operator"
        component: "autoscaler"
        swarm.claudeflow.io/cluster: "research-swarm"
        swarm.claudeflow.io/mesh: "research-swarm"
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: "POD_NAME"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "metadata.name"
        - name: "POD_NAMESPACE"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "metadata.namespace"
        - name: "POD_UID"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "metadata.uid"
        - name: "POD_IP"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "status.podIP"
        - name: "SWARM_CLUSTER"
          value: "research-swarm"
        - name: "SWARM_CLUSTER_UID"
          value: "11111111-1111-1111-1111-111111111111"
        - name: "SWARM_MESH"
          value: "lab/research-swarm"
        - name: "SWARM_MESH_SERVICE"
          value: "research-swarm-mesh.lab.svc"
        image: "autoscaler:1"
        imagePullPolicy: "IfNotPresent"
        livenessProbe:
          failureThreshold: 12
          httpGet:
            path: "/healthz"
            port: 9090
          initialDelaySeconds: 300
          periodSeconds: 10
          timeoutSeconds: 10
        name: "autoscaler"
        ports:
        - containerPort: 7448
          name: "http"
          protocol: "TCP"
        - containerPort: 9090
          name: "metrics"
          protocol: "TCP"
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: "/readyz"
            port: 9090
          periodSeconds: 5
          timeoutSeconds: 2
        resources:
          limits:
            memory: "512Mi"
          requests:
            cpu: "50m"
            memory: "192Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: "/tmp"
          name: "tmp"
      enableServiceLinks: false
      securityContext:
        fsGroup: 1000
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: "RuntimeDefault"
      terminationGracePeriodSeconds: 30
      volumes:
      - emptyDir: {}
        name: "tmp"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/name: "swarm-backup"
    app.kubernetes.io/instance: "research-swarm"
    app.kubernetes.io/component: "backup"
    app.kubernetes.io/part-of: "swarm"
    app.kubernetes.io/managed-by: "swarm-operator"
    component: "backup"
    swarm.claudeflow.io/cluster: "research-swarm"
  name: "research-swarm-backup"
  namespace: "lab"
  ownerReferences:
  - apiVersion: "swarm.claudeflow.io/v1alpha1"
    kind: "SwarmCluster"
    blockOwnerDeletion: true
    controller: true
    name: "research-swarm"
    uid: "11111111-1111-1111-1111-111111111111"
spec:
  podManagementPolicy: "Parallel"
  replicas: 1
  selector:
    matchLabels:
      component: "backup"
      swarm.claudeflow.io/cluster: "research-swarm"
  serviceName: "research-swarm-mesh"
  template:
    metadata:
      labels:
        app.kubernetes.io/name: "swarm-backup"
        app.kubernetes.io/instance: "research-swarm"
        app.kubernetes.io/component: "backup"
        app.kubernetes.io/part-of: "swarm"
        app.kubernetes.io/managed-by: "swarm-operator"
        component: "backup"
        swarm.claudeflow.io/cluster: "research-swarm"
        swarm.claudeflow.io/mesh: "research-swarm"
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: "POD_NAME"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "metadata.name"
        - name: "POD_NAMESPACE"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "metadata.namespace"
        - name: "POD_UID"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "metadata.uid"
        - name: "POD_IP"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "status.podIP"
        - name: "SWARM_CLUSTER"
          value: "research-swarm"
        - name: "SWARM_CLUSTER_UID"
          value: "11111111-1111-1111-1111-111111111111"
        - name: "SWARM_MESH"
          value: "lab/research-swarm"
        - name: "SWARM_MESH_SERVICE"
          value: "research-swarm-mesh.lab.svc"
        - name: "OPERATOR_ROLE"
          value: "backup"
        - name: "BACKUP_DATA"
          value: "/backups"
        image: "operator:1"
        imagePullPolicy: "IfNotPresent"
        livenessProbe:
          failureThreshold: 12
          httpGet:
            path: "/healthz"
            port: 9090
          initialDelaySeconds: 300
          periodSeconds: 10
          timeoutSeconds: 10
        name: "backup"
        ports:
        - containerPort: 9090
          name: "metrics"
          protocol: "TCP"
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: "/readyz"
            port: 9090
          periodSeconds: 5
          timeoutSeconds: 2
        resources:
          limits:
            memory: "1Gi"
          requests:
            cpu: "20m"
            memory: "192Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: "/tmp"
          name: "tmp"
        - mountPath: "/backups"
          name: "data"
      enableServiceLinks: false
      securityContext:
        fsGroup: 1000
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: "RuntimeDefault"
      terminationGracePeriodSeconds: 30
      volumes:
      - emptyDir: {}
        name: "tmp"
  volumeClaimTemplates:
  - apiVersion: "v1"
    kind: "PersistentVolumeClaim"
    metadata:
      labels:
        component: "backup"
        swarm.claudeflow.io/cluster: "research-swarm"
      name: "data"
    spec:
      accessModes:
      - "ReadWriteOnce"
      resources:
        requests:
          storage: "10Gi"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/name: "swarm-hivemind"
    app.kubernetes.io/instance: "research-swarm"
    app.kubernetes.io/component: "hivemind"
    app.kubernetes.io/part-of: "swarm"
    app.kubernetes.io/managed-by: "swarm-operator"
    component: "hivemind"
    swarm.claudeflow.io/cluster: "research-swarm"
  name: "research-swarm-hivemind"
  namespace: "lab"
  ownerReferences:
  - apiVersion: "swarm.claudeflow.io/v1alpha1"
    kind: "SwarmCluster"
    blockOwnerDeletion: true
    controller: true
    name: "research-swarm"
    uid: "11111111-1111-1111-1111-111111111111"
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          swarm.claudeflow.io/mesh: "research-swarm"
    ports:
    - port: 15701
      protocol: "TCP"
    - port: 5701
      protocol: "TCP"
  - from:
    - podSelector:
        matchLabels:
          component: "hivemind"
          swarm.claudeflow.io/cluster: "research-swarm"
    ports:
    - port: 7445
      protocol: "TCP"
    - port: 7444
      protocol: "TCP"
    - port: 7443
      protocol: "TCP"
  - from:
    - podSelector:
        matchLabels:
          component: "agent"
          swarm.claudeflow.io/cluster: "research-swarm"
    - podSelector:
        matchLabels:
          component: "job"
          swarm.claudeflow.io/cluster: "research-swarm"
    - podSelector: {}
    ports:
    - port: 7443
      protocol: "TCP"
  - from:
    - namespaceSelector: {}
    ports:
    - port: 9090
      protocol: "TCP"
  podSelector:
    matchLabels:
      component: "hivemind"
      swarm.claudeflow.io/cluster: "research-swarm"
  policyTypes:
  - "Ingress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/name: "swarm-operator"
    app.kubernetes.io/instance: "research-swarm"
    app.kubernetes.io/component: "operator"
    app.kubernetes.io/part-of: "swarm"
    app.kubernetes.io/managed-by: "swarm-operator"
    component: "operator"
    swarm.claudeflow.io/cluster: "research-swarm"
  name: "research-swarm-operator"
  namespace: "lab"
  ownerReferences:
  - apiVersion: "swarm.claudeflow.io/v1alpha1"
    kind: "SwarmCluster"
    blockOwnerDeletion: true
    controller: true
    name: "research-swarm"
    uid: "11111111-1111-1111-1111-111111111111"
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          swarm.claudeflow.io/mesh: "research-swarm"
    ports:
    - port: 15701
      protocol: "TCP"
    - port: 5701
      protocol: "TCP"
  - from:
    - namespaceSelector: {}
    ports:
    - port: 8080
      protocol: "TCP"
  podSelector:
    matchLabels:
      component: "operator"
      swarm.claudeflow.io/cluster: "research-swarm"
  policyTypes:
  - "Ingress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/name: "swarm-agent"
    app.kubernetes.io/instance: "research-swarm"
    app.kubernetes.io/component: "agent"
    app.kubernetes.io/part-of: "swarm"
    app.kubernetes.io/managed-by: "swarm-operator"
    component: "agent"
    swarm.claudeflow.io/cluster: "research-swarm"
  name: "research-swarm-agent"
  namespace: "lab"
  ownerReferences:
  - apiVersion: "swarm.claudeflow.io/v1alpha1"
    kind: "SwarmCluster"
    blockOwnerDeletion: true
    controller: true
    name: "research-swarm"
    uid: "11111111-1111-1111-1111-111111111111"
spec:
  ingress:
  - from:
    - namespaceSelector: {}
    ports:
    - port: 9090
      protocol: "TCP"
  podSelector:
    matchLabels:
      component: "agent"
      swarm.claudeflow.io/cluster: "research-swarm"
  policyTypes:
  - "Ingress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/name: "swarm-job"
    app.kubernetes.io/instance: "research-swarm"
    app.kubernetes.io/component: "job"
    app.kubernetes.io/part-of: "swarm"
    app.kubernetes.io/managed-by: "swarm-operator"
    component: "job"
    swarm.claudeflow.io/cluster: "research-swarm"
  name: "research-swarm-job"
  namespace: "lab"
  ownerReferences:
  - apiVersion: "swarm.claudeflow.io/v1alpha1"
    kind: "SwarmCluster"
    blockOwnerDeletion: true
    controller: true
    name: "research-swarm"
    uid: "11111111-1111-1111-1111-111111111111"
spec:
  ingress:
  - from:
    - namespaceSelector: {}
    ports:
    - port: 9090
      protocol: "TCP"
  podSelector:
    matchLabels:
      component: "job"
      swarm.claudeflow.io/cluster: "research-swarm"
  policyTypes:
  - "Ingress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/name: "swarm-memory-gateway"
    app.kubernetes.io/instance: "research-swarm"
    app.kubernetes.io/component: "memory-gateway"
    app.kubernetes.io/part-of: "swarm"
    app.kubernetes.io/managed-by: "swarm-operator"
    component: "memory-gateway"
    swarm.claudeflow.io/cluster: "research-swarm"
  name: "research-swarm-memory-gateway"
  namespace: "lab"
  ownerReferences:
  - apiVersion: "swarm.claudeflow.io/v1alpha1"
    kind: "SwarmCluster"
    blockOwnerDeletion: true
    controller: true
    name: "research-swarm"
    uid: "11111111-1111-1111-1111-111111111111"
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          swarm.claudeflow.io/mesh: "research-swarm"
    ports:
    - port: 15701
      protocol: "TCP"
    - port: 5701
      protocol: "TCP"
  - from:
    - podSelector:
        matchLabels:
          component: "agent"
          swarm.claudeflow.io/cluster: "research-swarm"
    - podSelector:
        matchLabels:
          component: "job"
          swarm.claudeflow.io/cluster: "research-swarm"
    - podSelector: {}
    ports:
    - port: 7446
      protocol: "TCP"
  - from:
    - podSelector:
        matchLabels:
          component: "hivemind"
          swarm.claudeflow.io/cluster: "research-swarm"
    ports:
    - port: 7446
      protocol: "TCP"
  - from:
    - namespaceSelector: {}
    ports:
    - port: 9090
      protocol: "TCP"
  podSelector:
    matchLabels:
      component: "memory-gateway"
      swarm.claudeflow.io/cluster: "research-swarm"
  policyTypes:
  - "Ingress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/name: "swarm-memory"
    app.kubernetes.io/instance: "research-swarm"
    app.kubernetes.io/component: "memory"
    app.kubernetes.io/part-of: "swarm"
    app.kubernetes.io/managed-by: "swarm-operator"
    component: "memory"
    swarm.claudeflow.io/cluster: "research-swarm"
  name: "research-swarm-memory"
  namespace: "lab"
  ownerReferences:
  - apiVersion: "swarm.claudeflow.io/v1alpha1"
    kind: "SwarmCluster"
    blockOwnerDeletion: true
    controller: true
    name: "research-swarm"
    uid: "11111111-1111-1111-1111-111111111111"
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          component: "memory-gateway"
          swarm.claudeflow.io/cluster: "research-swarm"
    - podSelector:
        matchLabels:
          component: "memory"
          swarm.claudeflow.io/cluster: "research-swarm"
    - podSelector:
        matchLabels:
          component: "agent"
          swarm.claudeflow.io/cluster: "research-swarm"
    ports:
    - port: 6379
      protocol: "TCP"
  - from:
    - podSelector:
        matchLabels:
          swarm.claudeflow.io/mesh: "research-swarm"
    ports:
    - port: 15701
      protocol: "TCP"
    - port: 5701
      protocol: "TCP"
  - from:
    - podSelector:
        matchLabels:
          component: "memory"
          swarm.claudeflow.io/cluster: "research-swarm"
    ports:
    - port: 26379
      protocol: "TCP"
  - from:
    - namespaceSelector: {}
    ports:
    - port: 9090
      protocol: "TCP"
  podSelector:
    matchLabels:
      component: "memory"
      swarm.claudeflow.io/cluster: "research-swarm"
  policyTypes:
  - "Ingress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/name: "swarm-neural"
    app.kubernetes.io/instance: "research-swarm"
    app.kubernetes.io/component: "neural"
    app.kubernetes.io/part-of: "swarm"
    app.kubernetes.io/managed-by: "swarm-operator"
    component: "neural"
    swarm.claudeflow.io/cluster: "research-swarm"
  name: "research-swarm-neural"
  namespace: "lab"
  ownerReferences:
  - apiVersion: "swarm.claudeflow.io/v1alpha1"
    kind: "SwarmCluster"
    blockOwnerDeletion: true
    controller: true
    name: "research-swarm"
    uid: "11111111-1111-1111-1111-111111111111"
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          swarm.claudeflow.io/mesh: "research-swarm"
    ports:
    - port: 15701
      protocol: "TCP"
    - port: 5701
      protocol: "TCP"
  - from:
    - podSelector:
        matchLabels:
          component: "agent"
          swarm.claudeflow.io/cluster: "research-swarm"
    - podSelector:
        matchLabels:
          component: "job"
          swarm.claudeflow.io/cluster: "research-swarm"
    - podSelector: {}
    ports:
    - port: 7447
      protocol: "TCP"
  - from:
    - podSelector:
        matchLabels:
          component: "hivemind"
          swarm.claudeflow.io/cluster: "research-swarm"
    ports:
    - port: 7447
      protocol: "TCP"
  - from:
    - namespaceSelector: {}
    ports:
    - port: 9090
      protocol: "TCP"
  podSelector:
    matchLabels:
      component: "neural"
      swarm.claudeflow.io/cluster: "research-swarm"
  policyTypes:
  - "Ingress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/name: "swarm-autoscaler"
    app.kubernetes.io/instance: "research-swarm"
    app.kubernetes.io/component: "autoscaler"
    app.kubernetes.io/part-of: "swarm"
    app.kubernetes.io/managed-by: "swarm-operator"
    component: "autoscaler"
    swarm.claudeflow.io/cluster: "research-swarm"
  name: "research-swarm-autoscaler"
  namespace: "lab"
  ownerReferences:
  - apiVersion: "swarm.claudeflow.io/v1alpha1"
    kind: "SwarmCluster"
    blockOwnerDeletion: true
    controller: true
    name: "research-swarm"
    uid: "11111111-1111-1111-1111-111111111111"
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          swarm.claudeflow.io/mesh: "research-swarm"
    ports:
    - port: 15701
      protocol: "TCP"
    - port: 5701
      protocol: "TCP"
  - from:
    - podSelector:
        matchLabels:
          component: "agent"
          swarm.claudeflow.io/cluster: "research-swarm"
    - podSelector:
        matchLabels:
          component: "job"
          swarm.claudeflow.io/cluster: "research-swarm"
    - podSelector: {}
    ports:
    - port: 7448
      protocol: "TCP"
  - from:
    - namespaceSelector: {}
    ports:
    - port: 9090
      protocol: "TCP"
  podSelector:
    matchLabels:
      component: "autoscaler"
      swarm.claudeflow.io/cluster: "research-swarm"
  policyTypes:
  - "Ingress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/name: "swarm-backup"
    app.kubernetes.io/instance: "research-swarm"
    app.kubernetes.io/component: "backup"
    app.kubernetes.io/part-of: "swarm"
    app.kubernetes.io/managed-by: "swarm-operator"
    component: "backup"
    swarm.claudeflow.io/cluster: "research-swarm"
  name: "research-swarm-backup"
  namespace: "lab"
  ownerReferences:
  - apiVersion: "swarm.claudeflow.io/v1alpha1"
    kind: "SwarmCluster"
    blockOwnerDeletion: true
    controller: true
    name: "research-swarm"
    uid: "11111111-1111-1111-1111-111111111111"
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          swarm.claudeflow.io/mesh: "research-swarm"
    ports:
    - port: 15701
      protocol: "TCP"
    - port: 5701
      protocol: "TCP"
  - from:
    - namespaceSelector: {}
    ports:
    - port: 9090
      protocol: "TCP"
  podSelector:
    matchLabels:
      component: "backup"
      swarm.claudeflow.io/cluster: "research-swarm"
  policyTypes:
  - "Ingress"
---
apiVersion: "swarm.claudeflow.io/v1alpha1"
kind: "SwarmAgent"
metadata:
  labels:
    app.kubernetes.io/name: "swarm-agent"
    app.kubernetes.io/instance: "research-swarm"
    app.kubernetes.io/component: "agent"
    app.kubernetes.io/part-of: "swarm"
    app.kubernetes.io/managed-by: "swarm-operator"
    component: "agent"
    swarm.claudeflow.io/cluster: "research-swarm"
    swarm.claudeflow.io/type: "coder"
    swarm.claudeflow.io/counted: "true"
  name: "research-swarm-coder-0"
  namespace: "lab"
  ownerReferences:
  - apiVersion: "swarm.claudeflow.io/v1alpha1"
    kind: "SwarmCluster"
    blockOwnerDeletion: true
    controller: true
    name: "research-swarm"
    uid: "11111111-1111-1111-1111-111111111111"
spec:
  type: "coder"
  clusterRef: "research-swarm"
  resources:
    cpu: "50m"
    memory: "128Mi"
---
apiVersion: "swarm.claudeflow.io/v1alpha1"
kind: "SwarmAgent"
metadata:
  labels:
    app.kubernetes.io/name: "swarm-agent"
    app.kubernetes.io/instance: "research-swarm"
    app.kubernetes.io/component: "agent"
    app.kubernetes.io/part-of: "swarm"
    app.kubernetes.io/managed-by: "swarm-operator"
    component: "agent"
    swarm.claudeflow.io/cluster: "research-swarm"
    swarm.claudeflow.io/type: "coordinator"
    swarm.claudeflow.io/counted: "true"
  name: "research-swarm-coordinator-0"
  namespace: "lab"
  ownerReferences:
  - apiVersion: "swarm.claudeflow.io/v1alpha1"
    kind: "SwarmCluster"
    blockOwnerDeletion: true
    controller: true
    name: "research-swarm"
    uid: "11111111-1111-1111-1111-111111111111"
spec:
  type: "coordinator"
  clusterRef: "research-swarm"
  resources:
    cpu: "50m"
    memory: "128Mi"
---
apiVersion: "swarm.claudeflow.io/v1alpha1"
kind: "SwarmAgent"
metadata:
  labels:
    app.kubernetes.io/name: "swarm-agent"
    app.kubernetes.io/instance: "research-swarm"
    app.kubernetes.io/component: "agent"
    app.kubernetes.io/part-of: "swarm"
    app.kubernetes.io/managed-by: "swarm-operator"
    component: "agent"
    swarm.claudeflow.io/cluster: "research-swarm"
    swarm.claudeflow.io/type: "researcher"
    swarm.claudeflow.io/counted: "true"
  name: "research-swarm-researcher-0"
  namespace: "lab"
  ownerReferences:
  - apiVersion: "swarm.claudeflow.io/v1alpha1"
    kind: "SwarmCluster"
    blockOwnerDeletion: true
    controller: true
    name: "research-swarm"
    uid: "11111111-1111-1111-1111-111111111111"
spec:
  type: "researcher"
  clusterRef: "research-swarm"
  resources:
    cpu: "50m"
    memory: "128Mi"
---
agentsToGo: []
agentsWanted: 3
