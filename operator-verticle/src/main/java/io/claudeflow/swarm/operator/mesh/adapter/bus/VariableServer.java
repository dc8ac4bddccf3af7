package io.claudeflow.swarm.operator.mesh.adapter.bus;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.TaskVariables;
import io.claudeflow.swarm.operator.mesh.job.VariableReader;
import io.claudeflow.swarm.operator.mesh.ledger.SwarmId;
import io.claudeflow.swarm.operator.shared.adapter.kube.PrimaryResourceCache;
import io.claudeflow.swarm.operator.shared.adapter.kube.TaskOutlines;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;

/** Answers the hive-mind when a step needs its variables from Secrets and ConfigMaps. */
public final class VariableServer {
    /** The steps of a task that start within this time share one reading, so that thousands of items do not flood the API server. */
    private static final Duration SHARED = Duration.ofSeconds(1);

    private final Vertx vertx;
    private final SwarmId swarm;
    private final PrimaryResourceCache<SwarmTask> tasks;
    private final KubernetesClient client;
    private final ThreadFactory threads;
    private final Map<TaskVariables.Request, Future<TaskVariables>> recent = new ConcurrentHashMap<>();

    public VariableServer(Vertx vertx, SwarmId swarm, PrimaryResourceCache<SwarmTask> tasks, KubernetesClient client,
            ThreadFactory threads) {
        this.vertx = vertx;
        this.swarm = swarm;
        this.tasks = tasks;
        this.client = client;
        this.threads = threads;
    }

    public Future<Bus.Registration> listen() {
        return new Bus(vertx).serve(TaskVariables.CHANNEL,
                (request, _) -> recent.computeIfAbsent(request, this::start));
    }

    private Future<TaskVariables> start(TaskVariables.Request request) {
        vertx.setTimer(SHARED.toMillis(), _ -> recent.keySet().remove(request));
        return Future.future(read -> threads.newThread(() -> {
            try {
                read.complete(read(request));
            } catch (SwarmException e) {
                read.fail(e);
            } catch (KubernetesClientException e) {
                read.fail(new SwarmException(ErrorCode.UNAVAILABLE, "the API server does not answer: " + e.getMessage(),
                        e));
            }
        }).start());
    }

    private TaskVariables read(TaskVariables.Request request) {
        return tasks.get(swarm.namespace(), request.name())
                .filter(task -> request.clusterUid().equals(swarm.clusterUid())
                        && task.ledgerUid().equals(request.taskUid()))
                .flatMap(task -> TaskOutlines.whole(task, client))
                .map(task -> VariableReader.read(task, client))
                .orElseThrow(() -> new SwarmException(ErrorCode.UNAVAILABLE,
                        "the mesh operator does not know the SwarmTask " + request.name()));
    }
}
