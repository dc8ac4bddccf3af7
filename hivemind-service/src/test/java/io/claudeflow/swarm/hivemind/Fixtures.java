package io.claudeflow.swarm.hivemind;

import io.claudeflow.swarm.hivemind.ledger.LedgerCommand.Ending;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand.Rerun;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand.StepFinished;
import io.claudeflow.swarm.hivemind.ledger.step.StepOutput;
import io.claudeflow.swarm.hivemind.ledger.step.StepOutput.Tests;
import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import io.claudeflow.swarm.mesh.hivemind.DataPiece;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.SetTopology;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.SubmitTask;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.Subtask;
import io.claudeflow.swarm.mesh.hivemind.SwarmModels;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.Topology;
import io.claudeflow.swarm.mesh.llm.TaskBudget;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Creates the records of this module's tests, with empty values for the components that most tests do not need. */
public final class Fixtures {
    private Fixtures() {}

    /** Without output. */
    public static StepFinished stepFinished(StepKey step, String agentUid, Ending ending, int exitCode, String value,
            boolean truncated, long durationMillis, String message, String digest) {
        return new StepFinished(step, agentUid, ending, exitCode, value, truncated, durationMillis, message, digest,
                null);
    }

    /** For a step whose answer is not voted on. */
    public static StepFinished stepFinished(StepKey step, String agentUid, Ending ending, int exitCode, String value,
            boolean truncated, long durationMillis, String message) {
        return new StepFinished(step, agentUid, ending, exitCode, value, truncated, durationMillis, message, "", null);
    }

    /** Results that are kept for reuse stay valid. */
    public static Rerun rerun(String taskUid, long generation, boolean all, Map<String, String> parameters,
            List<String> again, @Nullable TaskBudget budget, Map<String, String> corrections, boolean reopensVote) {
        return new Rerun(taskUid, generation, all, parameters, again, budget, corrections, reopensVote, List.of());
    }

    /** Of a step whose values were not looked up. */
    public static StepOutput stepOutput(int attempt, long seq, List<DataPiece> pieces, List<String> warnings,
            String resultFlaw, String logTail, List<Integer> matchedArtifacts, List<String> files, String patch,
            long patchBytes, String changedTest, boolean reused, Tests tests) {
        return new StepOutput(attempt, seq, pieces, warnings, resultFlaw, logTail, matchedArtifacts, files, patch,
                patchBytes, changedTest, reused, tests, null, false);
    }

    /** Without the name of a person. */
    public static SubmitTask submitTask(String taskUid, TaskOrigin origin, String namespace, String name,
            String submitter, long generation, TaskSpec spec, String traceparent) {
        return new SubmitTask(taskUid, origin, namespace, name, submitter, generation, spec, traceparent, "");
    }

    /** With default settings for decisions. */
    public static SetTopology setTopology(Topology topology, List<String> ringOrder, long generation) {
        return new SetTopology(topology, ringOrder, DecisionSettings.NONE, generation, SwarmModels.NONE);
    }

    /** With the task's executor. */
    public static Subtask subtask(String name, String script, List<String> dependsOn, @Nullable String agentType,
            @Nullable String when, List<String> items, int parallelism, boolean optional) {
        return new Subtask(name, script, dependsOn, agentType, when, items, parallelism, optional, null, null, null,
                false);
    }
}
