package io.claudeflow.swarm.client.connection;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.service.HivemindClient;
import io.claudeflow.swarm.client.service.MemoryClient;
import io.claudeflow.swarm.client.service.ServiceClient;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.TaskFinder;
import io.claudeflow.swarm.client.task.TaskPaths;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The connections to one swarm that all requests of the console share. Blocks; any thread. */
public final class SwarmConnection {
    /** A client is replaced well before its token expires. */
    private static final Duration CLIENT_LIFE = Duration.ofMinutes(30);
    /** A replaced client stays open for this long, because other requests may still use its port forwarding. */
    public static final Duration REQUEST_TIMEOUT = Duration.ofMinutes(6);

    private final String namespace;
    private final Opener opener;
    private final Map<String, Opened> clients = new HashMap<>();
    private volatile KubeApi api;
    private volatile String name;

    /** Opens a client with a new token. */
    @FunctionalInterface
    public interface Opener {
        /** @param agent whose token is used; null: that of a person */
        ServiceClient open(KubeApi api, KubeObject cluster, String service, @Nullable String agent);
    }

    /** Work with the clients of {@link #client}, which it must not close. */
    @FunctionalInterface
    public interface Work<T> {
        T run() throws InterruptedException;
    }

    private record Opened(ServiceClient client, Instant expires) {}

    public SwarmConnection(KubeApi api, KubeObject cluster, Opener opener) {
        this.api = api;
        this.namespace = cluster.namespace();
        this.name = cluster.name();
        this.opener = opener;
    }

    /** Goes on with a swarm that has restarted, whose addresses and tokens are new. Closes the earlier client of the API server. */
    public synchronized void reconnect(KubeApi newApi, KubeObject cluster) {
        var earlier = api;
        api = newApi;
        name = cluster.name();
        List.copyOf(clients.keySet()).forEach(this::forget);
        earlier.close();
    }

    /** The client is replaced by {@link #reconnect}, so a caller does not keep it. */
    public KubeApi api() {
        return api;
    }

    public String namespace() {
        return namespace;
    }

    public String name() {
        return name;
    }

    /** The SwarmCluster as it is now. */
    public KubeObject cluster() {
        return new KubeObject(api.get(TaskPaths.clusters(namespace) + "/" + name));
    }

    /** The API path of one of the swarm's kinds, such as {@code swarmagents}. */
    public String path(String plural) {
        return TaskPaths.collection(namespace, plural);
    }

    /** The shared client of a service, with the token of a person. Use it inside {@link #on}. */
    public synchronized ServiceClient client(String service) {
        var opened = clients.get(service);
        if (opened == null || opened.expires().isBefore(Instant.now())) {
            forget(service);
            opened = new Opened(opener.open(api, cluster(), service, null), Instant.now().plus(CLIENT_LIFE));
            clients.put(service, opened);
        }
        return opened.client();
    }

    /** The shared client of the hive-mind. Use it inside {@link #on}. */
    public HivemindClient hivemind() {
        return new HivemindClient(client("hivemind"));
    }

    /** The shared client of the memory. Use it inside {@link #on}. */
    public MemoryClient memory() {
        return new MemoryClient(client("memory"));
    }

    /** Finds a task of this swarm by its name or its UID. */
    public NamedTask task(String task) throws InterruptedException {
        return new TaskFinder(api, namespace, (_, path) -> get("hivemind", path)).find(task, name);
    }

    /** Runs the work. If a service does not answer or refuses the token, the next request looks it up again. */
    public <T> T on(Work<T> work, String... services) throws InterruptedException {
        try {
            return work.run();
        } catch (SwarmException e) {
            if (e.code().equals(ErrorCode.UNAVAILABLE) || e.code().equals(ErrorCode.UNAUTHENTICATED)) {
                Arrays.stream(services).forEach(this::forget);
            }
            throw e;
        }
    }

    public JsonNode get(String service, String path) throws InterruptedException {
        return on(() -> client(service).get(path), service);
    }

    public JsonNode post(String path, JsonNode body) throws InterruptedException {
        return on(() -> hivemind().post(path, body), "hivemind");
    }

    /** A client of the hive-mind with the token of an agent. The caller closes it. */
    public HivemindClient asAgent(String agent) {
        return new HivemindClient(opener.open(api, cluster(), "hivemind", agent));
    }

    private synchronized void forget(String service) {
        var opened = clients.remove(service);
        if (opened != null) {
            CompletableFuture.delayedExecutor(REQUEST_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                    .execute(opened.client()::close);
        }
    }
}
