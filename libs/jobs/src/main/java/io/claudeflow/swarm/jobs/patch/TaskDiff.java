package io.claudeflow.swarm.jobs.patch;

import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.client.task.TaskFolder;
import io.claudeflow.swarm.jobs.repository.PullRequests;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.workspace.files.Changes;
import io.claudeflow.swarm.workspace.files.PatchWriter;
import io.claudeflow.swarm.workspace.input.UserRepository;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes or applies what a task has changed in its inputs, unless the swarm distrusts those changes. Blocks.
 *
 * @param name the task's name or UID, as the user has given it
 * @param step only the changes of this subtask or candidate; null: all changes
 * @param yes whether a person has agreed to the changes, even if the swarm distrusts them
 */
public record TaskDiff(Caller caller, KubeApi api, NamedTask task, String name, @Nullable String step, boolean yes) {
    /** Writes the patch for {@code git apply}. A distrusted patch gets a mark before each line, so that git refuses it, and the result is false. */
    public boolean writeTo(OutputStream out) throws InterruptedException {
        return deliver(out, false);
    }

    /**
     * Writes the changes to the caller's folder. Returns false if the swarm distrusts them, and no person says yes.
     *
     * @param screen shows a distrusted patch to the person who is asked
     */
    public boolean apply(OutputStream screen) throws InterruptedException {
        return deliver(screen, true);
    }

    private boolean deliver(OutputStream out, boolean apply) throws InterruptedException {
        var resource = task.resource();
        requireChanges();
        boolean fromRepository = resource != null && resource.json().at("/spec/inputs").findValue("git") != null;
        Usage.require(!apply || !fromRepository,
                "--apply is for a task that has got this folder; in a clone of its repository, pipe the patch to git apply");
        try (var memory = Services.memory(api, task.swarm()); var changes = new TaskChanges(memory)) {
            var patch = changes.read(task, step);
            if (apply && resource != null) {
                TaskFolder.requireSame(resource, caller.directory());
            }
            var distrust = yes || patch.isEmpty() ? Distrust.NONE : Distrust.ofPatch(api, task, step, patch, apply);
            if (distrust.exists() && !isOverruled(distrust, patch, out, apply)) {
                Distrust.sayCommands(caller.listener(), caller.command() + " task diff " + Phrases.quoted(name)
                        + (step == null ? "" : " --step " + Phrases.quoted(step))
                        + api.selection(task.swarm().namespace()), "", apply);
                return false;
            }
            if (apply) {
                new WorkingTree(caller.directory()).applyAndSay(patch, caller.listener());
                if (step == null && !task.winner().isEmpty()) {
                    MergeCommands.say(caller.directory(), patch.paths(), false, caller.listener());
                }
            } else {
                write(patch, fromRepository, out);
            }
            return true;
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.EXHAUSTED, String.valueOf(e.getMessage()), e);
        }
    }

    private void requireChanges() throws InterruptedException {
        var resource = task.resource();
        if (resource != null && resource.texts("spec.inputs").isEmpty()
                && !resource.text("spec.executor").equals("llm")) {
            throw new SwarmException(ErrorCode.NOT_FOUND,
                    name + " has no inputs, so its changes were not kept; submit it with --input");
        }
        Usage.require(step != null || phase().equals("Completed"),
                name + " has not completed; --step prints the changes of a subtask or a candidate that has");
        var entered = EnteredFolder.of(caller).filter(folder -> resource != null && folder.isEnteredBy(resource));
        if (entered.isPresent()) {
            throw new SwarmException(ErrorCode.INVALID, name
                    + " has changed the whole repository, and git apply would miss its files from this folder; run the command in "
                    + entered.get().top());
        }
    }

    private boolean isOverruled(Distrust distrust, Changes patch, OutputStream out, boolean apply) throws IOException {
        var text = new ByteArrayOutputStream();
        new PatchWriter(text, "").write(patch);
        for (var line : text.toString(StandardCharsets.UTF_8).lines().toList()) {
            out.write(("| " + Phrases.printable(line) + "\n").getBytes(StandardCharsets.UTF_8));
        }
        out.flush();
        if (apply) {
            return distrust.isOverruled(caller.listener());
        }
        distrust.explain(caller.listener());
        return false;
    }

    /** The phase of the work, which has completed before its patch is delivered. */
    private String phase() throws InterruptedException {
        if (task.resource() != null) {
            return PullRequests.isUndelivered(task.resource()) ? "Completed" : task.resource().text("status.phase");
        }
        try (var hivemind = Services.hivemind(api, task.swarm())) {
            return hivemind.get(task.path()).path("phase").asText();
        }
    }

    /** Below the top of a repository, git apply would skip in silence the paths that are not from the top. */
    private void write(Changes changes, boolean fromTop, OutputStream out) throws IOException, InterruptedException {
        new PatchWriter(out, fromTop ? "" : new UserRepository(caller.directory()).prefix())
                .write(changes);
        out.flush();
        if (changes.isEmpty()) {
            caller.listener().say(name + " has changed no file.");
        }
        // The patch is against the content of such a file, whereas git apply compares it with what the filter makes of that.
        var options = new UserRepository(caller.directory()).filters(fromTop ? List.of() : changes.paths())
                .stream()
                .map(" -c filter.%1$s.process= -c filter.%1$s.clean= -c filter.%1$s.smudge= -c filter.%1$s.required=false"::formatted)
                .collect(Collectors.joining());
        if (!options.isEmpty()) {
            caller.listener()
                    .say("swarm: the patch changes a file of Git LFS or another filter, so apply it with: git" + options
                            + " apply");
        }
    }
}
