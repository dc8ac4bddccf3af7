package io.claudeflow.swarm.cli.graph;

import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.graph.MermaidGraph;
import io.claudeflow.swarm.client.graph.SvgGraph;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code swarm topology}. */
@Command(name = "topology", description = {
    "Draw the topology of a swarm: the agents that the hive-mind sees, and the links between them.",
    "For example: swarm topology -o svg > swarm.svg"})
public final class TopologyCommand implements Callable<Integer> {
    private final CommandContext context;
    @Mixin
    private ServiceOptions where = new ServiceOptions();
    @Option(names = {"-o",
        "--output"}, paramLabel = "FORMAT", defaultValue = "text", description = "text, mermaid (diagram source that many tools render) or svg (an image). Default: text.")
    private Format output = Format.text;

    /** Output formats, spelled as on the command line. */
    enum Format {
        text,
        mermaid,
        svg
    }

    public TopologyCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        try (var hivemind = where.hivemind(context)) {
            var agents = new AgentGraph(hivemind.get("/v1/topology"));
            context.terminal().line((switch (output) {
                case text -> String.join("\n", agents.lines(context.terminal().colour()));
                case mermaid -> MermaidGraph.draw(agents.graph());
                case svg -> SvgGraph.draw(agents.graph());
            }).stripTrailing());
            return ExitCode.OK;
        }
    }
}
