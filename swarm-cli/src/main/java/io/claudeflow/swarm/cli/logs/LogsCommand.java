package io.claudeflow.swarm.cli.logs;

import io.claudeflow.swarm.cli.options.DurationConverter;
import io.claudeflow.swarm.cli.options.NamespaceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.logs.LogRequest;
import io.claudeflow.swarm.client.logs.PodLogs;
import io.claudeflow.swarm.client.logs.PodSearch;
import io.claudeflow.swarm.client.logs.StoredLogs;
import io.claudeflow.swarm.client.logs.TaskLog;
import io.claudeflow.swarm.client.resource.ResourceWords;
import io.claudeflow.swarm.client.task.Clusters;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.TaskPaths;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm logs}. */
@Command(name = "logs", description = "Print logs of a pod, or of all pods of a workload, an agent, a swarm or a task.")
public final class LogsCommand implements Callable<Integer> {
    private final CommandContext context;
    @Mixin
    private NamespaceOptions where = new NamespaceOptions();
    @Parameters(arity = "0..1", paramLabel = "WHAT", description = "POD, deployment/NAME, statefulset/NAME, swarmagent/NAME, swarmcluster/NAME or swarmtask/NAME.")
    private @Nullable String what;
    @Option(names = {"-l",
        "--selector"}, paramLabel = "LABELS", description = "Print the logs of all pods with these labels instead.")
    private @Nullable String selector;
    @Option(names = {"-f", "--follow"}, description = "Keep printing new lines until Ctrl-C.")
    private boolean follow;
    @Option(names = "--tail", paramLabel = "N", defaultValue = "-1", description = "Print only the last N lines.")
    private int tail = -1;
    @Option(names = "--since", paramLabel = "TIME", description = "Print only lines newer than this, for example 5m.", converter = DurationConverter.class)
    private @Nullable Duration since;
    @Option(names = {"-p", "--previous"}, description = "Print the container's logs from before its last restart.")
    private boolean previous;
    @Option(names = "--timestamps", description = "Prefix each line with the time at which it was written.")
    private boolean timestamps;
    @Option(names = {"-c",
        "--container"}, paramLabel = "NAME", description = "The container whose logs to print. Default: the one kubectl would choose, usually the first.")
    private @Nullable String container;

    public LogsCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        var named = what;
        Usage.require((named == null) != (selector == null),
                "name either a pod (swarm logs POD), its workload (swarm logs deployment/NAME), or -l LABELS");
        var request = new LogRequest(follow, tail, since, null, previous, timestamps, container);
        try (var api = where.server.open(context)) {
            var namespace = where.of(api);
            var logs = new PodLogs(api, context.terminal());
            if (named == null) {
                logs.copyAll(namespace, new PodSearch(api, namespace).labelled(String.valueOf(selector)), request);
            } else if (!named.contains("/")) {
                logs.copy(namespace, named, request);
            } else {
                of(ResourceWords.one(List.of(named)), api, namespace, request);
            }
            return ExitCode.OK;
        }
    }

    private void of(ResourceWords.Named named, KubeApi api, String namespace,
            LogRequest request) throws InterruptedException {
        if (List.of("swarmtask", "swarmtasks", "swt").contains(named.type())) {
            ofTask(new KubeObject(api.get(TaskPaths.one(namespace, String.valueOf(named.name())))), api);
            return;
        }
        var pods = new PodSearch(api, namespace).of(named);
        var logs = new PodLogs(api, context.terminal());
        if (pods.size() == 1) {
            logs.copy(namespace, pods.getFirst(), request);
        } else {
            logs.copyAll(namespace, pods, request);
        }
    }

    private void ofTask(KubeObject task, KubeApi api) throws InterruptedException {

        try (var stored = new StoredLogs(api,
                () -> new NamedTask(task.name(), task, new Clusters(api, task.namespace()).of(task)))) {
            var log = new TaskLog(api, context.terminal(), task.name(), task, stored, null, true);
            if (follow) {
                log.follow();
            } else {
                log.print();
            }
        }
    }
}
