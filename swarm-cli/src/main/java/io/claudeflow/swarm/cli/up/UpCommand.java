package io.claudeflow.swarm.cli.up;

import io.claudeflow.swarm.cli.options.DurationConverter;
import io.claudeflow.swarm.cli.options.SwarmOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.selection.Lifetime;
import io.claudeflow.swarm.local.LocalClusterConfig.ApiServerKind;
import io.claudeflow.swarm.local.kubelet.Isolation;
import io.claudeflow.swarm.localswarm.up.LocalSwarm;
import io.claudeflow.swarm.localswarm.up.UpRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** {@code swarm up}. */
@Command(name = "up", description = {
    "Start a local swarm: a Kubernetes API, the swarm operator, and the clusters defined in the given files.",
    "It shows progress until the clusters are Ready, prints the next steps, and runs until Ctrl-C. State is kept in the data "
            + "directory, and the next 'swarm up' resumes from it."})
public final class UpCommand implements Callable<Integer> {
    private static final String DEFAULT_API_SERVER = "embedded";

    private final CommandContext context;
    @Mixin
    private SwarmOptions swarm = new SwarmOptions();
    @Option(names = {"-f",
        "--filename"}, arity = "1..*", paramLabel = "FILE", description = "YAML or JSON files to apply, folders of them, or - for standard input.")
    private List<String> files = List.of();
    @Option(names = "--detach", description = "Run the swarm in the background; 'swarm down' stops it.")
    private boolean detach;
    @Option(names = "--isolation", paramLabel = "KIND", defaultValue = "thread", converter = IsolationConverter.class, completionCandidates = Isolations.class, description = "${COMPLETION-CANDIDATES}: run all pods in one Java process, or each pod in its own process. Default: thread.")
    private Isolation isolation = Isolation.THREAD;
    @Option(names = "--api-server", paramLabel = "KIND", defaultValue = DEFAULT_API_SERVER, converter = ApiServerConverter.class, completionCandidates = ApiServers.class, description = "${COMPLETION-CANDIDATES}: the built-in one, or a real etcd and kube-apiserver from KUBEBUILDER_ASSETS or "
            + "the PATH. Default: " + DEFAULT_API_SERVER + ".")
    private ApiServerKind apiServer = ApiServerKind.EMBEDDED;
    @Option(names = "--timeout", paramLabel = "TIME", converter = DurationConverter.class, description = "How long to wait until everything is Ready; the swarm keeps running after a timeout. Default: 5m with --detach, otherwise as long as "
            + "it takes.")
    private @Nullable Duration timeout;
    @Option(names = "--monitoring", description = "Also run the prometheus from the PATH, with the swarms' alert rules.")
    private boolean monitoring;

    @Option(names = "--serve", hidden = true)
    private boolean serve;
    @Option(names = "--lifetime", hidden = true)
    private Lifetime lifetime = Lifetime.UNTIL_DOWN;

    @Option(names = "--idle-timeout", hidden = true, converter = DurationConverter.class)
    private @Nullable Duration idleTimeout;
    @Option(names = "--resume", hidden = true, arity = "1")
    private boolean resume = true;

    public UpCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        var limit = timeout == null && detach ? Duration.ofMinutes(5) : timeout;
        var request = new UpRequest(files, swarm.data(context), isolation, apiServer, limit, monitoring,
                idleTimeout == null ? lifetime : Lifetime.UNTIL_IDLE, idleTimeout, resume);
        var local = new LocalSwarm(context, request, new StartupPrinter(context, request.data()));
        return serve ? local.serve() : local.up(detach);
    }

    private static <E extends Enum<E>> E word(String value, E[] allowed) {
        return Arrays.stream(allowed)
                .filter(one -> UpRequest.word(one).equals(value))
                .findFirst()
                .orElseThrow(() -> new TypeConversionException("'" + value + "' is not allowed: use "
                        + String.join(" or ", Arrays.stream(allowed).map(UpRequest::word).toList())));
    }

    private static final class IsolationConverter implements ITypeConverter<Isolation> {
        @Override
        public Isolation convert(String value) {
            return word(value, Isolation.values());
        }
    }

    private static final class ApiServerConverter implements ITypeConverter<ApiServerKind> {
        @Override
        public ApiServerKind convert(String value) {
            return word(value, ApiServerKind.values());
        }
    }

    /** Completion candidates of {@code --isolation}. */
    private static final class Isolations extends ArrayList<String> {
        private static final long serialVersionUID = 1L;

        Isolations() {
            super(List.of("thread", "process"));
        }
    }

    /** Completion candidates of {@code --api-server}. */
    private static final class ApiServers extends ArrayList<String> {
        private static final long serialVersionUID = 1L;

        ApiServers() {
            super(List.of("embedded", "kube-apiserver"));
        }
    }
}
