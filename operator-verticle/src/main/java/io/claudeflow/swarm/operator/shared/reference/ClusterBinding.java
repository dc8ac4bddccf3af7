package io.claudeflow.swarm.operator.shared.reference;

import io.claudeflow.swarm.operator.shared.condition.Conditions;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.CustomResource;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Access to the fields that bind a resource of some kind to a SwarmCluster. Pure.
 *
 * @param <T> the kind
 * @param <S> its status
 */
public interface ClusterBinding<T extends CustomResource<?, S>, S> {
    /** Creates an empty object of the kind. */
    T empty();

    @Nullable
    String clusterRef(T resource);

    /** {@code status.clusterUid}. */
    @Nullable
    String boundUid(T resource);

    List<Condition> conditions(T resource);

    /** Whether the resource is final, with any cluster or none. */
    default boolean ended(T resource) {
        return false;
    }

    /** Status of a resource that no cluster has taken; the cluster operator writes it. */
    S waiting(T resource, List<Condition> conditions);

    /** Status of a resource whose cluster was deleted, without {@code clusterUid}; written as the mesh operator's part. */
    default S unbound(T resource, Instant now) {
        var facts = List.of(ClusterResolution.unresolved(new ClusterResolution.Gone("")));
        var generation = resource.getMetadata().getGeneration();
        return waiting(resource, Conditions.of(facts, conditions(resource), generation, now));
    }
}
