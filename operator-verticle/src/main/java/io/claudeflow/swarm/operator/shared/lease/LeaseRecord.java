package io.claudeflow.swarm.operator.shared.lease;

import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectAccessReviewBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the Lease at the API server. A write succeeds only on the resource version that it is based on, so that of two
 * candidates one fails. Blocking; any thread. Failures are {@link io.fabric8.kubernetes.client.KubernetesClientException}.
 */
final class LeaseRecord {
    private static final String GROUP = "coordination.k8s.io";
    private static final String PLURAL = "leases";

    private final KubernetesClient client;
    private final String namespace;
    private final String name;
    private volatile List<OwnerReference> owners = List.of();

    LeaseRecord(KubernetesClient client, String namespace, String name) {
        this.client = client;
        this.namespace = namespace;
        this.name = name;
    }

    void ownedBy(OwnerReference owner) {
        owners = List.of(owner);
    }

    @Nullable
    Lease read() {
        return client.resources(Lease.class).inNamespace(namespace).withName(name).get();
    }

    /**
     * Writes the holder and a new renew time.
     *
     * @param before the existing Lease; null: none
     * @param holder empty: nobody
     */
    Lease write(@Nullable Lease before, String holder, Duration duration) {
        var now = ZonedDateTime.now(ZoneOffset.UTC).truncatedTo(ChronoUnit.MICROS);
        boolean again = before != null && holder.equals(before.getSpec().getHolderIdentity());
        var transitions = before == null || before.getSpec().getLeaseTransitions() == null
                ? 0
                : before.getSpec().getLeaseTransitions();
        var lease = new LeaseBuilder().withNewMetadata()
                .withNamespace(namespace)
                .withName(name)
                .withOwnerReferences(owners)
                .withResourceVersion(before == null ? null : before.getMetadata().getResourceVersion())
                .endMetadata()
                .withNewSpec()
                .withHolderIdentity(holder)
                .withLeaseDurationSeconds((int) duration.toSeconds())
                .withAcquireTime(again && before != null ? before.getSpec().getAcquireTime() : now)
                .withRenewTime(now)
                .withLeaseTransitions(again || before == null || holder.isEmpty() ? transitions : transitions + 1)
                .endSpec()
                .build();
        return before == null ? client.resource(lease).create() : client.resource(lease).update();
    }

    /**
     * Whether this process may use that verb on the Lease. Rules for {@code create} cannot be limited to a name, so the check for it has
     * none.
     */
    boolean allowed(String verb) {
        return client.resource(new SelfSubjectAccessReviewBuilder().withNewSpec()
                .withNewResourceAttributes()
                .withNamespace(namespace)
                .withGroup(GROUP)
                .withResource(PLURAL)
                .withVerb(verb)
                .withName(verb.equals("create") ? null : name)
                .endResourceAttributes()
                .endSpec()
                .build()).create().getStatus().getAllowed();
    }

    @Override
    public String toString() {
        return namespace + "/" + name;
    }
}
