package io.claudeflow.swarm.operator.mesh.schedule;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.hivemind.DeliveryNames;
import io.claudeflow.swarm.operator.mesh.template.TemplateRun;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;

/** The SwarmTask of one run. Its name follows from the template and the time, so the API server refuses a second one. */
final class ScheduledRun {

    /** Leaves room for the time in a name of 63 characters. */
    private static final int NAME = 49;
    private static final int HASH = 6;
    private static final DateTimeFormatter MINUTE = DateTimeFormatter.ofPattern("uuuuMMdd-HHmm", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private ScheduledRun() {}

    static String name(SwarmTask template, Instant due) {
        var name = template.getMetadata().getName();
        return (name.length() <= NAME ? name : name.substring(0, NAME - HASH) + Sha256.hex(name).substring(0, HASH))
                + "-" + MINUTE.format(due);
    }

    static TemplateRun of(SwarmTask template, String cluster, Instant due) {
        var run = new TemplateRun(template, cluster, name(template, due)).annotate(TemplateRun.DUE, due.toString());
        return template.getSpec().pullRequest() == null ? run : run.annotate(DeliveryNames.RECURRING, "true");
    }

    /** When a run was due; empty for any other task. */
    static Optional<Instant> due(SwarmTask task) {
        try {
            return Optional.ofNullable(task.getMetadata().getAnnotations())
                    .map(annotations -> annotations.get(TemplateRun.DUE))
                    .map(Instant::parse);
        } catch (DateTimeException editedByHand) {
            return Optional.empty();
        }
    }

}
