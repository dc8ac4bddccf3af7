package io.claudeflow.swarm.cli.llm;

import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.jobs.models.ModelCheck;
import io.claudeflow.swarm.jobs.models.ModelList;
import io.claudeflow.swarm.jobs.models.ModelSetting;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm llm}. Each annotated method is a command. */
@Command(description = "Connect language models to a swarm, and check them.")
public record LlmCommands(CommandContext context) {
    @Command(name = "check", description = {
        "Make one small call of the language model with a tool, and say what to change if it fails.",
        "The call takes the same path as a task's. The tool does not run."})
    int check(@Mixin ServiceOptions where,
            @Option(names = "--type", paramLabel = "TYPE", description = "Check the model of this type of agent. Default: that of any agent.") @Nullable String type,
            @Parameters(paramLabel = "MODEL", arity = "0..*", description = "Check these of the swarm's models. Default: its default models.") @Nullable List<String> names)
            throws InterruptedException {
        try (var api = where.api(context)) {
            var cluster = where.cluster(api);
            var list = new ModelList(cluster);
            var named = Objects.requireNonNullElse(names, List.<String>of());
            return checkModels(api, cluster, type,
                    named.isEmpty() && type == null ? list.defaults() : list.select(named));
        }
    }

    /** @param models names from {@code spec.languageModels}; empty: the agents' own model */
    int checkModels(KubeApi api, KubeObject cluster, @Nullable String type, List<String> models)
            throws InterruptedException {
        var ready = cluster.condition("LlmReady")
                .orElseThrow(() -> new SwarmException(ErrorCode.INVALID,
                        ModelSetting.missing(cluster)));
        var summary = new ModelList(cluster).summary();
        if (!summary.isEmpty()) {
            context.terminal().say("Models: " + summary);
        }
        context.terminal().say("LlmReady is " + ready.status() + ": " + ready.message());
        if (!ready.status().equals("True") && !ready.reason().equals("Invalid")) {
            return ExitCode.FAILED;
        }
        try (var hivemind = Services.hivemind(api, cluster)) {
            boolean passed = true;
            for (var model : models.isEmpty() ? Collections.<@Nullable String>singletonList(null) : models) {
                context.terminal().say("Calling " + Objects.requireNonNullElse(model, "the model") + "…");
                var check = ModelCheck.run(hivemind, type, model);
                context.terminal().line(check.message());
                passed &= check.passed();
            }
            return passed ? ExitCode.OK : ExitCode.FAILED;
        }
    }

    @Command(name = "remove", description = {"Remove a language model that is not a default of the swarm.",
        "Tasks that have selected it fail at their next step. The Secret with its key stays."})
    void remove(@Mixin ServiceOptions where,
            @Parameters(paramLabel = "MODEL", description = "Its name, as 'swarm status' shows it.") String name) {
        try (var api = where.api(context)) {
            new ModelSetting(api).remove(where.cluster(api), name);
            context.terminal().line("The model " + name + " is removed.");
        }
    }
}
