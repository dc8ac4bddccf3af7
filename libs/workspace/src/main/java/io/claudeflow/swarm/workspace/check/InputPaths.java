package io.claudeflow.swarm.workspace.check;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds the input file that a line of output names. The time for a line does not depend on the number of inputs. One thread uses it. */
final class InputPaths {
    private static final String SEPARATORS = " \t:()[]{}<>\"'`,;|=#";
    private static final int MAX_PATH_CHARS = 500;

    /** The paths by their last word, which is their file name unless that has a separator. */
    private final Map<String, List<String>> byLastWord = new HashMap<>();
    /** For each last word that a line has had: the path that each ending stands for. */
    private final Map<String, Map<String, String>> endings = new HashMap<>();

    /**
     * @param start where the name begins in its line, with any folders that are not part of the path
     * @param whole false if the line has only an ending of the path, as a tool prints it that runs in a subfolder
     */
    record Mention(String path, int start, int end, boolean whole) {}

    InputPaths(Collection<String> paths) {
        paths.forEach(path -> byLastWord
                .computeIfAbsent(path.substring(wordStart(path, path.length())), _ -> new ArrayList<>(1))
                .add(path));
    }

    /** The first mention that ends after that index. */
    @Nullable
    Mention next(String line, int from) {
        for (int end = from + 1; end <= line.length(); end++) {
            if (!isSeparator(line.charAt(end - 1)) && (end == line.length() || isSeparator(line.charAt(end)))) {
                var mention = endingAt(line, end);
                if (mention != null) {
                    return mention;
                }
            }
        }
        return null;
    }

    /** The longest match wins. A path may contain separators, as {@code app/[id]/page.tsx} does. */
    private @Nullable Mention endingAt(String line, int end) {
        int word = wordStart(line, end);
        var lastWord = line.substring(word, end);
        var paths = byLastWord.get(lastWord);
        if (paths == null) {
            return null;
        }
        var known = endings.computeIfAbsent(lastWord, _ -> endingsOf(paths));
        for (int start = Math.max(0, end - MAX_PATH_CHARS); start <= word; start++) {
            var path = start == 0 || endsWord(line.charAt(start - 1)) ? known.get(line.substring(start, end)) : null;
            if (path == null) {
                continue;
            }
            int nameStart = start;
            while (nameStart > 0 && !isSeparator(line.charAt(nameStart - 1))) {
                nameStart--;
            }
            boolean whole = path.length() == end - start;
            // In an unknown folder, a bare name such as index.js is more likely the file of a dependency.
            if (nameStart == start || line.startsWith("./", start - 2) || whole && path.contains("/")) {
                return new Mention(path, nameStart, end, whole);
            }
        }
        return null;
    }

    /** A whole path stands for itself, and any other ending for the first path that has it. */
    private static Map<String, String> endingsOf(List<String> paths) {
        var endings = new HashMap<String, String>();
        for (var path : paths) {
            endings.put(path, path);
            for (int slash = path.indexOf('/'); slash >= 0; slash = path.indexOf('/', slash + 1)) {
                endings.putIfAbsent(path.substring(slash + 1), path);
            }
        }
        return endings;
    }

    private static int wordStart(String text, int end) {
        int start = end;
        while (start > 0 && !endsWord(text.charAt(start - 1))) {
            start--;
        }
        return start;
    }

    private static boolean endsWord(char character) {
        return character == '/' || isSeparator(character);
    }

    private static boolean isSeparator(char character) {
        return SEPARATORS.indexOf(character) >= 0;
    }
}
