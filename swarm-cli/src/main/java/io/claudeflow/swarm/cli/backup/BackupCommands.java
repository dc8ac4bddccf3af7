package io.claudeflow.swarm.cli.backup;

import io.claudeflow.swarm.api.v1alpha1.cluster.BackupStatus;
import io.claudeflow.swarm.cli.options.DurationConverter;
import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.terminal.Columns;
import io.claudeflow.swarm.client.caller.Age;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.connection.BackupRequests;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm backup}. Each annotated method is a command. */
@Command(description = "Create, list and delete the backups of a swarm.")
public record BackupCommands(CommandContext context) {
    private static final Pattern ID = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]*");
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    @Command(name = "create", description = {"Create a backup, wait until it is stored and verified, and print its id.",
        "This backup is never pruned. The exit code is 1 if the backup fails or is incomplete."})
    int create(@Mixin ServiceOptions where,
            @Option(names = "--timeout", paramLabel = "TIME", converter = DurationConverter.class, defaultValue = "30m", description = "How long to wait. Default: 30m.") Duration timeout)
            throws InterruptedException {
        try (var api = where.api(context)) {
            var requests = BackupRequests.of(api, where.cluster(api));
            var request = Instant.now().toString();
            requests.annotate(BackupStatus.ANNOTATION, request);
            return report(awaitBackup(requests, request, timeout));
        }
    }

    /** A later request of somebody else replaces this one, and its backup is at least as new. */
    private KubeObject awaitBackup(BackupRequests requests, String request, Duration timeout)
            throws InterruptedException {
        long end = System.nanoTime() + timeout.toNanos();
        for (var shown = ""; System.nanoTime() - end < 0; Thread.sleep(POLL_INTERVAL)) {
            var now = requests.cluster();
            var answered = now.text("status.backups.request");
            if (answered.equals(request)
                    || answered.equals(now.map("metadata.annotations").get(BackupStatus.ANNOTATION))) {
                return now;
            }
            var activity = now.text("status.backups.activity");
            var state = activity.isEmpty() ? obstacle(now) : activity;
            if (!state.isEmpty() && !state.equals(shown)) {
                context.terminal().say(state);
                shown = state;
            }
        }
        throw new SwarmException(ErrorCode.INDETERMINATE, "there is no backup after " + Durations.format(timeout)
                + "; it is still pending, see: swarm backup list");
    }

    private static String obstacle(KubeObject cluster) {
        return cluster.conditions()
                .stream()
                .filter(condition -> condition.reason().equals("WaitingForBackupPod")
                        || condition.reason().equals("Restoring"))
                .findFirst()
                .map(KubeObject.Condition::message)
                .orElse("");
    }

    private int report(KubeObject cluster) {
        var id = cluster.text("status.backups.requestedBackup");
        if (!id.isEmpty()) {
            context.terminal().line(id);
        }
        var problem = cluster.condition("BackupReady").filter(ready -> ready.reason().equals("BackupFailed"));
        problem.ifPresent(ready -> context.terminal().say("swarm: " + ready.message()));
        return id.isEmpty() || problem.isPresent() ? ExitCode.FAILED : ExitCode.OK;
    }

    @Command(name = "list", description = {
        "List the newest backups for this namespace and cluster name, including those of earlier SwarmClusters.",
        "To start a new swarm from one, put its id into spec.hiveMind.restoreFrom."})
    void list(@Mixin ServiceOptions where) {
        try (var api = where.api(context)) {
            var cluster = where.cluster(api);
            var rows = new ArrayList<>(List.of(List.of("ID", "AGE", "SIZE")));
            for (var item : cluster.json().at("/status/backups/items")) {
                rows.add(List.of(item.path("id").asText(),
                        Age.of(Duration.between(Instant.parse(item.path("createdAt").asText()), Instant.now())),
                        String.format(Locale.ROOT, "%.1f MiB", item.path("bytes").asDouble() / (1 << 20))));
            }
            if (rows.size() > 1) {
                Columns.print(context.terminal(), rows);
            } else {
                context.terminal()
                        .say("There are no backups. " + cluster.condition("BackupReady")
                                .map(KubeObject.Condition::message)
                                .orElse("Turn them on with spec.hiveMind.backupEnabled: true."));
            }
        }
    }

    @Command(name = "delete", description = {"Delete backups from the backup volume or from S3.",
        "If one of the ids is unknown, nothing is deleted."})
    int delete(@Mixin ServiceOptions where,
            @Parameters(paramLabel = "ID", arity = "1..*", description = "An id from 'swarm backup list', or the name of a file that you have copied there, without .zip.") List<String> ids,
            @Option(names = "--timeout", paramLabel = "TIME", converter = DurationConverter.class, defaultValue = "5m", description = "How long to wait. Default: 5m.") Duration timeout)
            throws InterruptedException {
        for (var id : ids) {
            Usage.require(ID.matcher(id).matches(), "'" + id + "' is not the id of a backup; see: swarm backup list");
        }
        try (var api = where.api(context)) {
            var requests = BackupRequests.of(api, where.cluster(api));
            var request = String.join(",", ids) + "@" + Instant.now();
            requests.annotate(BackupStatus.DELETE_ANNOTATION, request);
            var problem = awaitDeletion(requests, request, timeout).text("status.backups.deletionProblem");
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

    private static KubeObject awaitDeletion(BackupRequests requests, String request, Duration timeout)
            throws InterruptedException {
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
