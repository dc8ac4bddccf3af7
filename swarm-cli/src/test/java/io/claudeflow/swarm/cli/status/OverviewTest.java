package io.claudeflow.swarm.cli.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.cli.adapter.kube.KubeObject;
import java.time.Clock;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OverviewTest {
    @Test
    void pendingTasksAreCountedByReason() {
        var tasks = Stream
                .of("no agent of type codr; there are coder, researcher", "",
                        "2 of 2 matching agents are busy, 1st in line",
                        "2 of 2 matching agents are busy, 2nd in line")
                .map(OverviewTest::pending)
                .toList();

        assertEquals(
                List.of("2 Pending: 2 of 2 matching agents are busy",
                        "1 Pending: no agent of type codr; there are coder, researcher"),
                new Overview(List.of(), List.of(), tasks, List.of(), Clock.systemUTC()).waiting());
    }

    private static KubeObject pending(String message) {
        var task = JsonNodeFactory.instance.objectNode();
        task.putObject("status")
                .put("phase", "Pending")
                .put("message", message)
                .putArray("conditions")
                .addObject()
                .put("type", "Accepted")
                .put("status", "True");
        return new KubeObject(task);
    }
}
