package io.claudeflow.swarm.cli.backup;

import io.claudeflow.swarm.api.v1alpha1.cluster.BackupStatus;
import io.claudeflow.swarm.cli.options.DurationConverter;
import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.connection.BackupRequests;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code swarm backup create}. */
@Command(name = "create", description = {"Create a backup, wait until it is stored and verified, and print its id.",
    "This backup is never pruned. The exit code is 1 if the backup fails or is incomplete."})
public final class BackupCreateCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private ServiceOptions where = new ServiceOptions();
    @Option(names = "--timeout", paramLabel = "TIME", converter = DurationConverter.class, description = "How long to wait. Default: 30m.")
    private Duration timeout = Duration.ofMinutes(30);

    public BackupCreateCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        try (var api = where.api(context)) {
            var requests = BackupRequests.of(api, where.cluster(api));
            var request = Instant.now().toString();
            requests.annotate(BackupStatus.ANNOTATION, request);
            return report(await(requests, request));
        }
    }

    /** A later request of somebody else replaces this one, and its backup is at least as new. */
    private KubeObject await(BackupRequests requests, String request) throws InterruptedException {
        long end = System.nanoTime() + timeout.toNanos();
        for (var shown = ""; System.nanoTime() - end < 0; Thread.sleep(Duration.ofMillis(200))) {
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
}
