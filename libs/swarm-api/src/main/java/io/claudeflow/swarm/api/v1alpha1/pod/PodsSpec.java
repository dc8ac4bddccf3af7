package io.claudeflow.swarm.api.v1alpha1.pod;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.claudeflow.swarm.api.v1alpha1.schema.Absent;
import io.fabric8.crd.generator.annotation.PreserveUnknownFields;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Settings for the pods that the operators create, and for their ServiceAccounts and volumes. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record PodsSpec(
        @JsonPropertyDescription("Further labels of the pods. They cannot replace the operator's.") //
        Map<String, String> labels,
        @JsonPropertyDescription("Further annotations of the pods.") //
        Map<String, String> annotations,
        @JsonPropertyDescription("Requests and limits of each pod's main container. Other containers get the limits that they lack.") //
        @Nullable Resources resources,
        @JsonPropertyDescription("Labels that a node must have.") //
        Map<String, String> nodeSelector,
        @JsonPropertyDescription("Taints of nodes that the pods tolerate.") //
        @Size(max = 32) List<Toleration> tolerations,
        @JsonPropertyDescription("Affinity as in a Pod. It is added to the operator's own rules.") //
        @PreserveUnknownFields @SchemaFrom(type = Object.class) @Nullable Affinity affinity,
        @JsonPropertyDescription("As in a Pod. A constraint without a labelSelector selects the pods of the same component.") //
        @Size(max = 8) List<TopologySpreadConstraint> topologySpreadConstraints,
        @JsonPropertyDescription("Name of a PriorityClass.") //
        @Size(max = 253) @Nullable String priorityClassName,
        @JsonPropertyDescription("Name of a RuntimeClass.") //
        @Size(max = 253) @Nullable String runtimeClassName,
        @JsonPropertyDescription("Secrets with the credentials for image registries.") //
        @Size(max = 16) List<LocalObjectReference> imagePullSecrets,
        @JsonPropertyDescription("Security context of the pods, in place of user, group and fsGroup 1000. With {} the"
                + " cluster chooses the ids, as OpenShift does. runAsNonRoot and seccompProfile keep their defaults.") //
        @Nullable PodSecurityContext securityContext,
        @JsonPropertyDescription("Further environment variables of all containers. They cannot replace the operator's.") //
        @Size(max = 256) List<EnvVar> env,
        @JsonPropertyDescription("Annotations of the pods' ServiceAccounts, for example a cloud's role.") //
        Map<String, String> serviceAccountAnnotations,
        @JsonPropertyDescription("Storage class of volumes that name none. A component keeps the class with which it was"
                + " created. Default: the cluster's.") //
        @Size(max = 253) @Nullable String storageClass) {

    public PodsSpec {
        labels = Absent.map(labels);
        annotations = Absent.map(annotations);
        nodeSelector = Absent.map(nodeSelector);
        tolerations = Absent.list(tolerations);
        topologySpreadConstraints = Absent.list(topologySpreadConstraints);
        imagePullSecrets = Absent.list(imagePullSecrets);
        env = Absent.list(env);
        serviceAccountAnnotations = Absent.map(serviceAccountAnnotations);
    }

    /** Amounts by the name of the resource, such as {@code cpu}, {@code memory} and {@code ephemeral-storage}. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Resources(
            @JsonPropertyDescription("Resource requests, for example {cpu: 100m, memory: 256Mi}.") //
            Map<String, Quantity> requests,
            @JsonPropertyDescription("Resource limits, for example {cpu: 2, memory: 1Gi}. A limit below the request is raised to it.") //
            Map<String, Quantity> limits) {

        public Resources {
            requests = Absent.map(requests);
            limits = Absent.map(limits);
        }
    }
}
