package io.claudeflow.swarm.mesh.hivemind;

import java.util.Map;

/**
 * An attempt that runs in a Job.
 *
 * @param step  its key
 * @param begun whether the Job's pod has accepted the step, or the container of a foreign image runs. A missing Job is created before that,
 * and means a lost attempt afterwards
 * @param variables what a script in a foreign image gets besides the variables of the spec
 */
public record JobAttempt(StepKey step, boolean begun, Map<String, String> variables) {
    public JobAttempt {
        variables = Map.copyOf(variables);
    }
}
