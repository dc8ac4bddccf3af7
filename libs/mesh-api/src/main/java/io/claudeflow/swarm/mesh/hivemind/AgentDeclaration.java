package io.claudeflow.swarm.mesh.hivemind;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An agent as the operator declares it to the hive-mind. The agent itself only presents the token of its pod.
 *
 * @param agentUid           the SwarmAgent's UID, to which its registration index belongs
 * @param podUid             the live pod, whose token is accepted
 * @param priority           0 to 100
 * @param counted            false for warm and manually created agents, which do not count towards replicas
 * @param generation         of the SwarmAgent; an older declaration never replaces a newer one
 * @param job                the one step that the pod of a Job runs; null: an agent of the swarm. An agent of a Job is in no topology,
 * count or ratio, and is removed with its pod
 */
public record AgentDeclaration(String agentUid, String name, String podUid, String type, int priority,
        List<String> capabilities, List<String> specialization, Map<String, String> labels, int maxConcurrentTasks,
        boolean counted, long generation, @Nullable StepKey job) {
    /** The label with the number of {@link #conversations}. */
    public static final String CONVERSATIONS = "swarm.claudeflow.io/conversations";
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,3}");

    public AgentDeclaration {
        capabilities = List.copyOf(capabilities);
        specialization = List.copyOf(specialization);
        labels = Map.copyOf(labels);
        if (maxConcurrentTasks < 1) {
            throw new IllegalArgumentException("maxConcurrentTasks: " + maxConcurrentTasks + " is below 1");
        }
    }

    /** How many conversations without a shell it runs beside its {@link #maxConcurrentTasks} other steps; 0: they count as any step. */
    public int conversations() {
        var number = labels.get(CONVERSATIONS);
        return number != null && NUMBER.matcher(number).matches() ? Integer.parseInt(number) : 0;
    }

    /** The most steps of all kinds that it runs at once. */
    public int slots() {
        return maxConcurrentTasks + conversations();
    }

    /** Whether it only gets steps for which no other agent is free. */
    public boolean warm() {
        return WarmLabels.warm(labels);
    }

    /** Whether it may take the steps for that type. */
    public boolean actsAs(String wanted) {
        return type.equals(wanted) || WarmLabels.covers(labels, wanted);
    }

    /** A declaration with identity only, older than any other, so that it changes nothing for a known agent. */
    AgentDeclaration named() {
        return new AgentDeclaration(agentUid, name, podUid, type, priority, List.of(), List.of(), Map.of(),
                maxConcurrentTasks, counted, -1, job);
    }
}
