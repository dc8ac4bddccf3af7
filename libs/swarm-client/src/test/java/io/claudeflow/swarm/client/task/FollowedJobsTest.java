package io.claudeflow.swarm.client.task;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.client.caller.Listener;
import org.junit.jupiter.api.Test;

class FollowedJobsTest {
    @Test
    void onlyACommandThatFindsItsTaskAgainAdvisesToRepeatIt() {
        try (var job = new FollowedJobs(Listener.SILENT);
                var followUp = FollowedJobs.withoutRepetition(Listener.SILENT)) {
            assertEquals("run the same command again, or: swarm task wait a", job.again("swarm task wait a"));
            assertEquals("run: swarm task wait a-2", followUp.again("swarm task wait a-2"));
        }
    }
}
