package io.claudeflow.swarm.cli.job;

import io.claudeflow.swarm.cli.llm.ModelArguments;
import io.claudeflow.swarm.cli.task.submit.ModelNameOption;
import io.claudeflow.swarm.client.selection.SwarmSelection;
import io.claudeflow.swarm.jobs.models.WantedModel;
import io.claudeflow.swarm.jobs.run.ModelSwarm;
import io.claudeflow.swarm.jobs.run.SwarmSource;
import io.claudeflow.swarm.localswarm.up.JobStart;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that name the models of a job. */
public final class ModelOptions {
    private final ModelArguments arguments = new ModelArguments();

    @Mixin
    private ModelNameOption names = new ModelNameOption(arguments::names);

    @Option(names = "--endpoint", paramLabel = "URL", description = "Any compatible server for the --model before it.")
    void endpoints(List<String> all) {
        arguments.endpoints(all);
    }

    @Option(names = "--key-env", paramLabel = "NAME", description = "The environment variable with the key for the --model before it.")
    void keyVariables(List<String> all) {
        arguments.keyVariables(all);
    }

    @Option(names = "--context", paramLabel = "TOKENS", description = "The size of the context of the --model before it, for servers that cut long prompts. The swarm remembers it. Default: Ollama is asked.")
    void contexts(List<String> all) {
        arguments.contexts(all);
    }

    /** The names as they were typed, for a dry run. Throws Invalid. */
    List<String> typedNames() {
        return arguments.models().stream().map(WantedModel::name).toList();
    }

    /** @param selected names of the swarm's models that replace the options for one job, and connect nothing; empty: none */
    public SwarmSource source(SwarmSelection where, List<String> selected) {
        return caller -> {
            // Overlapping calls of the MCP server take turns here.
            synchronized (this) {
                var wanted = arguments.models();
                return new ModelSwarm(where, wanted, wanted.isEmpty() ? arguments.contextOfDefault() : null, selected,
                        data -> new JobStart(caller, data)).prepare(caller);
            }
        };
    }
}
