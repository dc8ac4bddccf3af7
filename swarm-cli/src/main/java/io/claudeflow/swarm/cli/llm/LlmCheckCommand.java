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
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm llm check}. */
@Command(name = "check", description = {
    "Make one small call of the language model with a tool, and say what to change if it fails.",
    "The call takes the same path as a task's. The tool does not run."})
public final class LlmCheckCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private ServiceOptions where = new ServiceOptions();

    @Option(names = "--type", paramLabel = "TYPE", description = "Check the model of this type of agent. Default: that of any agent.")
    private @Nullable String type;

    @Parameters(paramLabel = "MODEL", arity = "0..*", description = "Check these of the swarm's models. Default: its default models.")
    private List<String> names = List.of();

    public LlmCheckCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        try (var api = where.api(context)) {
            var cluster = where.cluster(api);
            var list = new ModelList(cluster);
            return check(api, cluster, type, names.isEmpty() && type == null ? list.defaults() : list.select(names),
                    context);
        }
    }

    /** @param models names from {@code spec.languageModels}; empty: the agents' own model */
    static int check(KubeApi api, KubeObject cluster, @Nullable String type, List<String> models,
            CommandContext context)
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
}
