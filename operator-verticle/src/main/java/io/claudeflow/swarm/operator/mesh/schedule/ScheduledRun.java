package io.claudeflow.swarm.operator.mesh.schedule;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskSpec;
import io.claudeflow.swarm.kit.kube.KubernetesClients;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.hivemind.PersonName;
import io.claudeflow.swarm.operator.shared.identity.Owner;
import io.claudeflow.swarm.operator.shared.reference.RestoredTasks;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The SwarmTask of one run. Its name follows from the template and the time, so the API server refuses a second one. */
final class ScheduledRun {
    private static final String DUE = "swarm.claudeflow.io/scheduled-at";
    /** Leaves room for the time in a name of 63 characters. */
    private static final int NAME = 49;
    private static final int HASH = 6;
    private static final DateTimeFormatter MINUTE = DateTimeFormatter.ofPattern("uuuuMMdd-HHmm", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private ScheduledRun() {}

    /** @param cluster has the template, whose {@code spec.clusterRef} may name the swarm from before a restore */
    static SwarmTask of(SwarmTask template, String cluster, Instant due) {
        var meta = template.getMetadata();
        var name = meta.getName().length() <= NAME
                ? meta.getName()
                : meta.getName().substring(0, NAME - HASH) + Sha256.hex(meta.getName()).substring(0, HASH);
        Map<?, ?> fields = KubernetesClients.JSON.convertValue(template.getSpec(), Map.class);
        var spec = new HashMap<Object, Object>(fields);
        spec.put("clusterRef", cluster);
        List.of("schedule", "suspend", "cancel", "rerun").forEach(spec::remove);
        var run = new SwarmTask();
        run.setMetadata(new ObjectMetaBuilder().withName(name + "-" + MINUTE.format(due))
                .withNamespace(meta.getNamespace())
                .withLabels(meta.getLabels())
                .removeFromLabels(RestoredTasks.SUSPENDED_LABEL)
                .addToAnnotations(DUE, due.toString())
                .withOwnerReferences(Owner.controlledBy(template))
                .build());
        run.getMetadata().getAnnotations().computeIfAbsent(PersonName.ANNOTATION, meta.getAnnotations()::get);
        run.setSpec(KubernetesClients.JSON.convertValue(spec, SwarmTaskSpec.class));
        return run;
    }

    /** When a run was due; empty for any other task. */
    static Optional<Instant> due(SwarmTask task) {
        try {
            return Optional.ofNullable(task.getMetadata().getAnnotations())
                    .map(annotations -> annotations.get(DUE))
                    .map(Instant::parse);
        } catch (DateTimeException editedByHand) {
            return Optional.empty();
        }
    }

    /** The name of a run's template; empty for any other task. */
    static Optional<String> template(SwarmTask task) {
        return task.getMetadata()
                .getOwnerReferences()
                .stream()
                .filter(owner -> owner.getKind().equals(task.getKind()) && due(task).isPresent())
                .map(OwnerReference::getName)
                .findFirst();
    }
}
