package io.claudeflow.swarm.jobs.table.runs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StoredFieldTest {
    private final List<JsonNode> runs = Stream.of("a", "b", "c", "d")
            .<JsonNode>map(
                    key -> JsonNodeFactory.instance.objectNode().put("resultKey", key).put("resultTruncated", true))
            .toList();
    private final List<String> warnings = new ArrayList<>();

    private List<Boolean> truncated() {
        return runs.stream().map(run -> run.path("resultTruncated").asBoolean()).toList();
    }

    @Test
    void theResultsBeyondTheLimitAreCountedInAWarning() throws InterruptedException {
        StoredField.RESULT.complete(runs, _ -> new byte[32 << 20], warnings::add);

        assertEquals(List.of(false, false, true, true), truncated());
        assertEquals(
                List.of("the result is cut for 2 items: the long results have more than 64 MiB together; split the task"),
                warnings);
    }

    @Test
    void aMissingResultIsSkippedButAMemoryThatIsAwayIsAskedOnce() throws InterruptedException {
        var asked = new ArrayList<String>();

        StoredField.RESULT.complete(runs, key -> {
            asked.add(key);
            return switch (key) {
                case "a" -> throw new SwarmException(ErrorCode.NOT_FOUND, "there is no such entry");
                case "b" -> new byte[1];
                default -> throw new SwarmException(ErrorCode.UNAVAILABLE, "the memory does not answer");
            };
        }, warnings::add);

        assertEquals(List.of("a", "b", "c"), asked);
        assertEquals(List.of(true, false, true, true), truncated());
        assertEquals(List.of("the result is cut for 3 items: the memory does not answer"), warnings);
    }
}
