package io.claudeflow.swarm.jobs.patch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.task.LedgerTask;
import io.claudeflow.swarm.kit.bus.Json;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DivisionProgressTest {
    private static final String DIVIDED = """
            {"division": {"coordinator": "Completed", "merge": "candidate/0",
              "budget": {"cost": 5, "currency": "USD", "grown": true},
              "parts": [{"name": "part/0", "files": ["a.py", "b.py", "c.py", "a/folder/with/a/rather/long/name/*"], "findings": 30, "phase": "Running"},
                        {"name": "part/1", "files": ["e\\u001b.py"], "findings": 1, %s}]}}""";
    private static final String RUNS = "\"phase\": \"Running\", \"tokens\": 1200, \"cost\": 0.25";
    private static final String ENDED = "\"phase\": \"Completed\"";

    private final List<String> said = new ArrayList<>();

    /** @param rows the lines that a terminal can show; 0: the listener is a log */
    private DivisionProgress progress(int rows) {
        return new DivisionProgress(new Listener() {
            @Override
            public void say(String message) {
                said.add(message);
            }

            @Override
            public void warn(String warning) {
                said.add(warning);
            }

            @Override
            public boolean showsProgress() {
                return rows > 0;
            }

            @Override
            public int maxProgressLines() {
                return rows > 0 ? rows : Integer.MAX_VALUE;
            }
        });
    }

    private static LedgerTask.State state(String json) {
        return new LedgerTask.State(Json.read(json, JsonNode.class), List.of());
    }

    @Test
    void aLogGetsThePlanTheBudgetAndTheEndOfEachPartOnce() {
        var progress = progress(0);

        for (var second : List.of(RUNS, RUNS, ENDED, ENDED + ", \"leftOut\": \"it conflicts\", \"partly\": true")) {
            var _ = progress.report(state(DIVIDED.formatted(second)), false);
        }

        assertEquals(List.of("The work is divided into 2 parts, which run side by side.",
                "budget: $5.00 with 2 parts; --max-cost sets a limit that does not grow",
                "part/0 has 30 findings in a.py, b.py, c.py and 1 more", "part/1 has 1 finding in e .py",
                "part/1: Completed", "part/1 is partly left out, because it conflicts."), said);
    }

    @Test
    void aTerminalShowsThePartsThatWorkAsFarAsItHasRoom() {
        var state = state(DIVIDED.formatted(RUNS));

        assertEquals(List.of("part/0: Running; 30 findings in a.py, b.py, c.py and 1 more",
                "part/1: Running, 1,200 tokens, 0.25; 1 finding in e .py"), progress(2).report(state, false));
        assertEquals(List.of("… and 2 more parts"), progress(1).report(state, false));
    }

    @Test
    void aCoordinatorWithoutPartsSaysWhatHasBecomeOfIt() {
        var progress = progress(24);
        var undivided = "{\"division\": {\"coordinator\": \"%s\", \"parts\": []}}";

        assertEquals(List.of("A coordinator divides the work …"),
                progress.report(state(undivided.formatted("Running")), false));
        assertEquals(List.of(), progress.report(state(undivided.formatted("Completed")), false));
        assertEquals(List.of("The coordinator has kept the work in one part."), said);
    }
}
