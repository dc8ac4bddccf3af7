package io.claudeflow.swarm.client.task;

import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.mesh.agent.WaitMessage;

/** Tells a person once that a job waits for the download of a model. One thread at a time. */
public final class FetchNotice {
    private boolean said;

    /** @param wait the message of a task in which a step waits for a service */
    public void observe(String wait, Listener listener) {
        if (!said && wait.contains(WaitMessage.FETCHES)) {
            said = true;
            listener.say(
                    "The swarm fetches the models that read scans and photos (about 30 MB). It does that only once.");
        }
    }
}
