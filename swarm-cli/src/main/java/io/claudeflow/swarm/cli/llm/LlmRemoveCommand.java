package io.claudeflow.swarm.cli.llm;

import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.jobs.models.ModelSetting;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code swarm llm remove}. */
@Command(name = "remove", description = {"Remove a language model that is not a default of the swarm.",
    "Tasks that have selected it fail at their next step. The Secret with its key stays."})
public final class LlmRemoveCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private ServiceOptions where = new ServiceOptions();

    @Parameters(paramLabel = "MODEL", description = "Its name, as 'swarm status' shows it.")
    private String name = "";

    public LlmRemoveCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        try (var api = where.api(context)) {
            new ModelSetting(api).remove(where.cluster(api), name);
            context.terminal().line("The model " + name + " is removed.");
            return ExitCode.OK;
        }
    }
}
