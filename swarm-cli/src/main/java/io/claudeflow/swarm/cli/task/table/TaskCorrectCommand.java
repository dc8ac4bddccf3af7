package io.claudeflow.swarm.cli.task.table;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.jobs.corrections.Answers;
import io.claudeflow.swarm.jobs.table.results.EditRequest;
import io.claudeflow.swarm.jobs.table.results.ItemEdits;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm task correct}. */
@Command(name = "correct", description = {
    "Correct or confirm values in the table of a task. They win over the model in all your tables with that document or row.",
    "", "  swarm task correct TASK --item a.pdf total=118.40 'lines[2].amount=20'",
    "  swarm task correct TASK --item b.pdf --confirm"})
public final class TaskCorrectCommand implements Callable<Integer> {
    private static final int MAX_INPUT_BYTES = 32 << 20;

    private final CommandContext context;

    @Mixin
    private ServiceOptions where = new ServiceOptions();

    @Parameters(index = "0", paramLabel = "TASK", description = "Its name or its UID.")
    private String name = "";

    @Parameters(index = "1..*", paramLabel = "FIELD=VALUE", description = "The right value of a field; nothing after the sign empties it. Elements of a list are counted from 0.")
    private List<String> words = new ArrayList<>();

    @Option(names = "--item", paramLabel = "NAME", description = "The name of the document, or the number of the input row.")
    private @Nullable String item;

    @Option(names = "--subtask", paramLabel = "NAME", description = "The subtask of the items, if several have them.")
    private @Nullable String subtask;

    @Option(names = "--confirm", description = "Confirm all other values of the item as they are, or only the fields that are named without a value.")
    private boolean confirm;

    @Option(names = "--undo", description = "Retract the corrections of the item, or only those of the fields that are named.")
    private boolean undo;

    @Option(names = "--from", paramLabel = "FILE", description = "Read many items as JSON Lines, such as {\"item\": \"a.pdf\", \"values\": {\"total\": 118.4}, \"confirm\": true}; - is standard input.")
    private @Nullable String from;

    @Option(names = "--json", description = "Print what was stored, and the warnings, as JSON.")
    private boolean json;

    public TaskCorrectCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        var requests = requests();
        var terminal = context.terminal();
        try (var api = where.api(context)) {
            var task = where.working(api, name);
            var stored = new ItemEdits(requests, subtask).store(api, task, terminal);
            terminal.say(stored.isEmpty()
                    ? "Nothing has changed."
                    : "Stored: " + stored.summary() + ". To get the table: swarm task items " + task.name()
                            + " --output FILE" + api.selection(task.swarm().namespace()));
            if (json) {
                var report = stored.addCounts(JsonNodeFactory.instance.objectNode());
                terminal.warnings().forEach(report.putArray("warnings")::add);
                terminal.line(Answers.text(report));
            }
        }
        return ExitCode.OK;
    }

    private List<EditRequest> requests() {
        Usage.require(!confirm || !undo, "--confirm does not go with --undo");
        if (from != null) {
            Usage.require(item == null && words.isEmpty() && !undo,
                    "--from goes with neither --item, --undo nor fields");
            return EditRequest.ofLines(new String(context.read(from, MAX_INPUT_BYTES), StandardCharsets.UTF_8),
                    confirm);
        }
        Usage.require(item != null, "name the item with --item, or give many with --from");
        Usage.require(confirm || undo || !words.isEmpty(), "give FIELD=VALUE, --confirm or --undo");
        return List.of(EditRequest.of(String.valueOf(item), words, confirm, undo));
    }
}
