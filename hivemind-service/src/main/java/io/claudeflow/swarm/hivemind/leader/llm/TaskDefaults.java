package io.claudeflow.swarm.hivemind.leader.llm;

import io.claudeflow.swarm.hivemind.ledger.patch.Division;
import io.claudeflow.swarm.hivemind.ledger.patch.PatchSettings;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.hivemind.ItemSettings;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.llm.DefaultBudget;
import java.util.Objects;
import java.util.Optional;

/** Applies the {@link DefaultBudget} to a task of the ledger. The budget is not stored, so it grows when a subtask gets its items from a result. Pure. */
final class TaskDefaults {
    /** The hive-mind has no tokenizer, so it assumes short tokens. */
    private static final int CHARS_PER_TOKEN = 3;

    private TaskDefaults() {}

    /** Returns nothing for a script, for a task with a limit of its own, and for one that an earlier release has accepted. */
    static Optional<Long> tokens(Task task) {
        var spec = task.spec();
        if (!task.about().defaultBudget() || !spec.usesLlm() || spec.llm().tokens() != null
                || spec.llm().cost() != null) {
            return Optional.empty();
        }
        // The ledger has only the names of such items, and not their lengths.
        var each = ItemSettings.of(spec.agentFields()).each();
        var kind = DefaultBudget.Item.of(each.data() != null || each.pattern() != null, !spec.llm().tools().isEmpty());
        int conversations = spec.script().isBlank() ? 0 : ownConversations(task);
        long forItems = 0;
        for (var subtask : spec.workflow().subtasks()) {
            long question = (subtask.script().length() + Objects.toString(subtask.answer(), "").length())
                    / CHARS_PER_TOKEN;
            forItems += subtask.items().size() * kind.tokens(question, 0, false);
            conversations += subtask.listed() ? 0 : 1;
        }
        return Optional.of(DefaultBudget.of(conversations, forItems));
    }

    private static int ownConversations(Task task) {
        if (task.spec().votesOnPatches()) {
            return PatchSettings.candidates(task.spec()) + Division.parts(task).size();
        }
        return task.spec().strategy() == Strategy.CONSENSUS ? task.candidates().size() : 1;
    }
}
