package io.claudeflow.swarm.jobs.submit;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.api.v1alpha1.task.JobLabel;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.Interrupted;
import io.claudeflow.swarm.client.task.Jobs;
import io.claudeflow.swarm.client.task.LedgerTask;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.TaskDraft;
import io.claudeflow.swarm.client.task.Tasks;
import io.claudeflow.swarm.client.task.Templates;
import io.claudeflow.swarm.jobs.input.EarlierUploads;
import io.claudeflow.swarm.jobs.input.Uploader;
import io.claudeflow.swarm.jobs.patch.EarlierVerdicts;
import io.claudeflow.swarm.jobs.patch.TaskChanges;
import io.claudeflow.swarm.jobs.repository.PullRequests;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.artifact.StoredArchive;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.taskjson.conversation.ConversationPart;
import io.claudeflow.swarm.taskjson.conversation.Entry;
import io.claudeflow.swarm.workspace.files.Changes;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Creates a task that continues the conversation and the changes of a completed task. The new task does not depend on the earlier task. */
public record FollowUp(Uploader uploader) {

    /** Creates the task TASK-2, the one after that TASK-3, and so on. Throws Invalid if the task cannot be continued. */
    public KubeObject submit(Tasks tasks, NamedTask task, LedgerTask ledger, String message)
            throws IOException, InterruptedException {
        var spec = spec(task, ledger);
        var earlier = Objects.requireNonNull(task.resource());
        var stem = earlier.text("spec.continues").isEmpty()
                ? task.name()
                : task.name().replaceFirst("-[0-9]+$", "");
        var free = freeName(stem, tasks::find, message, spec.path("continues").asText());
        var job = Jobs.kind(earlier);
        job.ifPresent(_ -> spec.put("ttlSecondsAfterFinished", JobLabel.LIFETIME.toSeconds()));
        return job.map(kind -> tasks.labelling(JobLabel.NAME, kind))
                .orElse(tasks)
                .annotating(EarlierVerdicts.forFollowUp(earlier))
                .submit(
                        new TaskDraft(free, "", message, task.swarm().name(), null, List.of(), Map.of(), null, null, -1,
                                null),
                        spec);
    }

    /** Throws Invalid if the same follow-up was interrupted, because a second one would pay for its calls again. */
    static String freeName(String stem, Function<String, Optional<KubeObject>> find, String message, String continues) {
        for (int number = 2;; number++) {
            var name = stem + "-" + number;
            var other = find.apply(name).orElse(null);
            if (other == null) {
                return name;
            }
            boolean same = other.text("spec.task").equals(message) && other.text("spec.continues").equals(continues);
            Usage.require(!same || !Interrupted.is(other),
                    "the same follow-up was interrupted; to go on with it: swarm task wait " + name);
        }
    }

    private ObjectNode spec(NamedTask task, LedgerTask ledger) throws IOException, InterruptedException {
        var resource = task.resource();
        if (resource == null || !resource.text("spec.executor").equals("llm")
                || !resource.texts("spec.subtasks").isEmpty()) {
            throw new SwarmException(ErrorCode.INVALID,
                    "only a SwarmTask with one prompt and no subtasks can be continued");
        }
        Templates.refuse(resource);
        Usage.require(!PullRequests.isUndelivered(resource),
                task.name() + " has not delivered its patch; see: swarm task wait " + task.name());
        Usage.require(resource.text("status.phase").equals("Completed"),
                task.name() + " has not completed; a conversation that has failed goes on with: swarm task retry");
        var spec = Tasks.reusableSpec(resource).remove(List.of("task"));
        boolean onBranch = PullRequests.continueOnBranch(spec, resource);
        if (!onBranch) {
            PullRequests.continueIn(spec, resource);
            for (int index = 0; index < spec.path("inputs").size(); index++) {
                pin((ObjectNode) spec.path("inputs").path(index), StoredArchive.PINS + "/" + task.uid() + "/" + index);
            }
        }
        EarlierUploads.of(resource, spec.deepCopy().without("continues")).claimForFollowUp(uploader.memory());
        try (var changes = new TaskChanges(uploader.memory())) {
            // The branch of a pull request has the task's changes already, and perhaps later commits of people.
            var files = (onBranch ? changes.readArtifacts(task) : changes.readWithArtifacts(task)).archive();
            var conversations = ledger.readAll().conversations();
            var winner = changes.winner(task);
            // The merged parts have no conversation, and each part was told to keep to its own files, so the follow-up begins a new one.
            if (!isMerge(winner, conversations)) {
                var conversation = new ConversationPart(ConversationPart.FORMAT, null,
                        entries(task, resource, conversations, winner), null);
                files.put(Changes.CONVERSATION,
                        FileVersion.of(Json.write(conversation).getBytes(StandardCharsets.UTF_8)));
            }
            return spec.put("continues", uploader.upload(files));
        }
    }

    /** The changes fit only the files that the task has had, so a branch becomes its commit, and a ConfigMap an upload. */
    private void pin(ObjectNode input, String pin) throws IOException, InterruptedException {
        if (input.has("git")) {
            input.withObjectProperty("git").put("ref", new String(uploader.memory().part(pin), StandardCharsets.UTF_8));
        } else if (input.remove("configMap") != null) {
            input.put("upload", uploader.upload(uploader.memory().part(pin)));
        }
    }

    /** The conversations tell that the task was divided, even if the ledger has dropped the task. */
    private static boolean isMerge(String winner, List<LedgerTask.Conversation> conversations) {
        return winner.equals(StepKey.CANDIDATE + 0)
                && conversations.stream().anyMatch(one -> one.id().contains("#" + StepKey.PART));
    }

    /** Returns the conversation of the winning candidate, or else the conversation that gave the result. */
    private static List<Entry> entries(NamedTask task, KubeObject resource, List<LedgerTask.Conversation> conversations,
            String winner) {
        var id = task.uid() + "#" + winner;
        var own = conversations.stream().filter(one -> one.id().startsWith(id)).toList();
        return Stream
                .concat(own.stream().filter(one -> one.id().equals(id)),
                        own.stream()
                                .filter(one -> one.entries().getLast() instanceof Entry.Reply last
                                        && last.text()
                                                .replaceAll("\\s", "")
                                                .contains(resource.text("status.result").replaceAll("\\s", ""))))
                .findFirst()
                .orElseThrow(() -> new SwarmException(ErrorCode.NOT_FOUND,
                        "the conversation of " + task.name()
                                + " is no longer in the shared memory, which keeps it for a week"))
                .entries();
    }
}
