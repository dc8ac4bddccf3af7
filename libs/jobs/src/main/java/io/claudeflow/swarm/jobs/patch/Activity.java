package io.claudeflow.swarm.jobs.patch;

import com.fasterxml.jackson.databind.node.MissingNode;
import io.claudeflow.swarm.client.task.LedgerTask;
import io.claudeflow.swarm.taskjson.conversation.Entry;
import io.claudeflow.swarm.taskjson.conversation.JsonValues;
import java.util.List;
import java.util.Objects;

/**
 * What the conversation of a step shows of its work. A text that is unknown is empty.
 *
 * @param model the conversation's model, even if that is the swarm's default and the task names none
 * @param tokens the input and the output of all its turns, as its provider has counted them
 * @param answer the model's last reply, unless that reply calls a tool
 */
record Activity(String model, int turns, long tokens, String lastCommand, String answer) {
    static final Activity NONE = new Activity("", 0, 0, "", "");

    static Activity of(LedgerTask.State state, String step) {
        var entries = state.conversation(state.task().path("uid").asText(), step)
                .map(LedgerTask.Conversation::entries)
                .orElse(List.of());
        // The turns before a follow-up belong to the task that this one continues.
        var replies = entries.reversed()
                .stream()
                .takeWhile(entry -> !(entry instanceof Entry.Notice notice
                        && notice.kind() == Entry.Notice.Kind.FOLLOW_UP))
                .filter(Entry.Reply.class::isInstance)
                .map(Entry.Reply.class::cast)
                .toList();
        return new Activity(model(entries), replies.size(), replies.stream().mapToLong(Entry.Reply::tokens).sum(),
                replies.stream()
                        .flatMap(reply -> reply.calls().reversed().stream())
                        .findFirst()
                        .map(Activity::command)
                        .orElse(""),
                replies.isEmpty() || !replies.getFirst().calls().isEmpty() ? "" : replies.getFirst().text());
    }

    private static String model(List<Entry> entries) {
        return !entries.isEmpty() && entries.getFirst() instanceof Entry.Prompt prompt && prompt.model() != null
                ? Objects.toString(prompt.model().model(), "")
                : "";
    }

    private static String command(Entry.Call call) {
        var arguments = JsonValues.parse(call.arguments()).orElse(MissingNode.getInstance());
        return arguments.has("command")
                ? "$ " + arguments.path("command").asText()
                : (call.tool() + " " + arguments.path("path").asText()).strip();
    }
}
