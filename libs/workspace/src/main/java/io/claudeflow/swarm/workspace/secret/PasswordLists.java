package io.claudeflow.swarm.workspace.secret;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the secrets in a file with credentials that is a table or a list, where no name stands before a value. */
final class PasswordLists {
    private static final Pattern SECRET_COLUMN = Pattern.compile("(?i).*(password|secret|token|api.?key)\\W*");
    private static final Pattern CELL = Pattern.compile("[,;\\t](?:\"((?:[^\"]++|\"\")*+)\"|([^,;\\t]*+))");
    private static final Pattern LIST_NAME = Pattern.compile("(?is).*(passwords|credentials|creds)\\.txt");
    /** A word of letters alone is rather a part of a sentence. */
    private static final Pattern LAST_WORD = Pattern
            .compile("(?:^|[\\s:=])(?=\\p{L}*+[^\\s:=.\\p{L}])([^\\s:=]{6,200}+)\\s*+$");
    /** A longer list without names is a dictionary of weak passwords, whose words also occur in code. */
    private static final int MAX_LIST_LINES = 100;
    private static final Pattern ACCOUNT = Pattern.compile("\\s*+[^\\s:=]++[\\s:=]++\\S");

    private PasswordLists() {}

    static Stream<Setting> in(String path, String text) {
        var lines = text.lines().filter(line -> !line.isBlank()).toList();
        if (path.endsWith(".csv") && !lines.isEmpty()) {
            var header = cells(lines.getFirst());
            return lines.stream().skip(1).flatMap(line -> secretsOfRow(header, line));
        }
        return LIST_NAME.matcher(path).matches()
                ? lines.stream()
                        .filter(line -> lines.size() <= MAX_LIST_LINES || ACCOUNT.matcher(line).lookingAt())
                        .flatMap(
                                line -> LAST_WORD.matcher(line).results().map(word -> new Setting(word.group(1), line)))
                : Stream.empty();
    }

    private static Stream<Setting> secretsOfRow(List<String> header, String line) {
        var row = cells(line);
        return IntStream.range(0, Math.min(header.size(), row.size()))
                .filter(column -> SECRET_COLUMN.matcher(header.get(column)).matches() && !row.get(column).isBlank())
                .mapToObj(column -> new Setting(row.get(column), line));
    }

    /** The cells stay as the file has them, because a command prints them like that. */
    private static List<String> cells(String line) {
        return CELL.matcher("," + line).results().map(cell -> cell.group(cell.start(1) < 0 ? 2 : 1)).toList();
    }
}
