package io.claudeflow.swarm.cli.task.submit;

import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.task.result.TaskOutput;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.client.task.Tasks;
import io.claudeflow.swarm.jobs.input.Uploader;
import io.claudeflow.swarm.jobs.submit.FollowUp;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm task continue}. */
@Command(name = "continue", description = {
    "Go on with the conversation and the files of a completed task, in a new task with the same settings.",
    "Its diff is against the first inputs, and its commit goes to the same pull request. With --wait it prints and exits as 'swarm task submit --wait' does."})
public final class TaskContinueCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private ServiceOptions where = new ServiceOptions();

    @Parameters(index = "0", paramLabel = "TASK", description = "Its name. The new task is called TASK-2, the one after that TASK-3, and so on.")
    private String name = "";

    @Parameters(index = "1", paramLabel = "TEXT", description = "The next message to the model.")
    private String text = "";

    @Option(names = {"-w", "--wait"}, description = "Wait until the task has ended.")
    private boolean wait;

    public TaskContinueCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        try (var api = where.api(context)) {
            var task = where.working(api, name);
            var tasks = new Tasks(api, where.namespace(api));
            try (var memory = Services.memory(api, task.swarm());
                    var ledger = Services.ledger(api, task)) {
                return new TaskOutput(api, context.terminal()).submitted(task.swarm(),
                        new FollowUp(new Uploader(memory, context.terminal())).submit(tasks, task, ledger,
                                text),
                        true, wait, null);
            } catch (IOException e) {
                throw new SwarmException(ErrorCode.NOT_FOUND,
                        "the files of " + name + " cannot be read: " + e.getMessage(), e);
            }
        }
    }
}
