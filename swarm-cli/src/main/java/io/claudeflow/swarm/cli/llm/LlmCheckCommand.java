package io.claudeflow.swarm.cli.llm;

import io.claudeflow.swarm.cli.adapter.kube.KubeApi;
import io.claudeflow.swarm.cli.adapter.kube.KubeObject;
import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.process.ExitCode;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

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

    public LlmCheckCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        try (var api = where.api(context)) {
            return check(api, where.cluster(api), type, context);
        }
    }

    static int check(KubeApi api, KubeObject cluster, @Nullable String type, CommandContext context)
            throws InterruptedException {

        var ready = cluster.condition("LlmReady")
                .orElseThrow(() -> new SwarmException(ErrorCode.INVALID,
                        ModelSetting.missing(cluster)));
        context.terminal().say("LlmReady is " + ready.status() + ": " + ready.message());
        if (!ready.status().equals("True") && !ready.reason().equals("Invalid")) {
            return ExitCode.FAILED;
        }
        context.terminal().say("Calling the model…");
        try (var hivemind = ServiceOptions.hivemind(api, cluster)) {
            var check = ModelCheck.run(hivemind, type);
            context.terminal().line(check.message());
            return check.passed() ? ExitCode.OK : ExitCode.FAILED;
        }

    }
}
