package io.claudeflow.swarm.cli.task.table;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.cli.terminal.Columns;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.mesh.agent.ExitMessage;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import java.util.ArrayList;
import java.util.List;

/** Prints the runs of a task's subtasks, as the hive-mind lists them. */
final class ItemTable {
    private ItemTable() {}

    /** @param wide false: cells are cut to fit, and agents have their short names */
    public static void print(Terminal terminal, List<JsonNode> items, boolean wide) {
        boolean oneSubtask = items.stream().map(item -> item.path("subtask")).distinct().count() == 1
                && !StepKey.isOfVote(items.getFirst().path("step").asText());
        var rows = new ArrayList<List<String>>();
        rows.add(List.of("ITEM", "PHASE", "AGENT", "TOOK", "RESULT OR ERROR"));
        for (var item : items) {
            var subtask = item.path("subtask").asText();
            var agent = item.path("agent").asText();
            rows.add(List.of(
                    item.has("item") ? (oneSubtask ? "" : subtask + "/") + item.path("item").asText() : subtask,
                    item.path("phase").asText(),
                    wide ? agent : agent.replaceFirst(".*-([^-]+-[0-9]+)$", "$1"), item.path("duration").asText(),
                    item.has("duplicateOf")
                            ? "the same content as " + item.path("duplicateOf").asText()
                            : item.has("message")
                                    ? ExitMessage.shortened(item.path("message").asText())
                                    : (item.has("warnings") ? "(warning) " : "") + item.path("result").asText()));
        }
        Columns.printFitting(terminal, rows, wide);
        terminal.say(Phrases.counted(items.stream().map(item -> item.path("phase").asText()).toList()));
    }
}
