# A small Prometheus and Grafana for the swarms, in the namespace monitoring. The deploy script and the chart install this file, and
# `swarm up --monitoring` uses its prometheus.yml. Neither keeps data when its pod is replaced.

# The operator fills these two.
apiVersion: v1
kind: ConfigMap
metadata:
  name: swarm-rules
  namespace: monitoring
  labels: {app.kubernetes.io/name: prometheus, app.kubernetes.io/part-of: swarm-monitoring}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: swarm-dashboards
  namespace: monitoring
  labels: {app.kubernetes.io/name: grafana, app.kubernetes.io/part-of: swarm-monitoring}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: swarm-monitoring-files
  namespace: monitoring
  labels: {app.kubernetes.io/name: prometheus, app.kubernetes.io/part-of: swarm-monitoring}
rules:
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [swarm-rules, swarm-dashboards]
  verbs: [get, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: swarm-monitoring-files
  namespace: monitoring
  labels: {app.kubernetes.io/name: prometheus, app.kubernetes.io/part-of: swarm-monitoring}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: swarm-monitoring-files}
subjects:
- {kind: ServiceAccount, name: swarm-operator, namespace: "swarm-system"}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: swarm-prometheus
  namespace: monitoring
  labels: {app.kubernetes.io/name: prometheus, app.kubernetes.io/part-of: swarm-monitoring}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: swarm-prometheus
  labels: {app.kubernetes.io/name: prometheus, app.kubernetes.io/part-of: swarm-monitoring}
rules:
- apiGroups: [""]
  resources: [pods]
  verbs: [list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: swarm-prometheus
  labels: {app.kubernetes.io/name: prometheus, app.kubernetes.io/part-of: swarm-monitoring}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: swarm-prometheus}
subjects:
- {kind: ServiceAccount, name: swarm-prometheus, namespace: monitoring}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: swarm-prometheus
  namespace: monitoring
  labels: {app.kubernetes.io/name: prometheus, app.kubernetes.io/part-of: swarm-monitoring}
