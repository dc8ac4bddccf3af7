package io.claudeflow.swarm.cli.task.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.cli.terminal.Terminal;
import org.junit.jupiter.api.Test;

class FollowedJobsTest {
    @Test
    void onlyACommandThatFindsItsTaskAgainAdvisesToRepeatIt() {
        try (var job = new FollowedJobs(Terminal.silent());
                var followUp = FollowedJobs.withoutRepetition(Terminal.silent())) {
            assertEquals("run the same command again, or: swarm task wait a", job.again("swarm task wait a"));
            assertEquals("run: swarm task wait a-2", followUp.again("swarm task wait a-2"));
        }
    }
}
