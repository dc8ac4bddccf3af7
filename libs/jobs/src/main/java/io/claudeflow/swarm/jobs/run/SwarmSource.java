package io.claudeflow.swarm.jobs.run;

import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.selection.SwarmSelection;
import java.util.List;

/** Gives a job its swarm. The command's source also starts a local swarm, and connects the models that the user has named. */
@FunctionalInterface
public interface SwarmSource {
    /**
     * A swarm that is ready for a job.
     *
     * @param models the job's {@code languageModels}, the cheapest first; empty: the job uses the swarm's default
     */
    record Ready(SwarmSelection where, List<String> models) {
        public Ready {
            models = List.copyOf(models);
        }
    }

    /** Blocks until the swarm is ready. A job calls this method once, after it has checked its request. */
    Ready prepare(Caller caller) throws InterruptedException;

    /** Returns the source of a swarm that runs already, and whose default models the job uses. */
    static SwarmSource running(SwarmSelection where) {
        return _ -> new Ready(where, List.of());
    }
}
