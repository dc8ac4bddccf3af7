package io.claudeflow.swarm.jobs.table.runs;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReadAheadTest {
    private static byte[] value(String key) {
        return new byte[]{Byte.parseByte(key)};
    }

    @Test
    void onlyMissingEntriesAndThoseOfARefusedBatchAreReadSingly() throws InterruptedException {
        var keys = IntStream.range(0, 66).mapToObj(String::valueOf).toList();
        var singly = new ArrayList<String>();
        var memory = new ReadAhead(keys, some -> {
            if (some.contains("65")) {
                throw new SwarmException(ErrorCode.TOO_LARGE, "read fewer at once");
            }
            return some.stream()
                    .filter(key -> !key.equals("7"))
                    .collect(Collectors.toMap(key -> key, ReadAheadTest::value));
        }, key -> {
            singly.add(key);
            return value(key);
        });

        for (var key : keys) {
            assertArrayEquals(value(key), memory.get(key));
        }
        assertEquals(List.of("7", "64", "65"), singly);
    }
}