data:
  prometheus.yml: |
    global:
      scrape_interval: 15s
      evaluation_interval: 15s
    rule_files:
    - rules/*.yaml
    scrape_configs:
    - job_name: swarm
      kubernetes_sd_configs:
      - role: pod
        selectors:
        - {role: pod, label: app.kubernetes.io/part-of=swarm}
      relabel_configs:
      - {source_labels: [__meta_kubernetes_pod_container_port_name], action: keep, regex: metrics}
      - {source_labels: [__meta_kubernetes_pod_phase], action: drop, regex: Succeeded|Failed}
      - {source_labels: [__meta_kubernetes_namespace], target_label: namespace}
      - {source_labels: [__meta_kubernetes_pod_name], target_label: pod}
      - {source_labels: [__meta_kubernetes_pod_label_component], target_label: component}
      - {source_labels: [__meta_kubernetes_pod_label_swarm_claudeflow_io_cluster], target_label: swarm}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: swarm-prometheus
  namespace: monitoring
  labels: {app.kubernetes.io/name: prometheus, app.kubernetes.io/part-of: swarm-monitoring}
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: prometheus, app.kubernetes.io/part-of: swarm-monitoring}
  template:
    metadata:
      labels: {app.kubernetes.io/name: prometheus, app.kubernetes.io/part-of: swarm-monitoring}
    spec:
      serviceAccountName: swarm-prometheus
      enableServiceLinks: false
      securityContext: {runAsNonRoot: true, runAsUser: 65534, runAsGroup: 65534, fsGroup: 65534, seccompProfile: {type: RuntimeDefault}}
      containers:
      - name: prometheus
        image: quay.io/prometheus/prometheus:v3.5.0
        args:
        - --config.file=/etc/swarm/prometheus.yml
        # It reads the rules again within 30 s after the kubelet has updated their files.
        - --enable-feature=auto-reload-config
        - --storage.tsdb.path=/prometheus
        - --storage.tsdb.retention.time=7d
        - --storage.tsdb.retention.size=2GB
        ports:
        - {name: http, containerPort: 9090}
        readinessProbe:
          httpGet: {path: /-/ready, port: http}
        resources:
          requests: {cpu: 50m, memory: 256Mi}
          limits: {memory: 1Gi}
        securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}, readOnlyRootFilesystem: true}
        volumeMounts:
        - {name: config, mountPath: /etc/swarm/prometheus.yml, subPath: prometheus.yml}
        - {name: rules, mountPath: /etc/swarm/rules}
        - {name: data, mountPath: /prometheus}
      volumes:
      - {name: config, configMap: {name: swarm-prometheus}}
      - {name: rules, configMap: {name: swarm-rules}}
      - {name: data, emptyDir: {sizeLimit: 4Gi}}
---
apiVersion: v1
kind: Service
metadata:
  name: swarm-prometheus
  namespace: monitoring
  labels: {app.kubernetes.io/name: prometheus, app.kubernetes.io/part-of: swarm-monitoring}
spec:
  selector: {app.kubernetes.io/name: prometheus, app.kubernetes.io/part-of: swarm-monitoring}
  ports:
  - {name: http, port: 9090, targetPort: http}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: swarm-grafana
  namespace: monitoring
  labels: {app.kubernetes.io/name: grafana, app.kubernetes.io/part-of: swarm-monitoring}
data:
  datasources.yaml: |
    apiVersion: 1
    datasources:
    - {name: Prometheus, type: prometheus, access: proxy, url: "http://swarm-prometheus:9090", isDefault: true, jsonData: {timeInterval: 15s}}
  dashboards.yaml: |
    apiVersion: 1
    providers:
    - {name: swarm, type: file, updateIntervalSeconds: 30, options: {path: /etc/swarm/dashboards}}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: swarm-grafana
  namespace: monitoring
  labels: {app.kubernetes.io/name: grafana, app.kubernetes.io/part-of: swarm-monitoring}
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: grafana, app.kubernetes.io/part-of: swarm-monitoring}
  template:
    metadata:
      labels: {app.kubernetes.io/name: grafana, app.kubernetes.io/part-of: swarm-monitoring}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext: {runAsNonRoot: true, runAsUser: 472, runAsGroup: 472, fsGroup: 472, seccompProfile: {type: RuntimeDefault}}
      containers:
      - name: grafana
        image: docker.io/grafana/grafana:12.1.0
        # There is no account: whoever may forward the port may look.
        env:
        - {name: GF_AUTH_ANONYMOUS_ENABLED, value: "true"}
        - {name: GF_AUTH_ANONYMOUS_ORG_ROLE, value: Viewer}
        - {name: GF_AUTH_DISABLE_LOGIN_FORM, value: "true"}
        - {name: GF_SECURITY_DISABLE_INITIAL_ADMIN_CREATION, value: "true"}
        - {name: GF_ANALYTICS_REPORTING_ENABLED, value: "false"}
        - {name: GF_ANALYTICS_CHECK_FOR_UPDATES, value: "false"}
        - {name: GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH, value: /etc/swarm/dashboards/swarm-tasks.json}
        ports:
        - {name: http, containerPort: 3000}
        readinessProbe:
          httpGet: {path: /api/health, port: http}
        resources:
          requests: {cpu: 50m, memory: 128Mi}
          limits: {memory: 512Mi}
        securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}, readOnlyRootFilesystem: true}
        volumeMounts:
        - {name: config, mountPath: /etc/grafana/provisioning/datasources/swarm.yaml, subPath: datasources.yaml}
        - {name: config, mountPath: /etc/grafana/provisioning/dashboards/swarm.yaml, subPath: dashboards.yaml}
        - {name: dashboards, mountPath: /etc/swarm/dashboards}
        - {name: data, mountPath: /var/lib/grafana}
        - {name: tmp, mountPath: /tmp}
      volumes:
      - {name: config, configMap: {name: swarm-grafana}}
      - {name: dashboards, configMap: {name: swarm-dashboards}}
      - {name: data, emptyDir: {}}
      - {name: tmp, emptyDir: {}}
---
apiVersion: v1
kind: Service
metadata:
  name: grafana
  namespace: monitoring
  labels: {app.kubernetes.io/name: grafana, app.kubernetes.io/part-of: swarm-monitoring}
spec:
  selector: {app.kubernetes.io/name: grafana, app.kubernetes.io/part-of: swarm-monitoring}
  ports:
  - {name: http, port: 3000, targetPort: http}
---
# Neither asks for a password, so only Grafana may connect. A port forwarding is not affected.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: swarm-monitoring
  namespace: monitoring
  labels: {app.kubernetes.io/name: prometheus, app.kubernetes.io/part-of: swarm-monitoring}
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/part-of: swarm-monitoring}
  policyTypes: [Ingress]
  ingress:
  - from:
    - podSelector:
        matchLabels: {app.kubernetes.io/name: grafana, app.kubernetes.io/part-of: swarm-monitoring}
