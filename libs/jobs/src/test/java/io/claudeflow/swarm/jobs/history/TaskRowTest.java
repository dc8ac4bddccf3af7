package io.claudeflow.swarm.jobs.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.kube.KubeObject;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TaskRowTest {
    @ParameterizedTest
    @ValueSource(strings = {"Invalid", "NotAvailable"})
    void aRefusedTaskIsNotShownAsPending(String reason) throws JsonProcessingException {
        var task = new KubeObject((ObjectNode) new ObjectMapper().readTree(
                """
                        {"metadata": {"name": "t"},
                         "status": {"phase": "Pending", "conditions": [{"type": "Accepted", "status": "False", "reason": "%s"}]}}
                        """
                        .formatted(reason)));

        assertEquals("Refused", TaskRow.ofResource(task, "").phase());
    }
}
