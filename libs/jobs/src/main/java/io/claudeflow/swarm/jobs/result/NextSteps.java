package io.claudeflow.swarm.jobs.result;

import io.claudeflow.swarm.client.task.ReleasedStatus;
import io.claudeflow.swarm.jobs.patch.Candidate;
import io.claudeflow.swarm.mesh.codes.TaskCodes;
import java.util.List;
import java.util.Set;

/** What to do after a vote without a winner. Pure. */
final class NextSteps {
    private NextSteps() {}

    /** @param task its name, followed by {@code selection}, which are the options that select its swarm */
    static List<String> afterFailedVote(String task, String selection, Set<String> codes, List<Candidate> candidates) {
        if (codes.contains(TaskCodes.CHECK_LACKS_NETWORK)) {
            // A retry would run without the network again.
            return List.of(
                    "To go on, run the command again with --network, or with --no-network if the check does not need it.");
        }
        var retry = "To go on: swarm task retry " + task + " --wait";
        if (codes.contains(TaskCodes.KEY_REFUSED) || candidates.stream()
                .filter(one -> one.check().isEmpty())
                .anyMatch(one -> ReleasedStatus.saysKeyWasRefused(one.message()))) {
            return List
                    .of("The provider has refused the key. To correct it: swarm llm use PROVIDER/MODEL --key-env NAME"
                            + selection, retry);
        }
        var options = "Add --check, --setup, --max-cost or --tokens to correct one of them, --repairs for more rounds, or --all for new candidates.";
        return candidates.stream().anyMatch(one -> one.patchBytes() > 0)
                ? List.of(retry, options, "Without one of these options, the stored patches are only checked again.")
                : List.of(retry, options);
    }
}
