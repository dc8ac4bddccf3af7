package io.claudeflow.swarm.jobs.result;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.FollowedJobs;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.client.task.TaskEnd;
import io.claudeflow.swarm.client.task.TaskStatus;
import io.claudeflow.swarm.client.task.TaskView;
import io.claudeflow.swarm.client.task.TaskWait;
import io.claudeflow.swarm.client.task.Templates;
import io.claudeflow.swarm.jobs.patch.CandidateProgress;
import io.claudeflow.swarm.jobs.repository.PullRequests;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.claudeflow.swarm.mesh.agent.HeadAndTail;
import io.claudeflow.swarm.mesh.agent.ResultFlaws;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Waits for one task, and tells a listener of its progress and of its end. The caller decides what becomes of the result. Blocks. */
public final class TaskFollower {
    final KubeApi api;
    final Listener listener;
    final NamedTask.Lookup task;
    private final boolean brief;
    private final CandidateProgress progress;
    private final Set<String> warned = ConcurrentHashMap.newKeySet();

    /** @param brief whether the listener gets less progress, as it does for a job */
    public TaskFollower(KubeApi api, Listener listener, NamedTask.Lookup task, boolean brief) {
        this.api = api;
        this.listener = listener;
        this.task = task;
        this.brief = brief;
        progress = new CandidateProgress(api, task, listener, brief, this::warn);
    }

    /**
     * Returns the task when it has ended. Throws {@link TaskWait#NOT_ENDED} when the timeout is over.
     *
     * @param resource null: the task is no SwarmTask
     * @param jobs suspends the task at a signal; null: the task goes on after a signal
     * @param later says how to get the result if the wait fails, and ends with a command; null: nothing is said
     */
    public TaskView await(@Nullable KubeObject resource, @Nullable Duration timeout, @Nullable FollowedJobs jobs,
            @Nullable String later) throws InterruptedException {
        if (resource != null) {
            Templates.refuseEndless(resource);
        }
        if (resource != null && jobs != null) {
            jobs.follow(api, resource);
        }
        try (progress) {
            var wait = new TaskWait(api, listener).brief(brief).followedBy(jobs).observedBy(progress::observe);
            if (resource != null) {
                return wait.await(resource.namespace(), resource.name(), timeout);
            }
            var named = task.get();
            return wait.await(named, () -> Services.hivemind(api, named.swarm()), timeout);
        } catch (SwarmException e) {
            if (resource != null && later != null && e.code().blame() != ErrorCode.Blame.USER) {
                listener.say("The task is not lost. " + later + api.selection(resource.namespace()));
            }
            throw e;
        }
    }

    /** Reports the warnings about the cost and the last state of the candidates. Returns the lines for {@link #sayVerdict}. */
    public List<String> readVerdict(TaskView ended) throws InterruptedException {
        warn(ended.costWarnings());
        return ended.status().hasCandidates()
                ? new TaskVerdict(api, selection(ended)).lines(task, ended, progress)
                : List.of();
    }

    /** The task with the fields of the hive-mind's API, as {@link #readVerdict} has read it; a missing node if it has not. */
    public JsonNode details() {
        return progress.lastState();
    }

    /** Says who has won and why, and what has become of the pull request. Returns whether the task has asked for a pull request. */
    public boolean sayVerdict(List<String> verdict, TaskView ended) {
        verdict.stream().map(Phrases::printable).forEach(listener::say);
        var resource = ended.resource();
        var delivery = resource == null ? List.<String>of() : PullRequests.outcome(resource, selection(ended));
        delivery.forEach(line -> listener.say(line.replaceAll("[\\p{Cc}\\p{Cf}]", "?")));
        return !delivery.isEmpty();
    }

    /** Says in which phase the task has ended, and how many of its items were reused. */
    public void sayEnd(TaskView ended) {
        var sentence = TaskEnd.of(ended).orElseThrow().sentence();
        listener.say(ended.status().hasCandidates()
                ? sentence.lines().map(Phrases::printable).collect(Collectors.joining("\n"))
                : sentence);
        var reuse = ended.status().reuse();
        if (reuse != null) {
            var resource = ended.resource();
            boolean retried = resource != null && resource.json().path("spec").has("rerun");
            listener.say("Items: " + reuse.reused() + " reused, " + reuse.ran() + " run."
                    + (retried ? " These counts include the runs before the retry." : ""));
        }
    }

    /** Says what the task has used, unless its verdict has said that. */
    public void sayUsage(TaskView ended) {
        var usage = ended.status().usage();
        if (!ended.status().hasCandidates()) {
            listener.say(usage == null ? "No model was called." : usage.line());
        }
    }

    /** Reports the warnings of the task. The verdict says that a patch is not proven, so that warning is left out. */
    public void warnOf(TaskStatus status) {
        warn(status.warnings().stream().filter(warning -> !warning.equals(status.proof())).toList());
    }

    /** Reports each warning that has not been reported yet. */
    public void warn(List<String> warnings) {
        warnings.stream()
                // More steps may have the same warning by the end of the task.
                .filter(warning -> warned.add(warning.replaceFirst("^(check|candidate|part)/[^:]*: ", "")))
                .forEach(listener::warn);
    }

    /** Keeps a warning of the task from being reported, because it no longer applies. */
    public void suppress(String warning) {
        warned.add(warning);
    }

    /** The options that select the task's swarm, so that a hint can be copied. */
    public String selection(TaskView task) {
        var resource = task.resource();
        return api.selection(resource == null ? api.namespace() : resource.namespace());
    }

    /** The status has only the beginning and the end of a long result, so that is read from the shared memory. */
    public String wholeResult(TaskStatus.Result result) throws InterruptedException {
        var shown = result.text();
        if (!result.truncated()) {
            return shown;
        }
        var reason = "a part of it was not kept";
        var kept = HeadAndTail.name(shown);
        if (kept.isPresent()) {
            try (var memory = Services.memory(api, task.get().swarm())) {
                return new String(memory.get(AgentVariables.RESULTS + "/" + kept.get()), StandardCharsets.UTF_8);
            } catch (SwarmException e) {
                reason = "it " + ResultFlaws.lost(String.valueOf(e.getMessage()));
            }
        }
        listener.warn("this is not the whole result: " + reason);
        return shown;
    }

}
