package io.claudeflow.swarm.workspace.secret;

import io.claudeflow.swarm.workspace.environment.CredentialFiles;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;

/** Finds the private values that are ordinary words of the project's sources. Masking them would garble the code, which shows them anyway. */
public final class SourceWords {
    /** Words or a short number, as in {@code unit_price}, {@code eu-west-1}, {@code utf8} and {@code 8080}. */
    private static final Pattern PLAIN = Pattern.compile("[\\p{L}\\d]{1,20}([ _./:-][\\p{L}\\d]{1,20}){0,4}");
    private static final long MAX_SEARCHED_BYTES = 128 << 20;
    /** A larger file is data. */
    private static final int MAX_FILE_BYTES = 1 << 20;

    private SourceWords() {}

    /**
     * Returns the names of those values.
     *
     * @param mustBeName whether a setting with this name and value counts only if the code uses the value as a name, and not just as a literal
     */
    public static Set<String> among(Map<String, String> values, Map<String, FileVersion> sources,
            BiPredicate<String, String> mustBeName) throws IOException {
        var wanted = new TreeMap<String, Pattern>();
        values.forEach((name, value) -> {
            if (PLAIN.matcher(value).matches() && !Secrets.appearIn(value)) {
                wanted.put(name, Pattern.compile((mustBeName.test(name, value)
                        ? "(?=\\p{L})(?:(?<=[(]|, )%1$s[,)]|(?<=import |from )%1$s\\b|(?<![\\w\"'@/:=-])%1$s(?:[(\\[]| = |\\.\\w+\\())"
                        : "%1$s").formatted(Pattern.quote(value))));
            }
        });
        var found = new TreeSet<String>();
        long bytes = 0;
        for (var source : sources.entrySet()) {
            if (found.size() == wanted.size() || bytes > MAX_SEARCHED_BYTES) {
                break;
            }
            if (source.getValue().size() <= MAX_FILE_BYTES
                    && !CredentialFiles.matches(Path.of(source.getKey()))) {
                var text = new String(source.getValue().bytes(), StandardCharsets.UTF_8);
                bytes += text.length();
                wanted.forEach((name, use) -> {
                    if (text.contains(values.getOrDefault(name, "")) && !text.contains("\0")
                            && use.matcher(text).find()) {
                        found.add(name);
                    }
                });
            }
        }
        return found;
    }
}
