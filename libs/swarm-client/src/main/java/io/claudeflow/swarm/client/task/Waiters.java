package io.claudeflow.swarm.client.task;

import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.selection.Processes;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;

/**
 * The commands that wait for a job. Each has an annotation {@code waiting.swarm.claudeflow.io/PID-RANDOM} on the task, whose value is the time until
 * which it counts. A command renews that, so the annotation of a killed one runs out.
 */
final class Waiters {
    static final Duration RENEWAL = Duration.ofSeconds(30);
    private static final Duration LEASE = RENEWAL.multipliedBy(3);
    private static final String PREFIX = "waiting.swarm.claudeflow.io/";
    private static final Pattern KEY = Pattern.compile(Pattern.quote(PREFIX) + "(\\d{1,18})-\\w+");

    private Waiters() {}

    static String newKey() {
        return PREFIX + ProcessHandle.current().pid() + "-"
                + Integer.toHexString(ThreadLocalRandom.current().nextInt());
    }

    static String newLease() {
        return Instant.now().plus(LEASE).truncatedTo(ChronoUnit.SECONDS).toString();
    }

    static List<String> keys(KubeObject task) {
        return task.map("metadata.annotations").keySet().stream().filter(key -> key.startsWith(PREFIX)).toList();
    }

    /** @param local whether all commands of the swarm run on this machine, so that a killed one is noticed at once */
    static boolean isAlive(KubeObject task, String key, boolean local) {
        var parts = KEY.matcher(key);
        try {
            return parts.matches()
                    && Instant.parse(task.map("metadata.annotations").getOrDefault(key, "")).isAfter(Instant.now())
                    && (!local || ProcessHandle.of(Long.parseLong(parts.group(1))).filter(Processes::runs).isPresent());
        } catch (DateTimeParseException e) {
            return false;
        }
    }
}
