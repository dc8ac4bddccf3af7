package io.claudeflow.swarm.cli.task;

import io.claudeflow.swarm.cli.options.DurationConverter;
import io.claudeflow.swarm.cli.options.NamespaceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.kube.SwarmObjects;
import io.claudeflow.swarm.client.task.TablePart;
import io.claudeflow.swarm.client.task.TaskEnd;
import io.claudeflow.swarm.client.task.Tasks;
import io.claudeflow.swarm.jobs.history.TaskRow;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm task delete}. */
@Command(name = "delete", description = {
    "Delete SwarmTasks with their logs and files, by name or by phase and age. This cannot be undone.",
    "For example: swarm task delete --phase Completed --older-than 7d"})
public final class TaskDeleteCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private NamespaceOptions where = new NamespaceOptions();

    @Parameters(arity = "0..*", paramLabel = "TASK", description = "The names of the tasks. A schedule is deleted only by its name.")
    private List<String> names = List.of();

    @Option(names = "--phase", split = ",", paramLabel = "PHASE", description = "Only tasks in these phases: ${COMPLETION-CANDIDATES}.")
    private List<Phase> phases = List.of();

    @Option(names = "--older-than", paramLabel = "TIME", converter = DurationConverter.class, description = "Only tasks that ended longer ago. With --phase, a task that has not ended counts from its creation.")
    private @Nullable Duration olderThan;

    @Option(names = {"-l",
        "--selector"}, paramLabel = "LABELS", description = "Instead of names: only tasks with these labels.")
    private String selector = "";

    @Option(names = "--dry-run", description = "Only print which tasks would be deleted.")
    private boolean dryRun;

    /** Spelled as in a status. */
    enum Phase {
        Pending,
        Running,
        Suspended,
        Completed,
        Failed,
        Refused,
        Cancelled
    }

    public TaskDeleteCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        Usage.require(
                names.isEmpty() ? !phases.isEmpty() || olderThan != null || !selector.isEmpty() : selector.isEmpty(),
                "either name the tasks, or choose them with --selector, --phase or --older-than");
        try (var api = where.server.open(context)) {
            var tasks = new Tasks(api, where.of(api));
            var candidates = names.isEmpty()
                    ? SwarmObjects.list(api, where.of(api), "swarmtasks", Map.of("labelSelector", selector))
                            .stream()
                            .filter(task -> !task.json().path("spec").has("schedule"))
                    : names.stream().map(tasks::get);
            var chosen = withoutPartsInUse(candidates.toList());
            for (var task : chosen) {
                if (!dryRun) {
                    tasks.delete(task);
                }
                context.terminal()
                        .line("swarmtask.swarm.claudeflow.io/" + task.name() + " deleted"
                                + (dryRun ? " (dry run)" : ""));
            }
            if (!dryRun && !names.isEmpty()) {
                chosen.stream()
                        .flatMap(task -> TablePart.of(task).stream())
                        .map(TablePart::table)
                        .distinct()
                        .filter(table -> !TablePart.all(api, where.of(api), table)
                                .stream()
                                .map(KubeObject::name)
                                .allMatch(names::contains))
                        .forEach(table -> context.terminal()
                                .say("Its table has further parts. To delete them all: swarm task delete --selector "
                                        + TablePart.LABEL + "=" + table + api.selection(where.of(api))));
            }
            if (chosen.isEmpty()) {
                context.terminal().say("No SwarmTask matches.");
            }
            return ExitCode.OK;
        }
    }

    /** Deleting a part cancels its table, so a choice by phase or age spares the parts of a table whose work goes on. */
    private List<KubeObject> withoutPartsInUse(List<KubeObject> listed) {
        var byMatch = listed.stream().collect(Collectors.partitioningBy(task -> matches(TaskRow.ofResource(task, ""))));
        var inUse = byMatch.getOrDefault(false, List.of())
                .stream()
                .filter(task -> TaskEnd.of(task).isEmpty())
                .flatMap(task -> TablePart.of(task).stream())
                .map(TablePart::table)
                .collect(Collectors.toSet());
        var chosen = new ArrayList<KubeObject>();
        for (var task : byMatch.getOrDefault(true, List.of())) {
            if (TablePart.of(task).filter(part -> inUse.contains(part.table())).isPresent()) {
                context.terminal().say("swarmtask/" + task.name() + " stays, because its table has not ended.");
            } else {
                chosen.add(task);
            }
        }
        return chosen;
    }

    private boolean matches(TaskRow task) {
        boolean inPhase = phases.isEmpty()
                ? olderThan == null || task.ended() != null
                : phases.stream().anyMatch(phase -> phase.name().equals(task.phase()));
        return inPhase && (olderThan == null || task.time().isBefore(Instant.now().minus(olderThan)));
    }
}
