package io.claudeflow.swarm.cli.llm;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.api.v1alpha1.pod.LlmSpec;
import io.claudeflow.swarm.cli.adapter.kube.KubeObject;
import io.claudeflow.swarm.cli.options.DurationConverter;
import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.operator.shared.spec.LanguageModels;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm llm use}. */
@Command(name = "use", description = {"Connect a language model to a running swarm, and check it.",
    "The key comes from OPENAI_API_KEY, ANTHROPIC_API_KEY, GEMINI_API_KEY or OPENROUTER_API_KEY, or the command asks for it. It is stored in a Secret."})
public final class LlmUseCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private ServiceOptions where = new ServiceOptions();

    @Parameters(paramLabel = "PROVIDER/MODEL", description = "The provider is openai, anthropic, gemini, openrouter or ollama. 'local' runs a small model in the swarm, and local/FILE another GGUF file.")
    private String name = "";

    @Option(names = "--endpoint", paramLabel = "URL", description = "Any compatible server. The whole of PROVIDER/MODEL is then the name of its model.")
    private @Nullable String endpoint;

    @Option(names = "--key-env", paramLabel = "NAME", description = "The environment variable with the key. Default: the provider's usual one, and none with --endpoint.")
    private @Nullable String keyVariable;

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

    @Override
    public Integer call() throws InterruptedException {
        var choice = ModelChoice.of(name, endpoint, keyVariable, context.variables());
        try (var api = where.api(context)) {
            var cluster = where.cluster(api);
            var setting = new ModelSetting(api);
            var rollout = new ModelRollout(api, cluster.namespace(), cluster.name());
            var llm = fields(cluster, choice);
            if (choice.endpoint() != null && choice.keyVariable() != null) {
                var secret = LanguageModels.boundSecret(cluster.name(), choice.endpoint());
                var stored = setting.storedKey(cluster, secret);
                var key = key(choice.keyVariable(), stored.orElse(null));
                setting.storeKey(cluster, secret, key);
                llm.putObject("secretRef").put("name", secret);
                context.terminal().say("The key for " + choice.endpoint() + " is in the Secret " + secret + ".");
                if (stored.isPresent() && !stored.get().equals(key)) {
                    rollout.restartGateway();
                }
            }
            setting.write(cluster, llm, true);
            return LlmCheckCommand.check(api, rollout.await(timeout, context.terminal()), null, context);
        }
    }

    private ObjectNode fields(KubeObject cluster, ModelChoice choice) {
        var llm = ModelSetting.kept(cluster, choice.endpoint())
                .put("endpoint", choice.endpoint())
                .put("model", choice.model());
        if (choice.endpoint() == null && choice.model() != null && !choice.model().contains("://")) {
            llm.put("model", context.resolve(Path.of(choice.model())).toString());
        }
        Optional.ofNullable(dialect == null ? choice.api() : dialect.word()).ifPresent(word -> llm.put("api", word));
        if (contextTokens != null || !llm.has("context")) {
            llm.put("context", contextTokens == null ? choice.context() : contextTokens);
        }
        var dropped = Stream.of("options", "headers", "ca", "fallbacks")
                .filter(field -> cluster.json().at("/spec/agentTemplate/llm").has(field) && !llm.has(field))
                .toList();
        if (!dropped.isEmpty()) {
            context.terminal()
                    .say("These settings were for the earlier provider, and are removed: " + String.join(", ", dropped)
                            + ".");
        }
        ModelHeaders.apply(headers, llm);
        return llm.removeNulls();
    }

    private String key(String variable, @Nullable String stored) {
        var key = context.variable(variable);
        var console = key == null ? System.console() : null;
        if (console != null && console.isTerminal()) {
            key = new String(Objects.requireNonNullElse(console.readPassword("%s is not set. Enter the key%s: ",
                    variable, stored == null ? "" : ", or nothing to keep the stored one"), new char[0]));
        }
        var chosen = key == null || key.isBlank() ? stored : key.strip();
        if (chosen == null || !chosen.matches("[!-~]+")) {
            throw new SwarmException(ErrorCode.INVALID, "set " + variable
                    + " to the provider's key, which is one word, or run this command in a terminal to enter it");
        }
        return chosen;
    }
}
