package io.claudeflow.swarm.operator;

import io.claudeflow.swarm.kit.app.ServiceVerticle;
import io.claudeflow.swarm.kit.app.StartupSteps;
import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.config.Settings;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.metrics.Metrics;
import io.claudeflow.swarm.kit.monitoring.MonitoringServer;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.kit.transfer.S3Storage;
import io.claudeflow.swarm.mesh.backup.BackupChannels;
import io.claudeflow.swarm.mesh.backup.BackupPart;
import io.claudeflow.swarm.mesh.backup.PartTransfer;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.environment.MeshVariables;
import io.claudeflow.swarm.mesh.hivemind.HivemindLeader;
import io.claudeflow.swarm.operator.backup.BackupStore;
import io.claudeflow.swarm.operator.backup.BackupWorker;
import io.claudeflow.swarm.operator.backup.Services;
import io.claudeflow.swarm.operator.shared.identity.BackupVariables;
import io.claudeflow.swarm.operator.shared.identity.OperatorVariables;
import io.claudeflow.swarm.operator.shared.reference.RestoredTasks;
import io.claudeflow.swarm.spec.ClusterNames;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;

/** The composition root of a swarm's backup pod. It is a member of the bus and has no API: tokens cannot be checked without a hive-mind. */
public final class BackupVerticle extends ServiceVerticle {

    /** The operator's image also runs the backup pod. */
    public static ServiceVerticle orOperator(Environment environment) {
        return BackupVariables.ROLE.equals(environment.variables().get(OperatorVariables.ROLE))
                ? new BackupVerticle(environment)
                : new OperatorVerticle(environment);
    }

    private BackupVerticle(Environment environment) {
        super("backup", environment);
    }

    @Override
    protected void wire(Environment environment, StartupSteps steps) {
        var settings = Settings.of(environment.variables(), BackupVariables.PREFIX);
        var names = new ClusterNames(settings.text(MeshVariables.POD_NAMESPACE), settings.text(MeshVariables.CLUSTER));
        var uid = settings.text(MeshVariables.CLUSTER_UID);
        var monitoring = new MonitoringServer(vertx, settings.text(MeshVariables.POD_IP),
                settings.port(MeshVariables.MONITORING_PORT, MeshPorts.MONITORING), this::health,
                new Metrics(List.of()));
        var volume = settings.required(BackupVariables.DATA, Path.of(""), environment::path);
        var storage = S3Storage.from(settings, environment, BackupVariables.PREFIX, "spec.hiveMind.backup.storage");
        var path = settings.text(BackupVariables.PATH, "").replaceAll("^s3://|/+$", "");
        settings.check();

        var bus = new Bus(vertx);
        var hivemind = new HivemindLeader(bus, uid);
        var threads = new PodThreads();
        var worker = new BackupWorker(names,
                new BackupStore(volume, storage == null ? null : new BackupStore.Bucket(storage, path, names.bus())),
                new BusServices(bus, uid, hivemind), InstantSource.system());
        steps.step("threads", Future::succeededFuture,
                _ -> threads.run(context, worker::close).andThen(_ -> threads.close()))
                .server("monitoring", monitoring::listen)
                .consumer("hive-mind", hivemind::start)
                .step("worker", () -> threads.run(context, () -> worker.start(threads)), _ -> Future.succeededFuture())
                .step("orders", () -> bus.serve(BackupChannels.POD, (order, _) -> order.clusterUid().equals(uid)
                        ? Future.succeededFuture(worker.take(order))
                        : Future.failedFuture(new SwarmException(ErrorCode.UNAVAILABLE,
                                "this is the backup pod of another SwarmCluster")))
                        .mapEmpty(), _ -> Future.succeededFuture());
    }

    private record BusServices(Bus bus, String clusterUid, HivemindLeader hivemind) implements Services {
        /** The leader has the newest ledger, and replica 0 founds a restored group. */
        @Override
        public PartTransfer.Page ask(BackupPart part, PartTransfer transfer) {
            int replica = part == BackupPart.LEDGER && transfer instanceof PartTransfer.Export ? hivemind.ordinal() : 0;
            return bus.request(BackupChannels.part(part, replica), new PartTransfer.Request(clusterUid, transfer),
                    TraceContext.unsampled()).await();
        }

        @Override
        public RestoredTasks restoreTasks(PartTransfer.Import page) {
            try {
                return Json.MAPPER.readValue(ask(BackupPart.SWARMTASKS, page).bytes(), RestoredTasks.class);
            } catch (IOException e) {
                throw new SwarmException(ErrorCode.UNAVAILABLE, "the mesh operator's answer cannot be read", e);
            }
        }

        @Override
        public void restored() {
            bus.publish(BackupChannels.RESTORED, clusterUid);
        }
    }
}
