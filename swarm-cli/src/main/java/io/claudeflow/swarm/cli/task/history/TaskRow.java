package io.claudeflow.swarm.cli.task.history;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.cli.adapter.kube.KubeObject;
import io.claudeflow.swarm.cli.llm.ModelCheck;
import io.claudeflow.swarm.cli.task.client.TaskStatus;
import io.claudeflow.swarm.cli.task.client.Templates;
import io.claudeflow.swarm.cli.terminal.Phrases;
import io.claudeflow.swarm.mesh.hivemind.PersonName;
import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A task in the history.
 *
 * @param from {@code kubectl} for a SwarmTask, {@code agent}, or {@code client} for a person's task over HTTP, gRPC or the bus
 * @param phase {@code Scheduled} for a template, and {@code Refused} for a SwarmTask that the operator does not accept
 * @param ended null: it has not
 * @param schedule the name of the template whose run it is, or empty
 */
public record TaskRow(String name, String uid, String from, String phase, Instant submitted, @Nullable Instant ended,
        String duration, String message, String schedule, boolean inputRequired, String submittedBy,
        Set<String> codes) {
    private static final String CLIENT = "client";

    /** @param prefix stands before its name */
    public static TaskRow ofResource(KubeObject task, String prefix) {
        var phase = task.refusal().isPresent() ? "Refused" : task.text("status.phase");
        boolean scheduled = !task.text("status.schedule.nextRunAt").isEmpty()
                || Templates.watchesIssues(task) && phase.equals("Pending");
        return new TaskRow(prefix + task.name(), task.ledgerUid(), "kubectl",
                scheduled ? "Scheduled" : phase.isEmpty() ? "Pending" : phase,
                task.instant("metadata.creationTimestamp").orElse(Instant.EPOCH),
                task.instant("status.finishedAt").orElse(null), task.text("status.duration"),
                task.refusal().orElse(task.text("status.message")),
                task.json().at("/metadata/ownerReferences/0/name").asText(),
                task.holds("InputRequired"),
                PersonName.printable(task.json().at("/metadata/annotations").path(PersonName.ANNOTATION).asText()),
                TaskStatus.codes(task.json().path("status")));
    }

    public static TaskRow ofLedger(JsonNode task, String prefix) {
        return new TaskRow(prefix + task.path("name").asText(), task.path("uid").asText(),
                task.path("submitter").asText().startsWith("agent") ? "agent" : CLIENT, task.path("phase").asText(),
                Instant.parse(task.path("submittedAt").asText()),
                task.has("finishedAt") ? Instant.parse(task.path("finishedAt").asText()) : null,
                task.path("duration").asText(), task.path("message").asText(), "",
                task.path("inputRequired").asBoolean(), task.path("submittedBy").asText(), TaskStatus.codes(task));
    }

    /** From the event of its end, which has no duration. Only the UID of a SwarmTask has nothing after its UUID. */
    static TaskRow ofEvent(JsonNode event, String prefix) {
        var time = Instant.parse(event.path("time").asText());
        var uid = event.at("/data/uid").asText();
        return new TaskRow(prefix + event.path("subject").asText(), uid, uid.contains(".") ? CLIENT : "kubectl",
                Phrases.capitalized(event.path("type").asText().substring("swarm.task.".length())), time, time, "",
                event.at("/data/message").asText(), "", false, event.at("/data/submittedBy").asText(),
                TaskStatus.codes(event.path("data")));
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
