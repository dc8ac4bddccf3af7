package io.claudeflow.swarm.cli.llm;

import io.claudeflow.swarm.api.v1alpha1.pod.LlmSpec;
import io.claudeflow.swarm.cli.options.DurationConverter;
import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.jobs.models.ModelConnection;
import io.claudeflow.swarm.jobs.models.ModelRollout;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm llm use}. */
@Command(name = "use", description = {
    "Connect language models to a running swarm, make them its default, and check them.",
    "Name the cheapest first: candidates take turns in this order, and all other work uses the last.",
    "The key comes from OPENAI_API_KEY, ANTHROPIC_API_KEY, GEMINI_API_KEY or OPENROUTER_API_KEY, or the command asks for it. It is stored in a Secret."})
public final class LlmUseCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private ServiceOptions where = new ServiceOptions();

    private final ModelArguments arguments = new ModelArguments();

    @Option(names = "--keep-default", description = "Only let tasks select these models, or store a new key. The swarm's default stays.")
    private boolean keepDefault;

    @Option(names = "--api", paramLabel = "API", description = "The server's API: chat, responses or messages. Default: the provider's, and chat with --endpoint.")
    private LlmSpec.@Nullable Api dialect;

    @Option(names = "--header", paramLabel = "NAME=VALUE", description = "An HTTP header for all requests, such as anthropic-workspace-id. Repeatable. An empty value removes it.")
    private List<String> headers = new ArrayList<>();

    @Option(names = "--context", paramLabel = "TOKENS", description = "The size of the model's context, for the local model and for servers that cut long prompts.")
    private @Nullable Integer contextTokens;

    @Option(names = "--wait-timeout", paramLabel = "TIME", description = "How long to wait for the model. Default: 30m.", converter = DurationConverter.class)
    private Duration timeout = Duration.ofMinutes(30);

    public LlmUseCommand(CommandContext context) {
        this.context = context;
    }

    @Parameters(paramLabel = "PROVIDER/MODEL", arity = "1..*", description = "The provider is openai, anthropic, gemini, openrouter or ollama. 'local' runs a small model in the swarm, and local/FILE another GGUF file. The name of a model that the swarm has is enough.")
    void names(List<String> all) {
        arguments.names(all);
    }

    @Option(names = "--endpoint", paramLabel = "URL", description = "Any compatible server for the model before it. The whole of PROVIDER/MODEL is then the name of its model.")
    void endpoints(List<String> all) {
        arguments.endpoints(all);
    }

    @Option(names = "--key-env", paramLabel = "NAME", description = "The environment variable with the key for the model before it. Default: the provider's usual one, and none with --endpoint.")
    void keyVariables(List<String> all) {
        arguments.keyVariables(all);
    }

    @Option(names = "--price", paramLabel = "INPUT,OUTPUT", description = "The US dollars for a million tokens of the model before it, as in 3,15. The prices for reading and for writing the cache may follow. Default: the list price of a well-known provider.")
    void prices(List<String> all) {
        arguments.prices(all);
    }

    @Override
    public Integer call() throws InterruptedException {
        var wanted = arguments.models();
        wanted.stream().filter(model -> !model.isOnlyName()).forEach(model -> model.choice(context));
        Usage.require(wanted.size() == 1 || dialect == null && contextTokens == null && headers.isEmpty(),
                "--api, --header and --context are for one model; first connect that one with: swarm llm use --keep-default");
        try (var api = where.api(context)) {
            var cluster = where.cluster(api);
            var names = new ModelConnection(context, dialect, contextTokens, headers).write(api, cluster, wanted,
                    !keepDefault);
            var rollout = new ModelRollout(api, cluster.namespace(), cluster.name());
            return new LlmCommands(context).checkModels(api, rollout.await(timeout, context.terminal()), null, names);
        }
    }
}
