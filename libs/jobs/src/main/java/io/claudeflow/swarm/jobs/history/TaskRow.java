package io.claudeflow.swarm.jobs.history;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.caller.Line;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.ReleasedStatus;
import io.claudeflow.swarm.client.task.TablePart;
import io.claudeflow.swarm.client.task.TaskStatus;
import io.claudeflow.swarm.client.task.Templates;
import io.claudeflow.swarm.jobs.models.ModelCheck;
import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.mesh.hivemind.PersonName;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A task in the history.
 *
 * @param from {@code kubectl} for a SwarmTask, {@code agent}, or {@code client} for a person's task over HTTP, gRPC or the bus
 * @param phase {@code Scheduled} for a template, and {@code Refused} for a SwarmTask that the operator does not accept
 * @param ended null: it has not
 * @param schedule the name of the template whose run it is, or empty
 * @param namespace empty unless it is a SwarmTask
 * @param job null unless it is one of the two jobs
 */
public record TaskRow(String name, String uid, String from, String phase, Instant submitted, @Nullable Instant ended,
        String duration, String message, String schedule, boolean inputRequired, String submittedBy,
        Set<String> codes, String namespace, @Nullable JobSummary job) {
    private static final String CLIENT = "client";

    /** @param prefix stands before its name */
    public static TaskRow ofResource(KubeObject task, String prefix) {
        return new TaskRow(prefix + task.name(), task.ledgerUid(), "kubectl", phaseOf(task),
                task.instant("metadata.creationTimestamp").orElse(Instant.EPOCH),
                task.instant("status.finishedAt").orElse(null), task.text("status.duration"),
                task.refusal().orElseGet(() -> message(task)),
                task.json().at("/metadata/ownerReferences/0/name").asText(),
                task.holds("InputRequired"),
                PersonName.printable(task.json().at("/metadata/annotations").path(PersonName.ANNOTATION).asText()),
                TaskStatus.codes(task.json().path("status")), task.namespace(),
                JobSummary.of(List.of(task), false).orElse(null));
    }

    /** One row for the parts of a table, with the name and the UID of the first. */
    public static TaskRow ofTable(Collection<KubeObject> tasks, String prefix) {
        var parts = tasks.stream()
                .sorted(Comparator.comparingInt(task -> TablePart.of(task).orElseThrow().number()))
                .toList();
        var first = ofResource(parts.getFirst(), prefix);
        var job = JobSummary.of(parts, true).orElseThrow();
        var ends = parts.stream().flatMap(part -> part.instant("status.finishedAt").stream()).toList();
        var ended = ends.size() < parts.size() || List.of("Running", "Suspended").contains(job.outcome().phase())
                ? null
                : Collections.max(ends);
        return new TaskRow(first.name, first.uid, first.from, job.outcome().phase(), first.submitted, ended,
                ended == null || ended.isBefore(first.submitted)
                        ? ""
                        : Durations.format(Duration.between(first.submitted, ended).truncatedTo(ChronoUnit.SECONDS)),
                job.outcome().detail(), "", false, first.submittedBy, first.codes, first.namespace, job);
    }

    static String phaseOf(KubeObject task) {
        var phase = task.refusal().isPresent() ? "Refused" : task.text("status.phase");
        boolean scheduled = !task.text("status.schedule.nextRunAt").isEmpty()
                || Templates.watchesIssues(task) && phase.equals("Pending");
        return scheduled ? "Scheduled" : phase.isEmpty() ? "Pending" : phase;
    }

    /** The message of a completed task only counts its warnings, or points to them. */
    private static String message(KubeObject task) {
        var message = ReleasedStatus.withoutPointerToWarnings(task.text("status.message"));
        var warnings = task.texts("status.warnings");
        return warnings.isEmpty() || !task.text("status.phase").equals("Completed")
                ? message
                : (message.startsWith("completed") ? "" : message + "; ") + "warning: "
                        + Line.printable(warnings.getFirst());
    }

    /** The id of the table that this job is a part of; empty for any other task. */
    public String table() {
        return job == null ? "" : job.table();
    }

    public static TaskRow ofLedger(JsonNode task, String prefix) {
        return new TaskRow(prefix + task.path("name").asText(), task.path("uid").asText(),
                task.path("submitter").asText().startsWith("agent") ? "agent" : CLIENT, task.path("phase").asText(),
                Instant.parse(task.path("submittedAt").asText()),
                task.has("finishedAt") ? Instant.parse(task.path("finishedAt").asText()) : null,
                task.path("duration").asText(), task.path("message").asText(), "",
                task.path("inputRequired").asBoolean(), task.path("submittedBy").asText(), TaskStatus.codes(task), "",
                null);
    }

    /** From the event of its end, which has no duration. Only the UID of a SwarmTask has nothing after its UUID. */
    static TaskRow ofEvent(JsonNode event, String prefix) {
        var time = Instant.parse(event.path("time").asText());
        var uid = event.at("/data/uid").asText();
        return new TaskRow(prefix + event.path("subject").asText(), uid, uid.contains(".") ? CLIENT : "kubectl",
                Phrases.capitalized(event.path("type").asText().substring("swarm.task.".length())), time, time, "",
                event.at("/data/message").asText(), "", false, event.at("/data/submittedBy").asText(),
                TaskStatus.codes(event.path("data")), "", null);
    }

    boolean isPassedModelCheck() {
        return from.equals(CLIENT) && phase.equals("Cancelled")
                && name.substring(name.indexOf('/') + 1).equals(ModelCheck.TASK_NAME);
    }

    /** When it ended, or else when it was submitted. */
    public Instant time() {
        return ended == null ? submitted : ended;
    }

    /**
     * Null matches all.
     *
     * @param since it had not ended by then
     */
    public boolean matches(@Nullable String wanted, @Nullable Instant since) {
        return (wanted == null || wanted.equalsIgnoreCase(phase))
                && (since == null || ended == null || !ended.isBefore(since));
    }
}
