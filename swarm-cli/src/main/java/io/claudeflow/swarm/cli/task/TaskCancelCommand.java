package io.claudeflow.swarm.cli.task;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.cli.adapter.kube.KubeApi;
import io.claudeflow.swarm.cli.adapter.kube.KubeObject;
import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.process.ExitCode;
import io.claudeflow.swarm.cli.task.client.TablePart;
import io.claudeflow.swarm.cli.task.client.TaskEnd;
import io.claudeflow.swarm.cli.task.client.Tasks;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code swarm task cancel}. */
@Command(name = "cancel", description = "Cancel unfinished tasks. 'swarm task retry' runs their remaining steps.")
public final class TaskCancelCommand implements Callable<Integer> {
    private final CommandContext context;
    @Mixin
    private ServiceOptions where = new ServiceOptions();
    @Parameters(arity = "1..*", paramLabel = "TASK", description = "Their names or their UIDs.")
    private List<String> names = List.of();

    public TaskCancelCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        try (var api = where.api(context)) {
            var tasks = new Tasks(api, where.namespace(api));
            for (var name : names) {
                var found = tasks.find(name).orElse(null);
                if (found != null && TablePart.of(found).isPresent()) {
                    cancelTable(api, tasks, found);
                } else if (found == null) {
                    var task = where.named(api, name);
                    try (var hivemind = ServiceOptions.hivemind(api, task.swarm())) {
                        var state = hivemind.post(task.path() + "/cancel", JsonNodeFactory.instance.objectNode());
                        context.terminal()
                                .line(name + " is "
                                        + (state.has("finishedAt") ? state.path("phase").asText() : "being cancelled"));
                    }
                } else if (tasks.cancel(name)) {
                    context.terminal().line("swarmtask.swarm.claudeflow.io/" + name + " cancelled");
                } else {
                    context.terminal().say("swarmtask/" + name + " has ended already");
                }
            }
            return ExitCode.OK;
        }
    }

    private void cancelTable(KubeApi api, Tasks tasks, KubeObject part) {
        var parts = TablePart.all(api, part);
        int count = TablePart.of(part).orElseThrow().count();
        var running = parts.stream().filter(task -> TaskEnd.of(task).isEmpty()).toList();
        if (running.isEmpty() && parts.size() == count) {
            context.terminal().say("the table of swarmtask/" + part.name() + " has ended already");
            return;
        }
        TablePart.markCancelled(api, part, true);
        for (var task : running) {
            if (tasks.cancel(task.name())) {
                context.terminal().line("swarmtask.swarm.claudeflow.io/" + task.name() + " cancelled");
            }
        }
        context.terminal().say("The whole table is cancelled, so no further one of its " + count + " parts starts.");
    }
}
