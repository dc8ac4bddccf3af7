package io.claudeflow.swarm.operator.mesh.job;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.agent.AttemptLog;
import io.claudeflow.swarm.mesh.agent.HeadAndTail;
import io.claudeflow.swarm.mesh.agent.LogBuffer;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.mesh.memory.MemoryCommand;
import io.claudeflow.swarm.operator.mesh.memory.MemoryGateway;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the logs of Jobs without an agent: for their results, and to save them in the shared memory, because they would be deleted with their pods. One instance serves one
 * reconciliation, and asks neither a node nor the memory again after a failure, so that an outage does not delay each deletion.
 */
final class JobLogs {
    private static final Logger LOG = LoggerFactory.getLogger(JobLogs.class);
    /** By default, the kubelet begins a new file after 10 MiB, and serves only that one. */
    private static final int MAX_READ_BYTES = 12 << 20;
    /** How many lines are read of a longer log. The API's limit of bytes cuts off the end, which matters most. */
    private static final int TAIL_LINES = 1_000;
    private static final int MAX_LINE_CHARS = 16 << 10;
    private static final int TIMEOUT_MS = 10_000;
    /** The kubelet sends these errors as the log, with the status 200, for example once the container or its log has been removed. */
    private static final Pattern KUBELET_ERROR = Pattern.compile("unable to retrieve container logs for "
            + "|failed to (try resolving symlinks in path|(open|seek in|read|tail \\d+ lines of) log file) \"/");

    private final UnaryOperator<String> mask;
    private final MemoryGateway memory;
    private final KubernetesClient client;
    private final Set<String> failedNodes = new HashSet<>();
    private boolean memoryFailed;

    /** @param mask throws SwarmException if the secrets are not known */
    JobLogs(UnaryOperator<String> mask, MemoryGateway memory, KubernetesClient client) {
        this.mask = mask;
        this.memory = memory;
        this.client = client;
    }

    /** Blocks. A log that cannot be saved does not hold up the deletion; its readers are told that it is gone. */
    void save(Pod pod) {
        var seen = new JobPod(pod);
        if (!seen.started() || seen.hasAgent() || memoryFailed || failedNodes.contains(pod.getSpec().getNodeName())) {
            return;
        }
        try {
            var log = read(pod);
            if (log != null) {
                var step = JobPlan.step(pod);
                memory.ask(new MemoryCommand.KeepLog(AttemptLog.owner(step.taskUid()),
                        AttemptLog.step(step.taskUid(), step.path()), step.attempt(), log.write()));
            }
        } catch (KubernetesClientException e) {
            noteFailure(pod, e);
            notSaved(pod, e);
        } catch (SwarmException e) {
            memoryFailed = e.code().equals(ErrorCode.UNAVAILABLE) || e.code().equals(ErrorCode.INDETERMINATE);
            notSaved(pod, e);
        }
    }

    /** A script's output without its secrets, or else why it is withheld. */
    String masked(String text) {
        try {
            return mask.apply(text);
        } catch (SwarmException e) {
            return "its output is withheld, because it cannot be masked: " + e.getMessage();
        }
    }

    /**
     * The result of a script that has succeeded: its termination message, or else the end of its log. The kubelet itself falls back to the log
     * only if the script has failed. Empty: the log cannot be read now. Blocks.
     */
    Optional<JobResult> result(Pod pod, String message) {
        try {
            return message.isEmpty()
                    ? endOfLog(pod)
                    : Optional.of(JobResult.ofMessage(message, mask.apply(message), pod));
        } catch (SwarmException e) {
            return Optional.of(new JobResult("", "is withheld, because it cannot be masked: " + e.getMessage()));
        }
    }

    private Optional<JobResult> endOfLog(Pod pod) {
        if (failedNodes.contains(pod.getSpec().getNodeName())) {
            return Optional.empty();
        }
        try {
            // Each line has at least its line end, so these lines fill a result.
            var text = fetch(pod, "&tailLines=" + 2 * JobResult.MAX_BYTES);
            boolean longLines = text != null && isCut(text);
            if (longLines) {
                text = fetch(pod, "&tailLines=1");
                if (text != null && isCut(text)) {
                    return Optional.of(JobResult.cut("[... the log is left out, because its last line has more than "
                            + (MAX_READ_BYTES >> 20) + " MiB ...]"));
                }
            }
            // It is masked first, because a secret that has been cut would not be recognised.
            return text == null || KUBELET_ERROR.matcher(text).lookingAt()
                    ? Optional.empty()
                    : Optional.of(JobResult
                            .ofLog((longLines ? JobResult.LEFT_OUT : "")
                                    + HeadAndTail.withoutLineEnd(mask.apply(text))));
        } catch (KubernetesClientException e) {
            noteFailure(pod, e);
            LOG.atInfo()
                    .addKeyValue("pod", pod.getMetadata().getName())
                    .addKeyValue("reason", e.getMessage())
                    .log("the log with the result of a Job was not read");
            return Optional.empty();
        }
    }

    /** A status of 4xx concerns only this pod. */
    private void noteFailure(Pod pod, KubernetesClientException failure) {
        if (failure.getCode() / 100 != 4) {
            failedNodes.add(pod.getSpec().getNodeName());
        }
    }

    /** Null: the pod is gone. */
    private @Nullable String fetch(Pod pod, String query) {
        var meta = pod.getMetadata();
        var path = "/api/v1/namespaces/" + meta.getNamespace() + "/pods/" + meta.getName() + "/log?container="
                + Labels.JOB + "&limitBytes=" + MAX_READ_BYTES;
        // This client shares the connections of the other one, and must not be closed.
        var impatient = client.newClient(new RequestConfigBuilder(client.getConfiguration().getRequestConfig())
                .withRequestRetryBackoffLimit(1)
                .withRequestTimeout(TIMEOUT_MS)
                .build());
        return impatient.raw(path + query);
    }

    /** Null: the log is gone. */
    private @Nullable AttemptLog read(Pod pod) {
        var meta = pod.getMetadata();
        var buffer = new LogBuffer(meta.getName(), meta.getAnnotations().getOrDefault(Labels.STEP_LABEL, ""));
        var text = fetch(pod, "");
        if (text != null && isCut(text)) {
            buffer.add(List.of("swarm: the log is too long, so only its last " + TAIL_LINES + " lines were saved"));
            text = fetch(pod, "&tailLines=" + TAIL_LINES);
        }
        if (text == null || KUBELET_ERROR.matcher(text).lookingAt()) {
            return null;
        }
        masked(text).lines().forEach(line -> buffer.add(pieces(line)));
        return buffer.snapshot(new JobPod(pod).ended() && !isCut(text));
    }

    private static boolean isCut(String text) {
        return HeadAndTail.length(text) >= MAX_READ_BYTES;
    }

    /** Splits a long line, as an agent does, because a stored log keeps only whole lines. */
    private static List<String> pieces(String line) {
        var pieces = new ArrayList<String>();
        int from = 0;
        while (line.length() - from > MAX_LINE_CHARS) {
            int to = from + MAX_LINE_CHARS - (Character.isLowSurrogate(line.charAt(from + MAX_LINE_CHARS)) ? 1 : 0);
            pieces.add(line.substring(from, to));
            from = to;
        }
        pieces.add(line.substring(from));
        return pieces;
    }

    private static void notSaved(Pod pod, RuntimeException cause) {
        LOG.atInfo()
                .addKeyValue("pod", pod.getMetadata().getName())
                .addKeyValue("reason", cause.getMessage())
                .log("the log of a Job was not saved; its node may be away, or the swarm may have no shared memory");
    }
}
