package io.claudeflow.swarm.operator.shared.condition;

import java.util.Locale;

/**
 * Present state of a condition, before it is merged with the previous one.
 *
 * @param type from {@link ConditionCatalog}
 * @param reason from {@link ConditionCatalog}
 * @param message a sentence: what is wrong and what to do
 */
public record ConditionState(String type, Status status, String reason, String message) {
    public enum Status {
        TRUE,
        FALSE,
        UNKNOWN;

        /** {@code True}, {@code False} or {@code Unknown}, as Kubernetes writes them. */
        public String word() {
            return name().charAt(0) + name().substring(1).toLowerCase(Locale.ROOT);
        }
    }

    public static ConditionState yes(String type, String reason, String message) {
        return new ConditionState(type, Status.TRUE, reason, message);
    }

    public static ConditionState no(String type, String reason, String message) {
        return new ConditionState(type, Status.FALSE, reason, message);
    }

    public static ConditionState unknown(String type, String reason, String message) {
        return new ConditionState(type, Status.UNKNOWN, reason, message);
    }

    public boolean holds() {
        return status == Status.TRUE;
    }
}
