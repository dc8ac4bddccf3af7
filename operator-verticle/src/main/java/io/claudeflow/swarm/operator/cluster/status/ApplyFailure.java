package io.claudeflow.swarm.operator.cluster.status;

import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;

/** Why a desired object does not exist. */
public sealed interface ApplyFailure {
    /** Reason for the condition, from {@link ConditionCatalog}. */
    String reason();

    /** Message for the condition: what is wrong and what to do. */
    String sentence();

    /** Whether it resolves by itself: nothing has failed, and nobody has to act. */
    default boolean passes() {
        return false;
    }

    /** An object of that name has another owner. */
    public record NameTaken(String kind, String name) implements ApplyFailure {
        @Override
        public String reason() {
            return ConditionCatalog.NAME_TAKEN;
        }

        @Override
        public String sentence() {
            return kind + " '" + name + "' exists and was not made for this SwarmCluster; delete or rename it.";
        }
    }

    /** The object belongs to an earlier SwarmCluster of the same name and is still being deleted. */
    public record Former(String kind, String name) implements ApplyFailure {
        @Override
        public String reason() {
            return ConditionCatalog.STARTING;
        }

        @Override
        public String sentence() {
            return kind + " '" + name + "' of an earlier SwarmCluster of this name is still being removed.";
        }

        @Override
        public boolean passes() {
            return true;
        }
    }

    /** Another party, such as cert-manager, is still to create it. */
    public record Awaited(String sentence) implements ApplyFailure {
        @Override
        public String reason() {
            return ConditionCatalog.STARTING;
        }

        @Override
        public boolean passes() {
            return true;
        }
    }

    /** The API server refused it. */
    public record Refused(String kind, String name, String words) implements ApplyFailure {
        @Override
        public String reason() {
            return ConditionCatalog.REFUSED;
        }

        @Override
        public String sentence() {
            return "The API server refused " + kind + " '" + name + "': " + words;
        }
    }
}
