package io.claudeflow.swarm.cli.backup;

import io.claudeflow.swarm.api.v1alpha1.cluster.BackupStatus;
import io.claudeflow.swarm.cli.options.DurationConverter;
import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.connection.BackupRequests;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm backup delete}. */
@Command(name = "delete", description = {"Delete backups from the backup volume or from S3.",
    "If one of the ids is unknown, nothing is deleted."})
public final class BackupDeleteCommand implements Callable<Integer> {
    private static final Pattern ID = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]*");
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private final CommandContext context;
    @Mixin
    private ServiceOptions where = new ServiceOptions();
    @Parameters(paramLabel = "ID", arity = "1..*", description = "An id from 'swarm backup list', or the name of a file that you have copied there, without .zip.")
    private List<String> ids = List.of();
    @Option(names = "--timeout", paramLabel = "TIME", converter = DurationConverter.class, description = "How long to wait. Default: 5m.")
    private Duration timeout = Duration.ofMinutes(5);

    public BackupDeleteCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        for (var id : ids) {
            Usage.require(ID.matcher(id).matches(), "'" + id + "' is not the id of a backup; see: swarm backup list");
        }
        try (var api = where.api(context)) {
            var requests = BackupRequests.of(api, where.cluster(api));
            var request = String.join(",", ids) + "@" + Instant.now();
            requests.annotate(BackupStatus.DELETE_ANNOTATION, request);
            var problem = await(requests, request).text("status.backups.deletionProblem");
            // A copy of the manifest must not repeat the deletion in another swarm.
            requests.annotate(BackupStatus.DELETE_ANNOTATION, null);
            if (!problem.isEmpty()) {
                context.terminal().say("swarm: " + problem);
                return ExitCode.FAILED;
            }
            ids.forEach(id -> context.terminal().line("backup " + id + " deleted"));
            return ExitCode.OK;
        }
    }

    private KubeObject await(BackupRequests requests, String request) throws InterruptedException {
        for (long end = System.nanoTime() + timeout.toNanos(); System.nanoTime() - end < 0; Thread
                .sleep(POLL_INTERVAL)) {
            var cluster = requests.cluster();
            if (request.equals(cluster.text("status.backups.deletion"))) {
                return cluster;
            }
            if (!request.equals(cluster.map("metadata.annotations").get(BackupStatus.DELETE_ANNOTATION))) {
                throw new SwarmException(ErrorCode.INDETERMINATE,
                        "another deletion has replaced this one; see what is left with: swarm backup list");
            }
        }
        throw new SwarmException(ErrorCode.INDETERMINATE,
                "the backup pod has not answered within " + Durations.format(timeout)
                        + "; the deletion is still pending, see: swarm status");
    }
}
