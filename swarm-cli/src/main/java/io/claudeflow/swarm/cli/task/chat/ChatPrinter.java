package io.claudeflow.swarm.cli.task.chat;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.client.task.LedgerTask;
import io.claudeflow.swarm.client.task.TokenUsage;
import io.claudeflow.swarm.taskjson.conversation.Transcript;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** Prints conversations, and on later calls only their new entries. */
public final class ChatPrinter {
    /** Characters with which the text of a model or a tool could move the cursor or reorder a line. */
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\u202a-\\u202e\\u2066-\\u2069&&[^\\n\\t]]");

    private final Terminal terminal;
    private final Map<String, Integer> printed = new HashMap<>();
    private String last = "";

    public ChatPrinter(Terminal terminal) {
        this.terminal = terminal;
    }

    public void print(LedgerTask.Conversation conversation) {
        var transcript = new Transcript();
        var lines = conversation.entries().stream().flatMap(entry -> transcript.lines(entry).stream()).toList();
        int known = printed.getOrDefault(conversation.id(), 0);
        // A task that does not resume begins its conversation again.
        for (var line : lines.subList(known > lines.size() ? 0 : known, lines.size())) {
            if (!last.equals(conversation.id())) {
                terminal.line((last.isEmpty() ? "" : "\n") + "== " + plain(conversation.title()) + " ==");
                last = conversation.id();
            }
            terminal.line(plain(line.speaker()).replace('\n', ' ') + ":");
            terminal.text(plain(line.text()).indent(2));
        }
        printed.put(conversation.id(), lines.size());
    }

    public boolean printedAny() {
        return !last.isEmpty();
    }

    /** Prints the usage of a task, if it has any. */
    public void usage(JsonNode usage) {
        TokenUsage.of(usage).ifPresent(used -> terminal.line("\n" + used.line()));
    }

    /** A call that waits for approval, on one line. */
    public static String call(JsonNode approval) {
        return plain(approval.path("id").asText() + "  " + approval.path("tool").asText() + " "
                + approval.path("arguments").asText());
    }

    private static String plain(String text) {
        return CONTROL.matcher(text.replace("\r\n", "\n")).replaceAll("\uFFFD");
    }
}
