package io.claudeflow.swarm.cli.up;

import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.terminal.Paint;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.client.caller.Age;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.selection.DataDirectory;
import io.claudeflow.swarm.kit.process.SearchPath;
import io.claudeflow.swarm.localswarm.board.Board;
import io.claudeflow.swarm.localswarm.up.LocalPrometheus;
import io.claudeflow.swarm.localswarm.up.StartupView;
import java.time.Duration;
import java.util.List;

/** Prints the start of a local swarm: the applied objects, the board, the result, and the commands to try next. */
final class StartupPrinter implements StartupView {
    private final CommandContext context;
    private final Terminal terminal;
    private final DataDirectory data;
    private final BoardView boardView;

    StartupPrinter(CommandContext context, DataDirectory data) {
        this.context = context;
        this.data = data;
        terminal = context.terminal();
        boardView = new BoardView(terminal);
    }

    @Override
    public void applied(String sentence) {
        terminal.line(sentence);
    }

    @Override
    public void progress(Board board, Duration elapsed, boolean changed) {
        // A terminal also shows the elapsed time, so it is redrawn even if the board is the same.
        if (changed || terminal.interactive()) {
            boardView.show(board.rows(), elapsed);
        }
    }

    @Override
    public void ready(Duration waited, int clusters, long agents) {
        terminal.line("");
        terminal.line(Paint.GOOD.on("Ready after " + Age.waited(waited), terminal.colour()) + ": "
                + (clusters == 0
                        ? "the operator waits for a SwarmCluster"
                        : Phrases.counted(clusters, "SwarmCluster") + ", " + Phrases.counted(agents, "agent")));
    }

    @Override
    public void notReady(Duration waited, List<String> awaited) {
        terminal.line("");
        terminal.say("swarm: not ready after " + Age.waited(waited) + ": " + String.join("; ", awaited)
                + "; it goes on, see: " + context.command() + " status" + data.option() + ", and " + context.command()
                + " logs POD" + data.option());
    }

    @Override
    public void stopped(Duration took) {
        terminal.line("stopped after " + Age.waited(took) + "; state is kept in " + data.path());
    }

    @Override
    public void nextSteps(boolean hasClusters, String howToStop) {
        var swarm = context.command();
        terminal.line("");
        terminal.line("  export KUBECONFIG=" + Phrases.quoted(data.kubeconfig().toString()));
        if (!hasClusters) {
            terminal.line("  " + swarm + " apply -f examples/hivemind-cluster.yaml");
        } else if (kubectl()) {
            terminal.line("  kubectl get swarmagents -w");
            terminal.line("  kubectl apply -f examples/word-count-task.yaml");
        } else {
            terminal.line("  " + swarm + " get swarmagents -w");
            terminal.line("  " + swarm + " apply -f examples/word-count-task.yaml");
        }
        terminal.line("  " + swarm + " task submit --wait -- wc -w README.md");
        terminal.line("  " + swarm + " console");
        terminal.line("");
        LocalPrometheus.url(data).ifPresent(url -> terminal.line("Prometheus: " + url + "/alerts"));
        terminal.line(howToStop);
    }

    private boolean kubectl() {
        return SearchPath.parse(context.variables().getOrDefault("PATH", "")).find("kubectl").isPresent();
    }
}
