package io.claudeflow.swarm.client.logs;

import io.claudeflow.swarm.client.kube.KubeApi;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Options for reading a pod's log.
 *
 * @param tail last lines only; negative: all
 * @param since maximum age of the lines
 * @param after time after which lines were written
 * @param container null: {@link PodLogs} selects it
 */
public record LogRequest(boolean follow, int tail, @Nullable Duration since, @Nullable Instant after, boolean previous,
        boolean timestamps, @Nullable String container) {
    /** The whole log, without following it. */
    public static final LogRequest WHOLE = new LogRequest(false, -1, null, null, false, false, null);

    /** Copy that only reads lines after that time. */
    public LogRequest after(@Nullable Instant instant) {
        return new LogRequest(follow, tail, since, instant, previous, timestamps, container);
    }

    /** Copy with a timestamp before each line. */
    public LogRequest timed() {
        return new LogRequest(follow, tail, since, after, previous, true, container);
    }

    /** Copy for that container. */
    LogRequest of(String name) {
        return new LogRequest(follow, tail, since, after, previous, timestamps, name);
    }

    /** Copy that follows the log, or does not. */
    public LogRequest follow(boolean value) {
        return new LogRequest(value, tail, since, after, previous, timestamps, container);
    }

    /** API path of a pod's log. */
    public String path(String namespace, String pod) {
        var query = new LinkedHashMap<String, String>();
        if (follow) {
            query.put("follow", "true");
        }
        if (tail >= 0) {
            query.put("tailLines", Integer.toString(tail));
        }
        if (since != null) {
            query.put("sinceSeconds", Long.toString(Math.max(1, since.toSeconds())));
        }
        if (after != null) {
            query.put("sinceTime", after.toString());
        }
        if (previous) {
            query.put("previous", "true");
        }
        if (timestamps) {
            query.put("timestamps", "true");
        }
        if (container != null) {
            query.put("container", container);
        }
        return "api/v1/namespaces/" + namespace + "/pods/" + pod + "/log" + KubeApi.query(query);
    }
}
