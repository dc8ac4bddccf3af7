package io.claudeflow.swarm.operator.mesh.job;

import io.claudeflow.swarm.mesh.agent.HeadAndTail;
import io.fabric8.kubernetes.api.model.Pod;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * The result of a script that has succeeded in an image without the agent.
 *
 * @param flaw how it differs from what the script has produced, in words that continue "the result"; null: it does not
 */
record JobResult(String text, @Nullable String flaw) {
    /** The limit of a termination message. */
    static final int MAX_BYTES = 4_096;
    static final String LEFT_OUT = "[... the beginning of the log is left out ...]\n";
    static final JobResult NOT_READ = new JobResult("",
            "is missing, because the log of the script's pod cannot be read;"
                    + " check that 'kubectl logs' works for its node, or write the result to /dev/termination-log");
    /** The kubelet divides this evenly among the termination messages of all containers of a pod. */
    private static final int MAX_POD_BYTES = 12 << 10;

    /** @param masked the termination message without its secrets */
    static JobResult ofMessage(String message, String masked, Pod pod) {
        var spec = pod.getSpec();
        int containers = spec.getContainers().size() + spec.getInitContainers().size()
                + spec.getEphemeralContainers().size();
        int limit = Math.min(MAX_BYTES, MAX_POD_BYTES / containers);
        return HeadAndTail.length(message) < limit
                ? whole(masked)
                : new JobResult(masked, "is cut to the " + limit
                        + " bytes that Kubernetes keeps of this pod's termination message; pass more on a volume");
    }

    /** The last lines that fit into a result, or the end of the last line if that alone is too long. */
    static JobResult ofLog(String log) {
        var bytes = log.getBytes(StandardCharsets.UTF_8);
        if (bytes.length <= MAX_BYTES) {
            return log.startsWith(LEFT_OUT) ? cut(log) : whole(log);
        }
        int from = bytes.length - MAX_BYTES + LEFT_OUT.length();
        while ((bytes[from] & 0xC0) == 0x80) {
            from++;
        }
        var end = new String(bytes, from, bytes.length - from, StandardCharsets.UTF_8);
        return cut(LEFT_OUT + end.substring(end.stripTrailing().indexOf('\n') + 1));
    }

    static JobResult cut(String text) {
        return new JobResult(text, "is cut, because the script's log has more than 4 KiB; write the result to"
                + " /dev/termination-log, or pass more on a volume");
    }

    private static JobResult whole(String text) {
        return new JobResult(text, text.indexOf('\uFFFD') < 0
                ? null
                : "has bytes that are not UTF-8 text, which were replaced; encode it with base64, or pass it on a volume");
    }
}
