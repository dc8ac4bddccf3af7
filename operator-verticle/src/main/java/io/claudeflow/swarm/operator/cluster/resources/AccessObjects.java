package io.claudeflow.swarm.operator.cluster.resources;

import io.claudeflow.swarm.api.v1alpha1.SwarmApi;
import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.operator.shared.spec.PodSettings;
import io.claudeflow.swarm.spec.ClusterNames;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.api.model.rbac.PolicyRuleBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * ServiceAccounts, Role and RoleBindings of a swarm. Only the mesh operator has permissions of its own, in its namespace only, and those on
 * SwarmCluster status name its own SwarmCluster. Its default token can read the API server's key set, which every ServiceAccount may do
 * anyway.
 */
public final class AccessObjects {
    /** Kind of a role that exists before any swarm. */
    public static final String CLUSTER_ROLE = "ClusterRole";

    private static final String RBAC = "rbac.authorization.k8s.io";

    private final SwarmCluster cluster;
    private final ClusterNames names;
    private final @Nullable String leaseRole;

    /** @param leaseRole the ClusterRole that lets a mesh operator hold its Lease; null: its own Role does */
    public AccessObjects(SwarmCluster cluster, ClusterNames names, @Nullable String leaseRole) {
        this.cluster = cluster;
        this.names = names;
        this.leaseRole = leaseRole;
    }

    List<HasMetadata> desired() {
        var desired = new ArrayList<>(List.of(account(names.operatorAccount(), Labels.OPERATOR),
                account(names.hivemind(), Labels.HIVEMIND),
                account(names.agentAccount(), Labels.AGENT), account(names.jobAccount(), Labels.JOB),
                account(names.userAccount(), Labels.SWARM), role(),
                binding(names.operatorAccount(), "Role", names.operatorAccount())));
        Stream.of(Labels.MEMORY, Labels.MEMORY_GATEWAY, Labels.NEURAL, Labels.MODEL_GATEWAY, Labels.LLM,
                Labels.AUTOSCALER, Labels.BACKUP)
                .filter(component -> PodSettings.of(cluster, component).needsAccount())
                .forEach(component -> desired.add(account(names.account(component), component)));
        if (leaseRole != null) {
            desired.add(binding(names.operatorLease(), CLUSTER_ROLE, leaseRole));
        }
        return desired;
    }

    private HasMetadata account(String name, String component) {
        var meta = ClusterObjects.meta(cluster, name, component);
        if (!component.equals(Labels.SWARM)) {
            meta.setAnnotations(PodSettings.of(cluster, component).serviceAccountAnnotations());
        }
        return new ServiceAccountBuilder().withMetadata(meta).build();
    }

    private HasMetadata role() {
        return new RoleBuilder()
                .withMetadata(ClusterObjects.meta(cluster, names.operatorAccount(), Labels.OPERATOR))
                .withRules(rules())
                .build();
    }

    private List<PolicyRule> rules() {
        var rules = new ArrayList<>(List.of(rule(SwarmApi.GROUP, "swarmclusters", "list", "watch"),
                named(SwarmApi.GROUP, "swarmclusters/status", names.cluster(), "patch"),
                rule(SwarmApi.GROUP, "swarmagents", "list", "watch"),
                rule(SwarmApi.GROUP, "swarmtasks", "get", "list", "watch", "create", "patch", "delete"),
                rule(SwarmApi.GROUP, "swarmmemories", "list", "watch"),
                rule(SwarmApi.GROUP, "swarmagents/status", "patch"),
                rule(SwarmApi.GROUP, "swarmtasks/status", "patch"),
                rule(SwarmApi.GROUP, "swarmmemories/status", "patch"),
                rule(SwarmApi.GROUP, "swarmagents/finalizers", "update"),
                rule(SwarmApi.GROUP, "swarmtasks/finalizers", "update"),
                rule("", "pods", "get", "list", "watch", "create", "delete"),
                rule("", "pods/log", "get"),
                rule("batch", "jobs", "get", "list", "watch", "create", "delete"),
                rule("", "persistentvolumeclaims", "get", "create"),
                rule("", "secrets", "get"),
                rule("", "configmaps", "get"),
                rule("", "events", "get", "create", "patch"),
                named(SwarmApi.GROUP, "swarmclusters/scale", names.cluster(), "update"),
                rule("metrics.k8s.io", "pods", "list"),
                named("autoscaling", "horizontalpodautoscalers/status", names.autoscaler(), "patch"),
                named("autoscaling", "horizontalpodautoscalers", names.autoscaler(), "create", "patch", "delete")));
        if (leaseRole == null) {
            rules.add(rule("coordination.k8s.io", "leases", "create"));
            rules.add(named("coordination.k8s.io", "leases", names.operatorAccount(), "get", "update"));
        }
        return rules;
    }

    private HasMetadata binding(String name, String kind, String role) {
        return new RoleBindingBuilder()
                .withMetadata(ClusterObjects.meta(cluster, name, Labels.OPERATOR))
                .withNewRoleRef()
                .withApiGroup(RBAC)
                .withKind(kind)
                .withName(role)
                .endRoleRef()
                .addNewSubject()
                .withKind("ServiceAccount")
                .withName(names.operatorAccount())
                .withNamespace(names.namespace())
                .endSubject()
                .build();
    }

    private static PolicyRule rule(String group, String resource, String... verbs) {
        return new PolicyRuleBuilder().withApiGroups(group).withResources(resource).withVerbs(verbs).build();
    }

    private static PolicyRule named(String group, String resource, String name, String... verbs) {
        return new PolicyRuleBuilder(rule(group, resource, verbs)).withResourceNames(name).build();
    }
}
