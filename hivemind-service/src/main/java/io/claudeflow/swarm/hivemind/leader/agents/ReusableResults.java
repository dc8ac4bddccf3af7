package io.claudeflow.swarm.hivemind.leader.agents;

import io.claudeflow.swarm.hivemind.leader.connections.AgentFrames;
import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.port.SharedMemory;
import io.claudeflow.swarm.mesh.agent.v1.Outcome;
import io.claudeflow.swarm.mesh.agent.v1.Sources;
import io.claudeflow.swarm.mesh.agent.v1.StepResult;
import io.claudeflow.swarm.mesh.hivemind.ItemSettings;
import io.claudeflow.swarm.mesh.hivemind.ItemSources;
import io.claudeflow.swarm.mesh.memory.MemoryCommand;
import io.vertx.core.Future;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Keeps the results of items for later tasks. The leader writes them, because a script has the rights of its agent in the shared memory. */
public record ReusableResults(LedgerView view, SharedMemory memory) {
    private static final Pattern DIGEST = Pattern.compile("[0-9a-f]{64}");

    /** Completes with the report once its result is kept, or with a copy that warns that it is not. It never fails. */
    Future<StepResult> keep(String agentUid, StepResult report) {
        var output = report.getOutput();
        var key = AgentFrames.key(report.getStep());
        var task = view.task(key.taskUid());
        if (output.getReuseKey().isEmpty() || report.getOutcome() != Outcome.SUCCEEDED
                || !output.getResultFlaw().isEmpty()) {
            return Future.succeededFuture(report);
        }
        var name = Optional.ofNullable(view.held(key))
                .map(Step::holder)
                .filter(holder -> holder.agentUid().equals(agentUid))
                .map(_ -> task)
                .map(known -> ItemSettings.of(known.spec().agentFields()).reuse());
        if (name.isEmpty() || !DIGEST.matcher(output.getReuseKey()).matches()) {
            return Future.succeededFuture(report);
        }
        return memory
                .keepForReuse(new MemoryCommand.KeepForReuse.Item(
                        new MemoryCommand.KeepResult(name.get() + "/" + output.getReuseKey(), report.getValue(),
                                report.getTruncated()),
                        List.copyOf(output.getWarningsList()), doubts(output.getSources())))
                .map(report)
                .otherwise(cause -> withWarning(report, "the result was not kept for reuse: " + cause.getMessage()));
    }

    /** Null: the agent has not looked for missing rows, because the task has no sources. */
    private static @Nullable List<String> doubts(Sources reported) {
        return Optional.of(reported)
                .filter(sources -> !sources.getJsonBytes().isEmpty()
                        && sources.getJsonBytes().size() <= ItemSources.MAX_LEDGER_BYTES)
                .flatMap(sources -> ItemSources.parse(sources.getJson()))
                .map(sources -> Objects.requireNonNullElse(sources.doubts(), List.<String>of()))
                .orElse(null);
    }

    private static StepResult withWarning(StepResult report, String warning) {
        return report.toBuilder().setOutput(report.getOutput().toBuilder().addWarnings(warning)).build();
    }
}
