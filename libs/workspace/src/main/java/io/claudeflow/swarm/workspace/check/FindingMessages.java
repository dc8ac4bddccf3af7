package io.claudeflow.swarm.workspace.check;

import io.claudeflow.swarm.kit.text.ShortText;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Sums up the different messages of a check, so that a reader of a shortened output still sees every cause. */
final class FindingMessages {
    private static final int MAX_EXAMPLE_CHARS = 240;
    /** The room for the last line, which says how many messages are left out. */
    private static final int NOTE_BYTES = 60;
    private static final Pattern NUMBERS_AND_SPACES = Pattern.compile("(?:\\b\\d++\\b|\\s)++");
    private static final Pattern NAMES = Pattern
            .compile("\"[^\"]*+\"|(?<!\\w)'[^']*+'|`[^`]*+`|\\b[^\\W_]*+[._]\\w[\\w.]*+");

    private final Map<String, Message> messages = new LinkedHashMap<>();

    private record Message(int count, String example) {
        Message plus(Message other) {
            return new Message(count + other.count, example);
        }

        String line() {
            return count + " × " + ShortText.of(example.strip(), MAX_EXAMPLE_CHARS) + "\n";
        }
    }

    /** Messages that differ only in numbers are the same. */
    void add(String message, String example) {
        messages.merge(NUMBERS_AND_SPACES.matcher(message).replaceAll(" ").strip(), new Message(1, example),
                Message::plus);
    }

    /** Different names are often different causes, so messages that differ only in names are joined only if the room requires it. */
    String summary(int maxBytes) {
        var lines = lines(messages.values());
        if (lines.stream().mapToLong(FindingMessages::bytes).sum() > maxBytes - NOTE_BYTES) {
            var kinds = new LinkedHashMap<String, Message>();
            messages.forEach(
                    (text, message) -> kinds.merge(NAMES.matcher(text).replaceAll(""), message, Message::plus));
            lines = lines(kinds.values());
        }
        var summary = new StringBuilder();
        int room = maxBytes - NOTE_BYTES;
        for (int shown = 0; shown < lines.size(); shown++) {
            room -= bytes(lines.get(shown));
            if (room < 0) {
                return summary + "Rarer messages that are left out: " + (lines.size() - shown);
            }
            summary.append(lines.get(shown));
        }
        return summary.toString().strip();
    }

    private static List<String> lines(Collection<Message> messages) {
        return messages.stream().sorted(Comparator.comparingInt(Message::count).reversed()).map(Message::line).toList();
    }

    private static int bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
