package io.claudeflow.swarm.autoscaler;

import io.claudeflow.swarm.mesh.autoscaler.LoadSample;
import io.claudeflow.swarm.mesh.autoscaler.LoadSample.Timing;
import java.util.List;
import java.util.Map;

/** Creates the records of this module's tests, with empty values for the components that most tests do not need. */
public final class Fixtures {
    private Fixtures() {}

    /** A sample in which no step waits for a type. */
    public static LoadSample loadSample(int arrived, double mean, int queued, int running, int pendingTasks, int ended,
            int failed, List<Timing> open, List<Timing> ends, Map<String, Integer> agentTypes) {
        return new LoadSample(arrived, mean, queued, running, pendingTasks, ended, failed, open, ends, agentTypes,
                Map.of(), false);
    }
}
