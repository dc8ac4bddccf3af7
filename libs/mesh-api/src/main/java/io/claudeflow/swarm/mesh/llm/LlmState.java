package io.claudeflow.swarm.mesh.llm;

import java.util.List;

/**
 * What the ledger knows about the language models of a task and of the tasks that it has submitted.
 *
 * @param approvals the first of the calls that wait for a person
 */
public record LlmState(TokenUsage usage, List<Approval> approvals, List<ModelUsage> models,
        List<DecidedApproval> decided) {
    public LlmState {
        approvals = List.copyOf(approvals);
        models = List.copyOf(models);
        decided = List.copyOf(decided);
    }

    /**
     * A call of a tool that waits for a person.
     *
     * @param arguments JSON
     */
    public record Approval(String id, String tool, String arguments) {
        /** The most characters of the arguments. A person has to be able to read them all. */
        public static final int MOST_ARGUMENTS = 16_384;
    }
}
