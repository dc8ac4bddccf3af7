package io.claudeflow.swarm.cli.task;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.client.task.TablePart;
import io.claudeflow.swarm.client.task.Tasks;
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
                if (found == null) {
                    var task = where.named(api, name);
                    try (var hivemind = Services.hivemind(api, task.swarm())) {
                        var state = hivemind.post(task.path() + "/cancel", JsonNodeFactory.instance.objectNode());
                        context.terminal()
                                .line(name + " is "
                                        + (state.has("finishedAt") ? state.path("phase").asText() : "being cancelled"));
                    }
                } else if (tasks.cancel(name)) {
                    context.terminal().line("swarmtask.swarm.claudeflow.io/" + name + " cancelled");
                    TablePart.of(found)
                            .ifPresent(part -> context.terminal()
                                    .say("That covers all " + part.count() + " parts of its table."));
                } else {
                    context.terminal().say("swarmtask/" + name + " has ended already");
                }
            }
            return ExitCode.OK;
        }
    }
}
