package io.claudeflow.swarm.cli.task.table;

import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.task.table.ItemsPrinter.Format;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.jobs.table.file.TableFile;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm task items}. */
@Command(name = "items", description = "List every item, subtask, candidate and check of a task with its phase, agent, duration, and result or error. For a task with repositories, list each repository or issue with its task, tokens and pull request.")
public final class TaskItemsCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private ServiceOptions where = new ServiceOptions();

    @Parameters(paramLabel = "TASK", description = "Its name or its UID.")
    private String name = "";

    @Option(names = "--subtask", paramLabel = "NAME", description = "List only the items of this subtask.")
    private @Nullable String subtask;

    @Option(names = "--phase", paramLabel = "PHASE", description = "List only items, subtasks and repositories in this phase, for example Failed.")
    private @Nullable String phase;

    @Option(names = {"-o",
        "--output"}, paramLabel = "FORMAT|FILE", description = "table, wide (a table without truncation), json, csv (with a column for each field of JSON results), or a .csv, .xlsx or .jsonl file for that table. Default: table, and csv with --explode.")
    private @Nullable String formatOrFile;

    @Mixin
    private ExplodeOption list = new ExplodeOption();

    public TaskItemsCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        var explode = list.explode;
        var target = Objects.requireNonNullElse(formatOrFile, (explode == null ? Format.table : Format.csv).name());
        var file = TableFile.isName(target) ? new TableFile(context.resolve(Path.of(target))) : null;
        var output = file != null
                ? Format.csv
                : Stream.of(Format.values())
                        .filter(format -> format.name().equalsIgnoreCase(target))
                        .findFirst()
                        .orElseThrow(() -> new SwarmException(ErrorCode.INVALID, "--output is '" + target
                                + "', but has to be table, wide, json, csv, or a .csv, .xlsx or .jsonl file"));
        Usage.require(explode == null || output == Format.csv,
                "--explode needs -o csv, or a .csv, .xlsx or .jsonl file");
        try (var api = where.api(context)) {
            new ItemsPrinter(context.terminal(), output, subtask, phase, explode, file).print(api,
                    where.named(api, name));
        }
        return ExitCode.OK;
    }
}
