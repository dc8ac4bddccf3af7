package io.claudeflow.swarm.jobs.fix;

import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.TaskEnd;
import io.claudeflow.swarm.client.task.TaskFolder;
import io.claudeflow.swarm.client.task.TaskView;
import io.claudeflow.swarm.client.task.TaskWait;
import io.claudeflow.swarm.jobs.patch.Distrust;
import io.claudeflow.swarm.jobs.patch.EnteredFolder;
import io.claudeflow.swarm.jobs.repository.PullRequests;
import io.claudeflow.swarm.jobs.result.TaskFollower;
import io.claudeflow.swarm.jobs.run.JobRunner;
import io.claudeflow.swarm.jobs.submit.Submission;
import io.claudeflow.swarm.jobs.submit.TaskRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Turns a failing check into a checked patch. The caller's listener gets the progress and the questions.
 *
 * {@snippet :
 * var request = new FixRequest.Builder();
 * request.check = "pytest -q";
 * try (var runner = new JobRunner(caller, SwarmSource.running(where))) {
 *     if (FixJob.of(request.build(), caller).run(runner, null) instanceof FixOutcome.Patch found) {
 *         try (var patch = FixPatch.download(found)) {
 *             patch.apply(caller.listener());
 *         }
 *     }
 * }
 * }
 *
 * @param folder the folder that the task gets; null: the task works on a repository on a server
 */
public record FixJob(Submission submission, @Nullable Path folder) {
    /**
     * Checks the request and reads the caller's folder, without a swarm. For an {@link EnteredFolder}, the task gets the whole repository. Throws
     * Invalid.
     */
    public static FixJob of(FixRequest request, Caller caller) throws InterruptedException {
        var entered = request.repository() == null ? EnteredFolder.of(caller) : Optional.<EnteredFolder>empty();
        var inRoot = caller.in(entered.map(EnteredFolder::top).orElse(caller.directory()));
        var task = request.task(inRoot);
        entered.ifPresent(folder -> {
            caller.listener()
                    .say(folder.reason() + ", so the task gets " + folder.top() + ", and runs the check in "
                            + folder.quoted());
            task.vote.check = folder.entering(request.check());
        });
        task.vote.stopIfMissing = caller.listener().canAsk();
        return of(task, inRoot);
    }

    /**
     * Returns a job that never gets a file from above the caller's folder, for a caller that may not do all that the user may. Throws Invalid.
     *
     * @param limits restricts the task before any file is read for it
     */
    public static FixJob confined(FixRequest request, Caller caller, Consumer<TaskRequest.Builder> limits)
            throws InterruptedException {
        var task = request.task(caller);
        limits.accept(task);
        return of(task, caller);
    }

    private static FixJob of(TaskRequest.Builder task, Caller caller) throws InterruptedException {
        return new FixJob(new Submission(task.build(), caller),
                task.inputs.paths.isEmpty() ? null : caller.directory());
    }

    /** Creates the task, and returns its name for {@link #follow}. */
    public String start(JobRunner runner) throws InterruptedException {
        return runner.submit(submission).task().name();
    }

    /** Creates the task, and waits until it has ended. Throws {@link TaskWait#NOT_ENDED} when the timeout is over. */
    public FixOutcome run(JobRunner runner, @Nullable Duration timeout) throws InterruptedException {
        var outcome = follow(runner, start(runner), folder, timeout);
        if (outcome instanceof FixOutcome.SomethingMissing && runner.caller()
                .listener()
                .confirm("The check may fail only because something is hidden or missing. Call the models anyway?")) {
            runner.jobs().forget(Objects.requireNonNull(outcome.ended().task().resource()));
            var anyway = new FixJob(submission.with(task -> task.stopIfMissing = false), folder);
            return follow(runner, anyway.start(runner), folder, timeout);
        }
        return outcome;
    }

    /**
     * Waits for the task of a fix job, which an earlier process may have started. Throws {@link TaskWait#NOT_ENDED} when the timeout is over.
     *
     * @param folder the folder for the patch. It has to be the folder that the task has got; null: the task has got a repository on a server
     */
    public static FixOutcome follow(JobRunner runner, String name, @Nullable Path folder, @Nullable Duration timeout)
            throws InterruptedException {
        var listener = runner.caller().listener();
        var swarm = runner.connect(name);
        try (var api = swarm.api()) {
            var task = new NamedTask(name, swarm.tasks().get(name), swarm.cluster());
            if (folder != null) {
                TaskFolder.requireSame(Objects.requireNonNull(task.resource()), folder);
            }
            var follower = new TaskFollower(api, listener, () -> task, true);
            var last = follower.await(task.resource(), timeout, swarm.jobs(),
                    "To get its patch when it has ended: swarm task diff " + name + api.selection(swarm.namespace()));
            swarm.jobs().requireNotInterrupted();
            sayEnd(follower, last, listener);
            return outcome(new FixOutcome.Ended(swarm.target(), new NamedTask(name, last.resource(), swarm.cluster()),
                    last.status(), folder, follower.details()), TaskEnd.of(last).orElseThrow().exitCode());
        }
    }

    private static void sayEnd(TaskFollower follower, TaskView last, Listener listener) throws InterruptedException {
        var status = last.status();
        var verdict = follower.readVerdict(last);
        if (status.result().hasChanges()) {
            follower.wholeResult(status.result()).lines().map(Phrases::printable).forEach(listener::say);
        }
        follower.warnOf(status);
        if (!status.stoppedAsPassing() && !status.stoppedAsMissing()) {
            follower.sayEnd(last);
            var _ = follower.sayVerdict(verdict, last);
        }
        follower.sayUsage(last);
    }

    private static FixOutcome outcome(FixOutcome.Ended ended, int exitCode) {
        var status = ended.status();
        var task = Objects.requireNonNull(ended.task().resource());
        if (status.stoppedAsPassing()) {
            return new FixOutcome.NothingToFix(ended);
        } else if (status.stoppedAsMissing()) {
            return new FixOutcome.SomethingMissing(ended);
        } else if (PullRequests.awaitsConsent(task)) {
            return new FixOutcome.PullRequestAwaitsConsent(ended);
        } else if (exitCode != ExitCode.OK) {
            var unfinished = ended.details().at("/vote/unfinished/candidate");
            return unfinished.isTextual() && status.phase().equals("Failed")
                    ? new FixOutcome.Unfinished(ended, unfinished.asText())
                    : new FixOutcome.Failed(ended, exitCode);
        } else if (!status.result().hasChanges()) {
            return new FixOutcome.NoChanges(ended, status.result().text());
        } else if (task.json().path("spec").has("pullRequest")) {
            return new FixOutcome.PullRequest(ended, task.text("status.pullRequest.url"));
        }
        var distrust = Distrust.of(task);
        return distrust.exists() ? new FixOutcome.DistrustedPatch(ended, distrust) : new FixOutcome.Patch(ended);
    }
}
