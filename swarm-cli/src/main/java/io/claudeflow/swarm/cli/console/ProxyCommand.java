package io.claudeflow.swarm.cli.console;

import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.connection.SwarmConnection;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.localswarm.up.AutoStart;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code swarm proxy}. */
@Command(name = "proxy", description = {
    "Serve the swarm's HTTP APIs on one port of this machine, also while pods are replaced.",
    "It prints its address and its secret, and runs until you press Ctrl-C. Paths begin with /hivemind, /memory, /neural or /autoscaler."})
public final class ProxyCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private ServiceOptions where = new ServiceOptions();

    @Option(names = "--port", paramLabel = "PORT", description = "The port to listen on. Default: any free one.")
    private int port;

    @Option(names = "--until-eof", description = "End when standard input does, so that it ends with the program that has started it.")
    private boolean untilEof;

    @Option(names = "--start", description = "Start the local swarm if it does not run, as 'swarm fix' does.")
    private boolean start;

    public ProxyCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException, IOException {
        var local = where.selection().localData(context).filter(_ -> start).map(data -> new AutoStart(context, data));
        if (local.isPresent()) {
            local.get().ensureRunning();
        }
        try (var api = where.api(context)) {
            if (local.isPresent()) {
                local.get().awaitReady(api, where.cluster(api));
            }
            var proxy = new ProxyServer(new SwarmConnection(api, where.cluster(api), Services::openAtLeader));
            context.terminal()
                    .line("export SWARM_URL=" + proxy.listen(port).await() + " SWARM_TOKEN=" + proxy.secret());
            if (untilEof) {
                System.in.transferTo(OutputStream.nullOutputStream());
            } else {
                Thread.currentThread().join();
            }
            return ExitCode.OK;
        }
    }
}
