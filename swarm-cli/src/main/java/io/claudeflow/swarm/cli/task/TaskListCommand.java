package io.claudeflow.swarm.cli.task;

import io.claudeflow.swarm.cli.options.DurationConverter;
import io.claudeflow.swarm.cli.options.NamespaceOptions;
import io.claudeflow.swarm.cli.options.PersonOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.resource.ListPrinter;
import io.claudeflow.swarm.cli.resource.Output;
import io.claudeflow.swarm.cli.resource.OutputConverter;
import io.claudeflow.swarm.cli.resource.WatchPrinter;
import io.claudeflow.swarm.cli.task.history.TaskListPrinter;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.resource.Selection;
import io.claudeflow.swarm.jobs.history.TaskRow;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code swarm task list}. */
@Command(name = "list", aliases = "ls", description = {
    "List SwarmTasks, and the tasks that came over HTTP, gRPC or the bus or from agents.",
    "With --watch, or with the format json, yaml or name, only SwarmTasks are listed.",
    "For example: swarm task list --since 10m --phase Failed"})
public final class TaskListCommand implements Callable<Integer> {
    private static final List<String> PHASES = List.of("Pending", "Running", "Suspended", "Completed", "Failed",
            "Refused", "Cancelled", "Scheduled");

    private final CommandContext context;
    @Mixin
    private PersonOptions by = new PersonOptions();
    @Mixin
    private NamespaceOptions where = new NamespaceOptions();
    @Option(names = {"-w", "--watch"}, description = "Keep printing changes until Ctrl-C.")
    private boolean watch;
    @Option(names = {"-o",
        "--output"}, paramLabel = "FORMAT", defaultValue = "table", converter = OutputConverter.class, description = "${COMPLETION-CANDIDATES}. Default: table.")
    private Output output = Output.TABLE;
    @Option(names = {"-A", "--all-namespaces"}, description = "List across all namespaces.")
    private boolean allNamespaces;

    @Option(names = "--since", paramLabel = "TIME", converter = DurationConverter.class, description = "List only tasks that are unfinished or ended within this time. This includes deleted tasks of the last hour.")
    private @Nullable Duration since;

    @Option(names = "--phase", paramLabel = "PHASE", description = "List only tasks in this phase, for example Failed.")
    private @Nullable String phase;

    @Option(names = {"-l",
        "--selector"}, paramLabel = "LABELS", description = "List only SwarmTasks with these labels.")
    private @Nullable String selector;

    public TaskListCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        Usage.require(phase == null || PHASES.contains(Phrases.capitalized(phase)),
                "--phase " + phase + " is none of " + String.join(", ", PHASES));
        Usage.require(!watch || since == null && phase == null && by.name == null,
                "--watch does not go with --by, --since and --phase; use: swarm events -f --type task");
        var now = Instant.now();
        try (var api = where.server.open(context)) {
            var person = by.of(api);
            Predicate<TaskRow> wanted = task -> task.matches(phase, since == null ? null : now.minus(since))
                    && (person == null || person.equals(task.submittedBy()));
            var namespace = allNamespaces ? null : where.of(api);
            if (!watch && (output == Output.TABLE || output == Output.WIDE)) {
                new TaskListPrinter(context.terminal(), namespace, selector, since, output == Output.WIDE).print(api,
                        wanted);
                return ExitCode.OK;
            }
            var selection = Selection.of(api, List.of("swarmtasks.swarm.claudeflow.io"), namespace, selector);
            return watch
                    ? new WatchPrinter(api, context.terminal()).print(selection, output)
                    : new ListPrinter(api, context.terminal()).objects(selection, output,
                            task -> wanted.test(TaskRow.ofResource(task, "")));
        }
    }
}
