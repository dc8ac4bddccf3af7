package io.claudeflow.swarm.cli.task;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.api.v1alpha1.task.JobLabel;
import io.claudeflow.swarm.cli.options.NamespaceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.task.Jobs;
import io.claudeflow.swarm.client.task.TablePart;
import io.claudeflow.swarm.client.task.TaskPaths;
import io.claudeflow.swarm.client.task.Tasks;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code swarm task keep}. */
@Command(name = "keep", description = {"Keep jobs and their inputs until you delete them.",
    "Otherwise a job expires 30 days after its patch or table was applied, written or downloaded.",
    "Its inputs give way earlier when room is needed."})
public final class TaskKeepCommand implements Callable<Integer> {
    private final CommandContext context;
    @Mixin
    private NamespaceOptions where = new NamespaceOptions();
    @Parameters(arity = "1..*", paramLabel = "TASK", description = "The names of the tasks. One part of a table stands for all its parts.")
    private List<String> names = List.of();

    public TaskKeepCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        try (var api = where.server.open(context)) {
            var tasks = new Tasks(api, where.of(api));
            for (var task : names.stream()
                    .map(tasks::get)
                    .flatMap(named -> TablePart.all(api, named).stream())
                    .toList()) {
                var patch = JsonNodeFactory.instance.objectNode();
                patch.putObject("spec").putNull("ttlSecondsAfterFinished");
                // A job of release 0.5.0 has no expiry, and keeps its inputs only once it has the label.
                Jobs.kind(task).ifPresent(kind -> patch.withObject("/metadata/labels").put(JobLabel.NAME, kind));
                api.patch(TaskPaths.one(task.namespace(), task.name()), patch);
                context.terminal().line("swarmtask.swarm.claudeflow.io/" + task.name() + " kept");
            }
            return ExitCode.OK;
        }
    }
}
