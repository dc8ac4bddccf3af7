package io.claudeflow.swarm.operator;

import io.claudeflow.swarm.operator.shared.condition.Conditions;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;

/** Reads conditions in a form that tests compare. */
public final class Said {
    private Said() {}

    /** The condition's message; empty if there is no such condition. */
    public static String message(List<Condition> conditions, String type) {
        return Conditions.find(conditions, type).map(Condition::getMessage).orElse("");
    }

    /** Status and reason, for example {@code True/Ready}; empty if there is no such condition. */
    public static String said(List<Condition> conditions, String type) {
        return Conditions.find(conditions, type).map(found -> found.getStatus() + "/" + found.getReason()).orElse("");
    }
}
