apiVersion: v1
kind: Service
metadata:
  name: swarm-operator
  namespace: {{ .Release.Namespace }}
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
  namespace: {{ .Release.Namespace }}
  labels: {app.kubernetes.io/name: swarm-operator, app.kubernetes.io/part-of: swarm, component: operator}
spec:
  replicas: {{ .Values.replicas }}
  selector:
    matchLabels: {app.kubernetes.io/name: swarm-operator}
  template:
    metadata:
      {{- $own := dict "app.kubernetes.io/name" "swarm-operator" "app.kubernetes.io/part-of" "swarm" "component" "operator" }}
      labels: {{- toYaml (merge $own (.Values.podLabels | default dict)) | nindent 8 }}
      {{- with .Values.podAnnotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      serviceAccountName: swarm-operator
      enableServiceLinks: false
      terminationGracePeriodSeconds: 30
      {{- $security := dict "runAsNonRoot" true "seccompProfile" (dict "type" "RuntimeDefault") }}
      {{- $ids := dict "runAsUser" 1000 "runAsGroup" 1000 "fsGroup" 1000 }}
      {{- range $name, $value := ternary .Values.securityContext $ids (kindIs "map" .Values.securityContext) }}
      {{- $_ := set $security $name $value }}
      {{- end }}
      securityContext: {{- toYaml $security | nindent 8 }}
      {{- range $field := list "nodeSelector" "tolerations" "affinity" "topologySpreadConstraints" "priorityClassName" "runtimeClassName" "imagePullSecrets" }}
      {{- with index $.Values $field }}
      {{ $field }}: {{ toJson . }}
      {{- end }}
      {{- end }}
      {{- if and (gt (int .Values.replicas) 1) (not .Values.affinity) }}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm:
              topologyKey: kubernetes.io/hostname
              labelSelector: {matchLabels: {app.kubernetes.io/name: swarm-operator}}
      {{- end }}
      containers:
      - name: operator
        {{- $image := .Values.image | default (printf "%s/swarm-operator:%s" (.Values.registry | default "claudeflow" | trimSuffix "/") .Chart.AppVersion) }}
        image: {{ $image }}
        imagePullPolicy: {{ ternary "Never" .Values.pullPolicy (and (hasPrefix "claudeflow/" $image) (eq .Values.pullPolicy "IfNotPresent")) }}
        env:
        - {name: OPERATOR_ROLE, value: cluster}
        {{- if not .Values.oneNamespace }}
        - {name: OPERATOR_MESH_LEASE_ROLE, value: swarm-mesh-operator-lease}
        {{- end }}
        - {name: SWARM_MONITORING_PORT, value: "8080"}
        - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: POD_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
        - {name: POD_UID, valueFrom: {fieldRef: {fieldPath: metadata.uid}}}
        - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
        {{- if .Values.oneNamespace }}
        - {name: OPERATOR_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
        {{- end }}
        {{- if and (gt (int .Values.replicas) 1) (not (hasKey .Values.env "OPERATOR_LEASE_DURATION")) }}
        - {name: OPERATOR_LEASE_DURATION, value: 15s}
        {{- end }}
        {{- if gt (int .Values.meshReplicas) 1 }}
        - {name: OPERATOR_MESH_REPLICAS, value: {{ .Values.meshReplicas | quote }}}
        {{- end }}
        {{- if ne .Values.pullPolicy "IfNotPresent" }}
        - {name: OPERATOR_IMAGE_PULL_POLICY, value: {{ .Values.pullPolicy }}}
        {{- end }}
        {{- with (.Values.monitoring).labels }}
        {{- $pairs := list }}
        {{- range $name, $value := . }}{{ $pairs = append $pairs (printf "%s=%s" $name $value) }}{{ end }}
        - {name: OPERATOR_MONITORING_LABELS, value: {{ join "," $pairs | quote }}}
        {{- end }}
        {{- with .Values.registry }}
        - {name: OPERATOR_REGISTRY, value: {{ . | quote }}}
        {{- end }}
        {{- range $name, $image := .Values.images }}
        - name: OPERATOR_{{ if ne $name "operator" }}{{ $name | snakecase | upper }}_{{ end }}IMAGE
          value: {{ $image | quote }}
        {{- end }}
        {{- range $name, $value := .Values.env }}
        - {name: {{ $name }}, value: {{ $value | quote }}}
        {{- end }}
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
        resources: {{- toYaml .Values.resources | nindent 10 }}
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
  namespace: {{ .Release.Namespace }}
  labels: {app.kubernetes.io/name: swarm-operator, app.kubernetes.io/part-of: swarm, component: operator}
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: swarm-operator}
  policyTypes: [Ingress]
  ingress:
  - ports: [{port: 8080, protocol: TCP}]
  # In Linkerd and in Istio's ambient mode, a request for them arrives at these ports.
  - ports: [{port: 4143, protocol: TCP}, {port: 15008, protocol: TCP}]
