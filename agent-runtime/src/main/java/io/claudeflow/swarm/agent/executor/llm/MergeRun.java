package io.claudeflow.swarm.agent.executor.llm;

import io.claudeflow.swarm.agent.executor.StepListener;
import io.claudeflow.swarm.agent.executor.StepOutcome;
import io.claudeflow.swarm.agent.executor.StepRequest;
import io.claudeflow.swarm.agent.executor.StepRun;
import io.claudeflow.swarm.agent.executor.shell.ShellExecutor;
import io.claudeflow.swarm.agent.workspace.MergedParts;
import io.claudeflow.swarm.agent.workspace.RunFiles;
import io.claudeflow.swarm.kit.text.ShortText;
import io.claudeflow.swarm.mesh.agent.v1.MergeWork;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** The step that merges the parts of a divided failure into one patch, on a virtual thread. It calls no model. */
final class MergeRun implements StepRun {
    private static final int MAX_NAMED_CHARS = 300;

    private final ShellExecutor shells;
    private final StepRequest request;
    private final StepListener listener;
    private final ContextCalls agent;
    private final Promise<StepOutcome> outcome = Promise.promise();
    private final long begin = System.nanoTime();

    /** Call it on the agent's context. */
    MergeRun(Vertx vertx, ShellExecutor shells, StepRequest request, StepListener listener) {
        this.shells = shells;
        this.request = request;
        this.listener = listener;
        agent = new ContextCalls(vertx.getOrCreateContext());
    }

    MergeRun start(MergeWork work) {
        Thread.ofVirtual().name("merge-" + request.task()).start(() -> {
            var ended = run(work);
            agent.run(() -> outcome.complete(agent.stopped().orElse(ended)));
        });
        return this;
    }

    private StepOutcome run(MergeWork work) {
        try (var files = Objects.requireNonNull(request.inputs().files())) {
            var _ = files.base();
            findBorrowedSecrets(files);
            var merged = MergedParts.of(files.stepChanges().of(work.getPartsList()));
            files.storeChanges(merged.changes(), Objects.requireNonNullElse(request.fields().protect(), List.of()));
            listener.output().leftOutParts(List.copyOf(merged.conflicts().keySet()));
            return new StepOutcome(StepOutcome.End.SUCCEEDED, 0, account(work, merged), false, duration(), "");
        } catch (IOException | RuntimeException e) {
            return ended(StepOutcome.End.FAILED,
                    request.mask().on("the parts could not be merged: " + e.getMessage()));
        }
    }

    /** The reviewer gets the merged patch, whose lines may have a password that only a borrowed file or the history shows to be one. */
    private void findBorrowedSecrets(RunFiles files) throws IOException {
        var borrowed = request.inputs().borrowed();
        if (borrowed != null) {
            try (var shell = shells.open(request, listener)) {
                agent.onStop(shell::stop);
                shell.prepare(files.checkOut(shell.work().toRealPath(), borrowed));
            }
        }
    }

    private static String account(MergeWork work, MergedParts merged) {
        int parts = work.getPartsCount();
        var text = new StringBuilder(parts == 0
                ? "No part has a patch that counts."
                : "The patch has the changes of " + (parts == 1 ? "one part." : parts + " parts."));
        merged.conflicts()
                .forEach((part, files) -> text.append(" It lacks what " + part + " has changed in "
                        + ShortText.of(String.join(", ", files), MAX_NAMED_CHARS)
                        + ", because that conflicts with another part."));
        return text.append(work.getSummaries()).toString();
    }

    private StepOutcome ended(StepOutcome.End end, String message) {
        return new StepOutcome(end, 1, "", false, duration(), message);
    }

    private Duration duration() {
        return Duration.ofNanos(System.nanoTime() - begin);
    }

    @Override
    public Future<StepOutcome> outcome() {
        return outcome.future();
    }

    @Override
    public void cancel(String reason, Duration grace) {
        agent.stop(ended(StepOutcome.End.CANCELLED, reason));
    }

    @Override
    public void kill(String reason) {
        cancel(reason, Duration.ZERO);
    }
}
