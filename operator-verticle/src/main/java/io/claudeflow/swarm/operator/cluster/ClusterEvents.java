package io.claudeflow.swarm.operator.cluster;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.cluster.SwarmClusterStatus;
import io.claudeflow.swarm.kit.kube.EventRecorder;
import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import io.claudeflow.swarm.operator.shared.condition.Conditions;
import io.fabric8.kubernetes.api.model.Condition;

/** Records the Events that follow from a change of a SwarmCluster's status. */
record ClusterEvents(EventRecorder eventRecorder) {
    void record(SwarmCluster cluster, SwarmClusterStatus before, SwarmClusterStatus now) {
        var ready = Conditions.find(now.conditions(), ConditionCatalog.READY).orElseThrow();
        var was = Conditions.find(before.conditions(), ConditionCatalog.READY).orElse(null);
        boolean readyBefore = was != null && was.getStatus().equals("True");
        boolean readyNow = ready.getStatus().equals("True");
        if (readyNow && !readyBefore) {
            eventRecorder.normal(cluster, "Ready", ready.getMessage());
        } else if (readyBefore && !readyNow) {
            eventRecorder.warning(cluster, ready.getReason(), ready.getMessage());
        } else if (Conditions.holds(now.conditions(), ConditionCatalog.DEGRADED)
                && !Conditions.holds(before.conditions(), ConditionCatalog.DEGRADED)) {
            var degraded = Conditions.find(now.conditions(), ConditionCatalog.DEGRADED).orElseThrow();
            eventRecorder.warning(cluster, degraded.getReason(), degraded.getMessage());
        }
        announceMembers(cluster, before, now);
        Conditions.find(now.conditions(), ConditionCatalog.KUBERNETES_ACCESS)
                .filter(access -> !Conditions.holds(before.conditions(), access.getType()))
                .ifPresent(access -> eventRecorder.warning(cluster, access.getReason(), access.getMessage()));
        var lacking = now.conditions()
                .stream()
                .filter(condition -> condition.getReason()
                        .equals(
                                ConditionCatalog.NOT_AVAILABLE)
                        && Conditions.find(before.conditions(), condition.getType()).isEmpty())
                .map(Condition::getType)
                .toList();
        if (!lacking.isEmpty()) {
            eventRecorder.warning(cluster, ConditionCatalog.NOT_AVAILABLE,
                    "This release does not have all that the spec asks for;"
                            + " see the conditions " + String.join(", ", lacking) + ".");
        }
    }

    private void announceMembers(SwarmCluster cluster, SwarmClusterStatus before, SwarmClusterStatus now) {
        var was = Conditions.find(before.conditions(), ConditionCatalog.MEMBERSHIP_READY).orElse(null);
        var is = Conditions.find(now.conditions(), ConditionCatalog.MEMBERSHIP_READY).orElse(null);
        if (was != null && is != null && !is.getStatus().equals("Unknown")
                && !was.getMessage().equals(is.getMessage())) {
            eventRecorder.normal(cluster, "MembersChanged", is.getMessage());
        }
    }
}
