package io.claudeflow.swarm.cli.job;

import io.claudeflow.swarm.cli.adapter.kube.KubeApi;
import io.claudeflow.swarm.cli.adapter.kube.KubeObject;
import io.claudeflow.swarm.cli.llm.ModelChoice;
import io.claudeflow.swarm.cli.llm.ModelConnection;
import io.claudeflow.swarm.cli.llm.ModelOffers;
import io.claudeflow.swarm.cli.llm.ModelSetting;
import io.claudeflow.swarm.cli.local.KubeTarget;
import io.claudeflow.swarm.cli.local.SwarmSelection;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.task.client.Clusters;
import io.claudeflow.swarm.cli.terminal.Phrases;
import io.claudeflow.swarm.cli.up.AutoStart;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.nio.file.Files;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Names the model of a job, and makes the selected swarm ready for it. */
public final class ModelOptions {
    private static final Duration MODEL_TIMEOUT = Duration.ofMinutes(30);

    @Option(names = "--model", paramLabel = "PROVIDER/MODEL", description = "Connect this model if the swarm has none, as 'swarm llm use' does. With --endpoint, give only its name.")
    private @Nullable String model;
    @Option(names = "--endpoint", paramLabel = "URL", description = "Any compatible server for --model.")
    private @Nullable String endpoint;
    @Option(names = "--key-env", paramLabel = "NAME", description = "The environment variable with the key for --model.")
    private @Nullable String keyVariable;

    /**
     * Starts the local swarm if it is selected and does not run, connects the model, and prints both. Call it after the other options have
     * been checked, and not for a dry run. Overlapping calls of the MCP server take turns here.
     */
    synchronized KubeTarget prepare(CommandContext context, SwarmSelection where) throws InterruptedException {
        var local = where.localData(context);
        var choice = namedModel(context);
        if (choice == null && local.filter(data -> !Files.exists(data.kubeconfig())).isPresent()) {
            // A new swarm has no model, so nothing is started without one.
            choice = ModelOffers.ask(context);
        }
        var start = local.map(data -> new AutoStart(context, data));
        if (start.isPresent()) {
            start.get().ensureRunning();
        }
        var target = where.target(context);
        try (var api = KubeApi.open(target)) {
            var chosen = new Clusters(api, where.namespaceOr(api.namespace())).choose(where.cluster());
            if (!ModelSetting.exists(chosen)) {
                // Before the wait for the pods, so that those of a new swarm start with the model and need no restart.
                chosen = connect(new ModelConnection(context, choice == null ? ModelOffers.ask(context) : choice), api,
                        chosen);
            } else if (choice != null) {
                var connection = new ModelConnection(context, choice);
                if (!connection.isIn(chosen)) {
                    throw new SwarmException(ErrorCode.INVALID,
                            "the swarm already uses " + ModelSetting.describe(chosen)
                                    + "; leave out --model, or replace it for all users with: swarm llm use"
                                    + modelArguments(where));
                }
                if (local.isPresent() && connection.hasAnotherKey(api, chosen)) {
                    context.terminal()
                            .say("swarm: the swarm does not use the key in " + choice.keyVariable()
                                    + "; to store that key, run: "
                                    + context.command() + " llm use" + modelArguments(where)
                                    + api.selection(chosen.namespace()));
                }
            }
            if (start.isPresent()) {
                start.get().awaitReady(api, chosen);
            }
            context.terminal()
                    .say("Using the SwarmCluster " + chosen.name()
                            + local.map(data -> " in " + data.path()).orElseGet(() -> " at " + api.address())
                            + ", with " + ModelSetting.describe(chosen) + ".");
        }
        return target;
    }

    private @Nullable ModelChoice namedModel(CommandContext context) {
        if (model == null && (endpoint != null || keyVariable != null)) {
            throw new SwarmException(ErrorCode.INVALID, "--endpoint and --key-env describe a model; add --model NAME");
        }
        return model == null ? null : ModelChoice.of(model, endpoint, keyVariable, context.variables());
    }

    private String modelArguments(SwarmSelection where) {
        return " " + (model == null ? "PROVIDER/MODEL" : Phrases.quoted(model))
                + (endpoint == null ? "" : " --endpoint " + Phrases.quoted(endpoint))
                + (keyVariable == null ? "" : " --key-env " + keyVariable)
                + (where.cluster() == null ? "" : " --cluster " + where.cluster());
    }

    private static KubeObject connect(ModelConnection connection, KubeApi api, KubeObject cluster)
            throws InterruptedException {
        var connected = connection.write(api, cluster).await(MODEL_TIMEOUT, connection.context().terminal());
        if (!connection.isIn(connected)) {
            throw new SwarmException(ErrorCode.INVALID,
                    "another command has just connected " + ModelSetting.describe(connected)
                            + "; to use it, leave out --model");
        }
        if (!connected.holds("LlmReady")) {
            throw new SwarmException(ErrorCode.INVALID, "the model is not ready"
                    + connected.condition("LlmReady").map(ready -> ": " + ready.message()).orElse("")
                    + "; correct it with: swarm llm use PROVIDER/MODEL");
        }
        return connected;
    }
}
