package io.claudeflow.swarm.agent.executor.shell;

import io.claudeflow.swarm.agent.executor.StepExecutor;
import io.claudeflow.swarm.agent.executor.StepListener;
import io.claudeflow.swarm.agent.executor.StepOutcome;
import io.claudeflow.swarm.agent.executor.StepRequest;
import io.claudeflow.swarm.agent.executor.StepRun;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.sandbox.Sandbox;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs scripts with bash, as described in the package documentation. */
public final class ShellExecutor implements StepExecutor {
    private static final Logger LOG = LoggerFactory.getLogger(ShellExecutor.class);

    private final Vertx vertx;
    private final ShellConfig config;
    private final Sandbox sandbox;
    private final SpareFolders spares = new SpareFolders();
    private volatile ScriptRuntime scriptRuntime;

    public ShellExecutor(Vertx vertx, ShellConfig config) {
        this(vertx, config, ScriptRuntime.NONE);
    }

    ShellExecutor(Vertx vertx, ShellConfig config, ScriptRuntime scriptRuntime) {
        this.vertx = vertx;
        this.config = config;
        sandbox = new Sandbox(config.sandbox());
        this.scriptRuntime = scriptRuntime;
    }

    /**
     * Creates the workspace with the command {@code swarm-agent}, and finds out how scripts can see volumes at their absolute paths. Call
     * before the first step, or scripts have neither. Fails with Unavailable when the workspace cannot be written.
     */
    public Future<Void> prepare() {
        return vertx.executeBlocking(() -> {
            scriptRuntime = ScriptRuntime.prepare(config);
            return scriptRuntime;
        }, false)
                .<Void>mapEmpty()
                .recover(cause -> Future.failedFuture(new SwarmException(ErrorCode.UNAVAILABLE,
                        "the workspace " + config.workspace() + " cannot be made (" + cause.getMessage()
                                + "); is its volume mounted and writable?",
                        cause)));
    }

    @Override
    public StepRun start(StepRequest request, StepListener listener) {
        var context = vertx.getOrCreateContext();
        Promise<StepOutcome> outcome = Promise.promise();
        var commands = new StepCommands(request, listener);
        var run = new ShellRun(new StepEnvironment.Shared(config, scriptRuntime, sandbox, spares), request, commands);
        Thread.ofVirtual().name("step-" + request.task() + "-" + request.attempt()).start(() -> {
            var ended = run(context, run, request);
            try {
                context.runOnContext(_ -> outcome.complete(ended));
            } catch (RejectedExecutionException closed) {
                // The agent was killed and its event loop is closed, so the outcome is not needed.
            }
        });
        return new Started(commands, outcome.future());
    }

    /** Creates the folder of one attempt of a conversation. Blocks. */
    public ModelShell open(StepRequest request, StepListener listener) throws IOException {
        return new ModelShell(new StepEnvironment.Shared(config, scriptRuntime, sandbox, spares), request, listener);
    }

    private static StepOutcome run(Context context, ShellRun run, StepRequest request) {
        try {
            return run.run();
        } catch (RuntimeException | LinkageError e) {
            context.runOnContext(
                    _ -> LOG.atError().addKeyValue("task", request.task()).setCause(e).log("a step ended by a defect"));
            return StepOutcome.notStarted("a defect of the agent ended the step: " + e);
        }
    }

    private record Started(StepCommands commands, Future<StepOutcome> outcome) implements StepRun {
        @Override
        public void cancel(String reason, Duration grace) {
            commands.stop(new StepCommands.Stop(StepOutcome.End.CANCELLED, reason, grace));
        }

        @Override
        public void kill(String reason) {
            commands.kill(reason);
        }
    }
}
