package io.claudeflow.swarm.operator.shared.adapter.kube;

import io.claudeflow.swarm.operator.shared.pod.PodProblem;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds out why a pod does not run: from its own status, else from its PersistentVolumeClaims and Events. */
public final class PodDiagnosis {
    private static final Logger LOG = LoggerFactory.getLogger(PodDiagnosis.class);

    private PodDiagnosis() {}

    /** Queries the API server only for a pod that has not started. Objects that the caller may not read are skipped. */
    public static Optional<PodProblem> problem(Pod pod, KubernetesClient client) {
        if (!PodProblem.waits(pod)) {
            return PodProblem.of(pod, List.of(), List.of());
        }
        return pod.getSpec().getNodeName() == null
                ? PodProblem.of(pod, allowed(() -> claims(pod, client)), List.of())
                : PodProblem.of(pod, List.of(), List.of())
                        .or(() -> PodProblem.of(pod, List.of(), allowed(() -> events(pod, client))));
    }

    /** Why a StatefulSet does not create its pods; queries the API server only while some are missing. */
    public static Optional<PodProblem> problem(StatefulSet set, KubernetesClient client) {
        return PodProblem.lacksPods(set)
                ? PodProblem.of(set, allowed(() -> events(set, client)))
                : Optional.empty();
    }

    private static List<PersistentVolumeClaim> claims(Pod pod, KubernetesClient client) {
        return pod.getSpec()
                .getVolumes()
                .stream()
                .filter(volume -> volume.getPersistentVolumeClaim() != null)
                .map(volume -> client.persistentVolumeClaims()
                        .inNamespace(pod.getMetadata().getNamespace())
                        .withName(volume.getPersistentVolumeClaim().getClaimName())
                        .get())
                .filter(Objects::nonNull)
                .toList();
    }

    private static List<Event> events(HasMetadata about, KubernetesClient client) {
        return client.v1()
                .events()
                .inNamespace(about.getMetadata().getNamespace())
                .withField("involvedObject.uid", about.getMetadata().getUid())
                .list()
                .getItems();
    }

    private static <T extends HasMetadata> List<T> allowed(Supplier<List<T>> question) {
        try {
            return question.get();
        } catch (KubernetesClientException e) {
            LOG.atDebug().setCause(e).log("a pod's surroundings were not read");
            return List.of();
        }
    }
}
