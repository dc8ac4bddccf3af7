package io.claudeflow.swarm.cli.options;

import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.selection.SwarmSelection;
import io.claudeflow.swarm.client.service.AutoscalerClient;
import io.claudeflow.swarm.client.service.HivemindClient;
import io.claudeflow.swarm.client.service.KnowledgeClient;
import io.claudeflow.swarm.client.service.MemoryClient;
import io.claudeflow.swarm.client.service.NeuralClient;
import io.claudeflow.swarm.client.service.ServiceClient;
import io.claudeflow.swarm.client.task.Clusters;
import io.claudeflow.swarm.client.task.LedgerTask;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.client.task.TaskFinder;
import io.claudeflow.swarm.client.task.Templates;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options that select a SwarmCluster, and clients for its HTTP APIs. */
public final class ServiceOptions {
    @Mixin
    private NamespaceOptions where = new NamespaceOptions();
    @Option(names = "--cluster", paramLabel = "NAME", description = "The SwarmCluster to use. May be omitted if the namespace has only one.")
    private @Nullable String cluster;

    /** Client with the token of a person. */
    public HivemindClient hivemind(CommandContext context) {
        return hivemind(context, null);
    }

    /** @param agent whose token is used; null: that of a person */
    public HivemindClient hivemind(CommandContext context, @Nullable String agent) {
        return new HivemindClient(open(context, "hivemind", agent));
    }

    /** @param agent whose token is used; null: that of a person */
    public MemoryClient memory(CommandContext context, @Nullable String agent) {
        return new MemoryClient(open(context, "memory", agent));
    }

    public KnowledgeClient knowledge(CommandContext context) {
        return new KnowledgeClient(open(context, "memory", null));
    }

    public AutoscalerClient autoscaler(CommandContext context) {
        return new AutoscalerClient(open(context, "autoscaler", null));
    }

    public NeuralClient neural(CommandContext context) {
        return new NeuralClient(open(context, "neural", null));
    }

    private ServiceClient open(CommandContext context, String service, @Nullable String agent) {
        try (var api = api(context)) {
            return Services.open(api, cluster(api), service, agent);
        }
    }

    public SwarmSelection selection() {
        var server = where.server;
        return new SwarmSelection(server.kubeconfig, server.swarm.name, server.swarm.dataDirectory, where.namespace,
                cluster);
    }

    public KubeApi api(CommandContext context) {
        return where.server.open(context);
    }

    /** The selected SwarmCluster, as it is now. */
    public KubeObject cluster(KubeApi api) {
        return new Clusters(api, where.of(api)).choose(cluster);
    }

    public String namespace(KubeApi api) {
        return where.of(api);
    }

    /** The task with that name or UID. Without --cluster, a SwarmTask's own cluster is used.  */
    public NamedTask named(KubeApi api, String name) throws InterruptedException {
        return new TaskFinder(api, where.of(api), (swarm, path) -> {
            try (var hivemind = Services.hivemind(api, swarm)) {
                return hivemind.get(path);
            }
        }).find(name, cluster);
    }

    /** As {@link #named}, but throws Invalid for a template with repositories, which has no steps, files or conversations. */
    public NamedTask working(KubeApi api, String name) throws InterruptedException {
        var task = named(api, name);
        Templates.refuse(task.resource());
        return task;
    }

    /** The task with that name or UID, with access to its conversations. */
    public LedgerTask task(KubeApi api, String name) throws InterruptedException {
        return Services.ledger(api, working(api, name));
    }
}
