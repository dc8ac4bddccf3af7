package io.claudeflow.swarm.operator;

import static org.awaitility.Awaitility.await;

import io.claudeflow.swarm.kit.kube.EventRecorder;
import io.fabric8.kubernetes.api.model.Event;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;

@EnabledIfEnvironmentVariable(named = KubeFixture.VARIABLE, matches = ".+", disabledReason = KubeFixture.SKIPPED)
@Tag("kube")
class EventRecorderIT {
    private final KubeFixture kube = KubeFixture.get();
    private final String namespace = kube.namespace();

    @Test
    void whatHappensAgainIsCountedAlsoAfterItsEventHasExpired() {
        var about = kube.example("hivemind-cluster.yaml", namespace).getFirst();
        about.getMetadata().setNamespace(namespace);
        try (var eventRecorder = new EventRecorder(kube.admin, "test", "test-1", Thread.ofVirtual().factory())) {
            eventRecorder.warning(about, "Lost", "It is lost.");
            eventRecorder.warning(about, "Lost", "It is lost.");
            await().until(() -> counts().equals(List.of(2)));

            kube.admin.v1().events().inNamespace(namespace).delete();
            eventRecorder.warning(about, "Lost", "It is lost.");
            await().until(() -> counts().equals(List.of(1)));
            eventRecorder.warning(about, "Lost", "It is lost.");
            await().until(() -> counts().equals(List.of(2)));
        }
    }

    private List<Integer> counts() {
        return kube.admin.v1()
                .events()
                .inNamespace(namespace)
                .list()
                .getItems()
                .stream()
                .filter(event -> event.getReason().equals("Lost"))
                .map(Event::getCount)
                .toList();
    }
}
