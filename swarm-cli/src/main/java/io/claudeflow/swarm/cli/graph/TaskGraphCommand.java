package io.claudeflow.swarm.cli.graph;

import io.claudeflow.swarm.cli.options.NamespaceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.graph.Graph;
import io.claudeflow.swarm.client.graph.MermaidGraph;
import io.claudeflow.swarm.client.graph.SvgGraph;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.Clusters;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.client.task.TaskStatus;
import io.claudeflow.swarm.client.task.Tasks;
import io.claudeflow.swarm.jobs.patch.Candidate;
import io.claudeflow.swarm.jobs.patch.Part;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm task graph}. */
@Command(name = "graph", description = {"Draw a task's subtasks or candidates, with their order and current state.",
    "For example: swarm task graph build -o svg > build.svg"})
public final class TaskGraphCommand implements Callable<Integer> {
    private final CommandContext context;
    @Mixin
    private NamespaceOptions where = new NamespaceOptions();
    @Parameters(paramLabel = "TASK", description = "The name or the UID of a SwarmTask.")
    private String task = "";
    @Option(names = {"-o",
        "--output"}, paramLabel = "FORMAT", defaultValue = "mermaid", description = "mermaid (diagram source that many tools render) or svg (an image). Default: mermaid.")
    private Format output = Format.mermaid;

    /** Output formats, spelled as on the command line. */
    enum Format {
        mermaid,
        svg
    }

    public TaskGraphCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        try (var api = where.server.open(context)) {
            var graph = graph(api, new Tasks(api, where.of(api)).get(task));
            context.terminal().line((switch (output) {
                case mermaid -> MermaidGraph.draw(graph);
                case svg -> SvgGraph.draw(graph);
            }).stripTrailing());
            return ExitCode.OK;
        }
    }

    /** Only the hive-mind knows the candidates. */
    private Graph graph(KubeApi api, KubeObject resource) throws InterruptedException {
        if (TaskStatus.ofResource(resource).hasCandidates()) {
            try (var ledger = Services.ledger(api,
                    new NamedTask(resource.name(), resource, new Clusters(api, resource.namespace()).of(resource)))) {
                var state = ledger.read();
                return TaskGraph.ofVote(resource, Part.all(state), Candidate.all(state));
            } catch (SwarmException e) {
                context.terminal().warn("the graph lacks the candidates, which cannot be read: " + e.getMessage());
            }
        }
        return TaskGraph.of(resource);
    }
}
