package io.claudeflow.swarm.client.resource;

import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.kube.KubeObject.Condition;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides which conditions are problems. Pure. */
public final class ConditionSeverity {
    /** Conditions that report a problem if they are True. */
    private static final Set<String> BAD_WHEN_TRUE = Set.of("Degraded", "Failed", "InputRequired");
    /** Conditions that report progress, not problems. */
    private static final Set<String> PROGRESS_TYPES = Set.of("Progressing", "Drained", "Complete");
    /** While a newer key is introduced, all entries stay readable. Every memory is in this state for its first minutes. */
    private static final String RENEWAL = "EncryptionReady";
    /** Conditions for which NotAvailable blocks or ignores something that the spec asks for. */
    private static final Set<String> BLOCKING_TYPES = Set.of("Accepted", "StorageReady", "RetentionReady",
            "MemoryOptionsReady");

    private ConditionSeverity() {}

    /** Whether the condition reports a problem. */
    public static boolean notFine(Condition condition) {
        if (PROGRESS_TYPES.contains(condition.type())
                || condition.type().equals(RENEWAL) && condition.reason().equals("Changing")) {
            return false;
        }
        return BAD_WHEN_TRUE.contains(condition.type()) == condition.status().equals("True")
                && !(BAD_WHEN_TRUE.contains(condition.type()) && condition.status().equals("Unknown"));
    }

    /** The object's conditions that report problems, in its order. */
    public static List<Condition> notFine(KubeObject object) {
        // A task that has ended stays as it is when a retry of it is refused.
        boolean ended = !object.text("status.finishedAt").isEmpty();
        return object.conditions()
                .stream()
                .filter(ConditionSeverity::notFine)
                .filter(condition -> !ended || !condition.reason().equals("ChangeRefused"))
                .toList();
    }

    /** Whether the condition only names a section of the spec that this release does not implement, and everything else works. */
    public static boolean notAvailable(Condition condition) {
        return condition.reason().equals("NotAvailable") && !BLOCKING_TYPES.contains(condition.type());
    }

    /** Formats one condition as a sentence. */
    public static String sentence(Condition condition) {
        return sentence(List.of(condition));
    }

    /** Formats several conditions of one object with the same reason and message as one sentence. */
    public static String sentence(List<Condition> alike) {
        var condition = alike.getFirst();
        var text = alike.stream().map(one -> one.type() + "=" + one.status()).collect(Collectors.joining(", "));
        if (!condition.reason().isEmpty()) {
            text += " (" + condition.reason() + ")";
        }
        return condition.message().isEmpty() ? text : text + ": " + condition.message();
    }
}
