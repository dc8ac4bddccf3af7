package io.claudeflow.swarm.client.task;

import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.service.Endpoints;
import io.claudeflow.swarm.client.service.HivemindClient;
import io.claudeflow.swarm.client.service.MemoryClient;
import io.claudeflow.swarm.client.service.ServiceClient;
import io.claudeflow.swarm.client.service.Tokens;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Opens clients for the HTTP APIs of a SwarmCluster, each with a new token. */
public final class Services {
    private static final Duration TOKEN = Duration.ofHours(1);

    private Services() {}

    public static LedgerTask ledger(KubeApi api, NamedTask task) {
        return new LedgerTask(api, task, service -> open(api, task.swarm(), service, null));
    }

    /** Client of that SwarmCluster's hive-mind, with the token of a person. */
    public static HivemindClient hivemind(KubeApi api, KubeObject of) {
        return new HivemindClient(open(api, of, "hivemind", null));
    }

    /** Client of that SwarmCluster's shared memory, with the token of a person. */
    public static MemoryClient memory(KubeApi api, KubeObject of) {
        return new MemoryClient(open(api, of, "memory", null));
    }

    /**
     * Client of a service that the status does not list, with the token of a person.
     *
     * @param address its host and port in the cluster
     */
    public static ServiceClient unlisted(KubeApi api, KubeObject of, String service, String address) {
        var json = of.json().deepCopy();
        var scheme = of.text("status.endpoints.hivemind").startsWith("https://") ? "https://" : "";
        json.withObject("/status/endpoints").put(service, scheme + address);
        return open(api, new KubeObject(json), service, null);
    }

    /** Client for a service of that SwarmCluster. */
    public static ServiceClient open(KubeApi api, KubeObject of, String service, @Nullable String agent) {
        var token = new Tokens(api, of).mint(agent, TOKEN);
        return new ServiceClient(service, new Endpoints(api).route(of, service), token, person(api, service, agent));
    }

    /** The same for reading events, which the hive-mind's leader has first. */
    public static ServiceClient openAtLeader(KubeApi api, KubeObject of, String service, @Nullable String agent) {
        var token = new Tokens(api, of).mint(agent, TOKEN);
        return new ServiceClient(service, new Endpoints(api).routeToLeader(of, service), token,
                person(api, service, agent));
    }

    /** Only the hive-mind records names. */
    private static String person(KubeApi api, String service, @Nullable String agent) {
        return agent == null && service.equals("hivemind") ? api.person() : "";
    }
}
