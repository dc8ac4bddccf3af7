package io.claudeflow.swarm.cli.command;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.cli.adapter.yaml.Documents;
import io.claudeflow.swarm.cli.items.ItemCsv;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.process.ExitCode;
import io.claudeflow.swarm.cli.task.ItemTable;
import io.claudeflow.swarm.cli.terminal.Phrases;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm task items}. */
@Command(name = "items", description = "List every item, subtask, candidate and check of a task with its phase, agent, duration, and result or error.")
public final class TaskItemsCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private CommonOptions common = new CommonOptions();

    @Mixin
    private ServiceOptions where = new ServiceOptions();

    @Parameters(paramLabel = "TASK", description = "Its name or its UID.")
    private String name = "";

    @Option(names = "--subtask", paramLabel = "NAME", description = "List only the items of this subtask.")
    private @Nullable String subtask;

    @Option(names = "--phase", paramLabel = "PHASE", description = "List only items and subtasks in this phase, for example Failed.")
    private @Nullable String phase;

    @Option(names = {"-o",
        "--output"}, paramLabel = "FORMAT", description = "table, wide (a table without truncation), json, or csv (with a column for each field of JSON results). Default: table.")
    private Format output = Format.table;

    /** Output formats, spelled as on the command line. */
    enum Format {
        table, wide, json, csv
    }

    public TaskItemsCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        var terminal = context.terminal();
        try (var api = where.api(context)) {
            var task = where.named(api, name);
            var runs = TaskOutput.runs(api, task, query());
            if (output == Format.json) {
                terminal.line(Documents.json(JsonNodeFactory.instance.arrayNode()
                        .addAll(new TaskOutput(api, terminal).whole(task, runs).runs())));
            } else if (output == Format.csv) {
                ItemCsv.lines(new TaskOutput(api, terminal).whole(task, runs)).forEach(terminal::line);
            } else if (runs.isEmpty()) {
                terminal.say(phase == null ? name + " has no subtasks." : "No item is " + phase + ".");
            } else {
                ItemTable.print(terminal, runs, output == Format.wide);
            }
        }
        return ExitCode.OK;
    }

    private Map<String, String> query() {
        var query = new HashMap<String, String>();
        Optional.ofNullable(subtask).ifPresent(value -> query.put("subtask", value));
        Optional.ofNullable(phase).ifPresent(value -> query.put("phase", Phrases.capitalized(value)));
        return query;
    }
}
