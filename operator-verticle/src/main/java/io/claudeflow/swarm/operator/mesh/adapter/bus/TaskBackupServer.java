package io.claudeflow.swarm.operator.mesh.adapter.bus;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.backup.BackupChannels;
import io.claudeflow.swarm.mesh.backup.BackupPart;
import io.claudeflow.swarm.mesh.backup.PartTransfer;
import io.claudeflow.swarm.operator.mesh.adapter.kube.TaskExport;
import io.claudeflow.swarm.operator.mesh.adapter.kube.TaskImport;
import io.claudeflow.swarm.operator.mesh.restore.TaskSuccession;
import io.claudeflow.swarm.operator.shared.adapter.kube.PrimaryResourceCache;
import io.claudeflow.swarm.operator.shared.reference.RestoredTasks;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.vertx.core.Future;
import java.io.IOException;
import java.time.Instant;
import java.util.concurrent.ThreadFactory;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Serves the SwarmTasks as a part of backups. Each page is read or written on a virtual thread. */
public final class TaskBackupServer {
    private final Bus bus;
    private final KubernetesClient client;
    private final PrimaryResourceCache<SwarmTask> tasks;
    private final Supplier<TaskSuccession> succession;
    private final BooleanSupplier restoring;
    private final ThreadFactory threads;

    public TaskBackupServer(Bus bus, KubernetesClient client, PrimaryResourceCache<SwarmTask> tasks,
            Supplier<TaskSuccession> succession, BooleanSupplier restoring, ThreadFactory threads) {
        this.bus = bus;
        this.client = client;
        this.tasks = tasks;
        this.succession = succession;
        this.restoring = restoring;
        this.threads = threads;
    }

    public Future<Bus.Registration> listen() {
        return bus.serve(BackupChannels.part(BackupPart.SWARMTASKS, 0), (request, _) -> start(request));
    }

    private Future<PartTransfer.Page> start(PartTransfer.Request request) {
        return Future.future(page -> threads.newThread(() -> {
            try {
                page.complete(answer(request));
            } catch (IOException | InterruptedException | RuntimeException e) {
                page.fail(new SwarmException(ErrorCode.UNAVAILABLE, String.valueOf(e.getMessage()), e));
            }
        }).start());
    }

    private PartTransfer.Page answer(PartTransfer.Request request) throws IOException, InterruptedException {
        if (!tasks.complete()) {
            throw new IOException("the mesh operator is starting");
        }
        var now = succession.get();
        if (!request.clusterUid().equals(now.swarm().clusterUid())) {
            throw new IOException("a pod of another SwarmCluster has answered");
        }
        return switch (request.transfer()) {
            case PartTransfer.Export(var cursor) -> new TaskExport(client, tasks, now).read(cursor);
            case PartTransfer.Import page -> {
                // A page that comes late must not bring back what a user has deleted since the restore.
                var done = restoring.getAsBoolean()
                        ? new TaskImport(client, tasks, now, Instant.now()).write(page.bytes())
                        : RestoredTasks.NONE;
                yield new PartTransfer.Page(Json.MAPPER.writeValueAsBytes(done), done.restored(), null);
            }
        };
    }
}
