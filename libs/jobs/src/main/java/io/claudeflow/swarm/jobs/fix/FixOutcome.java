package io.claudeflow.swarm.jobs.fix;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.selection.KubeTarget;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.TaskStatus;
import io.claudeflow.swarm.jobs.patch.Distrust;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** How a {@link FixJob} has ended. */
public sealed interface FixOutcome {
    /**
     * The task of the job, in its last state.
     *
     * @param folder the folder that the task has got; null: the task has worked on a repository on a server
     * @param details the task with the fields of the hive-mind's API, such as its vote; a missing node if they could not be read
     */
    record Ended(KubeTarget target, NamedTask task, TaskStatus status, @Nullable Path folder, JsonNode details) {}

    Ended ended();

    /** A patch has passed the check. {@link FixPatch} gets the patch, and applies it. */
    record Patch(Ended ended) implements FixOutcome {}

    /** A patch has passed the check, but only a person who has read the patch may apply it. */
    record DistrustedPatch(Ended ended, Distrust distrust) implements FixOutcome {}

    /** The patch is in a pull request. */
    record PullRequest(Ended ended, String url) implements FixOutcome {}

    /** The swarm distrusts the patch, so it opens the pull request only after a person has agreed. */
    record PullRequestAwaitsConsent(Ended ended) implements FixOutcome {}

    /** The check passes without a patch, and no model was called. */
    record NothingToFix(Ended ended) implements FixOutcome {}

    /** The winner has changed no file, and has only given this answer. */
    record NoChanges(Ended ended, String answer) implements FixOutcome {}

    /** The check may fail only because a file or a program is hidden or missing, so no model was called. */
    record SomethingMissing(Ended ended) implements FixOutcome {}

    /**
     * No patch has passed the check, but one has fewer findings. Only a person who has read that patch may apply it.
     *
     * @param candidate the path of the step that has made the patch
     */
    record Unfinished(Ended ended, String candidate) implements FixOutcome {}

    /** No patch has passed, or the task was cancelled. The task's status says why. */
    record Failed(Ended ended, int exitCode) implements FixOutcome {}
}
