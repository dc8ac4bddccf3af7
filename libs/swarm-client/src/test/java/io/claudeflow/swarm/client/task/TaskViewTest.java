package io.claudeflow.swarm.client.task;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.List;
import org.junit.jupiter.api.Test;

class TaskViewTest {
    @Test
    void callsThatHaveMissedTheFlexTierAreReported() {
        var status = JsonNodeFactory.instance.objectNode();
        var models = status.putObject("usage").putArray("models");
        models.addObject().put("model", "small (flex)");
        assertEquals(List.of(), TaskView.ofHttp("uid", status).costWarnings());

        models.addObject().put("model", "small (full price)");
        assertEquals(List.of(
                "the provider has not confirmed the flex tier for some calls of small, so they count at the full price"),
                TaskView.ofHttp("uid", status).costWarnings());
    }
}
