package io.claudeflow.swarm.agent.workspace;

import io.claudeflow.swarm.kit.text.SecretMask;
import io.claudeflow.swarm.workspace.files.Changes;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.secret.SearchedFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A model sees stars in the place of a secret, and may write them back when it rewrites a file. A command may write the secret itself. */
final class MaskedEdits {
    /** No model writes a larger file. */
    private static final int MAX_FILE_BYTES = 4 << 20;
    private static final Pattern STARS = Pattern.compile("(?<!\\*)(?:\\*\\*\\*)++(?!\\*)");
    /** Scripts and comments emphasize a message with stars. */
    private static final Pattern BANNER = Pattern.compile("(?:[\"'#/]|# |echo )\\*\\*\\* \\p{L}.*");
    private static final Pattern LINE = Pattern.compile("[^\\r\\n]+");

    private MaskedEdits() {}

    /** Puts the secrets back into the lines that a model has copied with their masks. Throws if a mask would still reach a file. */
    static void restore(Changes changes, SecretMask mask) throws IOException {
        if (mask.isEmpty()) {
            return;
        }
        int lostSecrets = 0;
        for (var path : changes.paths()) {
            var before = changes.before().get(path);
            var after = changes.after().get(path);
            if (before != null && after != null && stars(text(after)) > stars(text(before))) {
                var restored = FileVersion
                        .of(restored(text(before), text(after), mask).getBytes(StandardCharsets.ISO_8859_1));
                changes.put(path, before, new FileVersion(after.mode(), restored.size(), restored.content()));
            }
            lostSecrets += count(changes.before().get(path), mask) - count(changes.after().get(path), mask);
        }
        for (var file : changes.after().entrySet()) {
            var before = changes.before().get(file.getKey());
            // A secret that a patch loses elsewhere may have been moved into this file as a mask.
            if (stars(text(file.getValue())) > stars(text(before))
                    && (lostSecrets > 0 || count(file.getValue(), mask) < count(before, mask)
                            || SearchedFile.of(file.getKey()).isPresent()
                                    && starsOutsideBanners(file.getValue()) > starsOutsideBanners(before))) {
                throw ProtectedFileException.ofMask(file.getKey());
            }
        }
    }

    /** Lines that look the same when they are masked, such as those of a private key, are restored only if all of them are still there. */
    private static String restored(String before, String after, SecretMask mask) {
        var originals = new HashMap<String, List<String>>();
        lines(before).forEach(line -> originals.computeIfAbsent(masked(line, mask), _ -> new ArrayList<>()).add(line));
        var written = new HashMap<String, Integer>();
        lines(after).forEach(line -> written.merge(line, 1, Integer::sum));
        originals.entrySet().removeIf(same -> written.getOrDefault(same.getKey(), 0) != same.getValue().size());
        return LINE.matcher(after)
                .replaceAll(line -> Matcher.quoteReplacement(
                        Optional.ofNullable(originals.get(line.group())).map(List::removeFirst).orElse(line.group())));
    }

    /** The first file that has the value of a variable which no file of the patch had before. */
    static Optional<String> firstWithNewSecret(Changes changes, SecretMask mask) throws IOException {
        if (mask.variables().isEmpty()) {
            return Optional.empty();
        }
        var known = new HashSet<String>();
        for (var file : changes.before().values()) {
            known.addAll(mask.variablesIn(decoded(text(file))));
        }
        for (var file : changes.after().entrySet()) {
            if (!known.containsAll(mask.variablesIn(decoded(text(file.getValue()))))) {
                return Optional.of(file.getKey());
            }
        }
        return Optional.empty();
    }

    /** The text has one character for each byte, so that a file in any encoding keeps its other bytes. */
    private static String text(@Nullable FileVersion file) throws IOException {
        return file == null || file.size() > MAX_FILE_BYTES
                ? ""
                : new String(file.bytes(), StandardCharsets.ISO_8859_1);
    }

    private static String decoded(String text) {
        return new String(text.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }

    private static String masked(String line, SecretMask mask) {
        return mask.count(decoded(line)) == 0
                ? line
                : new String(mask.on(decoded(line)).getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    private static List<String> lines(String text) {
        return LINE.matcher(text).results().map(MatchResult::group).toList();
    }

    private static int count(@Nullable FileVersion file, SecretMask mask) throws IOException {
        return mask.count(decoded(text(file)));
    }

    private static long starsOutsideBanners(@Nullable FileVersion file) throws IOException {
        return stars(BANNER.matcher(text(file)).replaceAll(""));
    }

    private static long stars(String text) {
        return STARS.matcher(text).results().count();
    }
}
