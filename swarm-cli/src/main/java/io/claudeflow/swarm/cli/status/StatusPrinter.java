package io.claudeflow.swarm.cli.status;

import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.jobs.history.History;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.time.Clock;
import org.jspecify.annotations.Nullable;

/**
 * Prints the overview of {@code swarm status}, which the MCP server has too. Blocks.
 *
 * @param namespace null: all namespaces that the user may see
 */
public record StatusPrinter(Terminal terminal, @Nullable String namespace) {
    public void print(KubeApi api) throws InterruptedException {
        terminal.line("API server " + api.address());
        var overview = read(api);
        var history = new History(overview.tasks(), false);
        var warnings = history.ask(overview.clusters(), swarm -> Services.hivemind(api, swarm), null);
        overview.print(terminal, history.rowsWithWholeTables(), api::selection);
        warnings.forEach(warning -> terminal.say("swarm: " + warning));
    }

    /** A person whose rights are limited to some namespaces sees the namespace of their kubeconfig. */
    private Overview read(KubeApi api) {
        try {
            return Overview.read(api, namespace, Clock.systemUTC());
        } catch (SwarmException e) {
            if (namespace != null || !e.code().equals(ErrorCode.FORBIDDEN)) {
                throw e;
            }
            terminal.line("Namespace " + api.namespace());
            return Overview.read(api, api.namespace(), Clock.systemUTC());
        }
    }
}
