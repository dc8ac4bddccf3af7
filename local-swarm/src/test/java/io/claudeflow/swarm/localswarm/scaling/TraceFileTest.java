package io.claudeflow.swarm.localswarm.scaling;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.claudeflow.swarm.autoscaler.simulation.Trace;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.tables.table.CsvOptions;
import io.claudeflow.swarm.tables.table.CsvTable;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TraceFileTest {
    private static Trace read(String text) {
        return TraceFile.read(
                new CsvTable("f", text.getBytes(StandardCharsets.UTF_8), new CsvOptions(null, null), _ -> {}), null,
                null);
    }

    @ParameterizedTest
    @ValueSource(strings = {"arrival,duration\n100,1.5\n160,3\n",
        "\"Arrival\";\"Duration\"\r\n160;3\r\n100;1,5\r\n;\r\n", "100\t1.5\n\n 160 \t 3",
        "1790000000000,1.5\n1790000060000,3", "1.5,1790000000\n3,1790000060",
        "\uFEFFtimestamp,duration\n2030-01-01T10:00:00Z,1.5\n2030-01-01T10:01:00Z,3",
        "id,duration_ms,user,start\n7,1500,ada,0\n8,3000,bob,60", "duration,arrival\n\"1,5\",0\n3,60",
        "start,end\n10:00:00,10:00:01.5\n10:01:00,10:01:03",
        "start,duration\n47496.5,1.5\n47496.500694444,3", "arrival,duration\n47496.000,1.5\n47556.000,3"})
    void theUsualWaysToSaveATraceGiveTheSameOne(String text) {
        assertEquals(List.of(new Trace.Arrival(0, 1.5), new Trace.Arrival(60, 3)), read(text).steps());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1,", "1,-2", "1,2d", "1,5,3", "0,1\n1e9,1", "999\t8\n1,001\t8", "0,1\n,2"})
    void anythingElseIsRefused(String text) {
        assertEquals(ErrorCode.INVALID, assertThrows(SwarmException.class, () -> read(text)).code());
    }
}
