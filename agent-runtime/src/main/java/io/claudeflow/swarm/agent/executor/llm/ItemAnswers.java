package io.claudeflow.swarm.agent.executor.llm;

import io.claudeflow.swarm.agent.executor.EarlierResult;
import io.claudeflow.swarm.agent.llm.PromptData;
import io.claudeflow.swarm.agent.workspace.ItemRun;
import java.io.IOException;
import java.util.ArrayList;

/**
 * The results of a subtask with items, as a prompt gets them.
 *
 * @param summary how many items there are, and which have failed
 * @param text the name and the answer of each item
 */
record ItemAnswers(String summary, String text) {
    private static final int MAX_NAMED_FAILURES = 10;

    static ItemAnswers of(EarlierResult result, ItemRun items) throws IOException {
        var text = new StringBuilder();
        var failed = new ArrayList<String>();
        for (var item : result.items()) {
            var name = items.shownName(item.name());
            text.append(PromptData.element("item", name,
                    item.failure().isEmpty()
                            ? item.answer()
                            : "This item has failed, and has no answer: " + item.failure()));
            if (!item.failure().isEmpty()) {
                failed.add(name);
            }
        }
        var named = String.join("\n", failed.subList(0, Math.min(MAX_NAMED_FAILURES, failed.size())));
        return new ItemAnswers(
                "Number of items: " + result.items().size() + ". Failed, and so without an answer: " + failed.size()
                        + "."
                        + (failed.isEmpty()
                                ? ""
                                : (failed.size() > MAX_NAMED_FAILURES ? " The first are:\n" : " They are:\n") + named),
                text.toString());
    }
}
