package io.claudeflow.swarm.jobs.table.layout;

import io.claudeflow.swarm.jobs.table.answers.AnswerPart;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.tables.table.OutputTable;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Names the sheets of lists. A name does not depend on the order of the lists, because the next run has to find its sheet again. */
final class SheetNames {
    private static final int MAX_CHARS = 31;
    private static final int HASH_CHARS = 6;
    private static final Pattern FORBIDDEN = Pattern.compile("[\\[\\]:*?/\\\\\\p{Cc}\\p{Cs}\\x{FFFE}\\x{FFFF}]|^'|'$");
    /** Excel reserves the name "History". */
    private static final Set<String> RESERVED = Set.of(folded(OutputTable.FIRST_TAB), "sources", "history");

    private SheetNames() {}

    /**
     * Returns the list's dotted name if Excel accepts it and it is unique. Otherwise it returns the beginning of that name with a hash of the list's
     * path.
     */
    static String of(AnswerPart.Key list, List<AnswerPart.Key> all) {
        var name = plain(list);
        if (name.length() <= MAX_CHARS && !name.isBlank() && !RESERVED.contains(folded(name))
                && all.stream().filter(other -> folded(plain(other)).equals(folded(name))).count() == 1) {
            return name;
        }
        return cleaned(name.substring(0, Math.min(name.length(), MAX_CHARS - HASH_CHARS - 1))) + "~"
                + Sha256.hex(list.path()).substring(0, HASH_CHARS);
    }

    /** A path that is too long loses its first fields. */
    private static String plain(AnswerPart.Key list) {
        var fields = list.fields();
        while (fields.size() > 1 && String.join(".", fields).length() > MAX_CHARS) {
            fields = fields.subList(1, fields.size());
        }
        return fields.isEmpty() ? "result" : cleaned(String.join(".", fields));
    }

    private static String cleaned(String name) {
        return FORBIDDEN.matcher(name).replaceAll("_");
    }

    private static String folded(String name) {
        return name.toLowerCase(Locale.ROOT);
    }
}
