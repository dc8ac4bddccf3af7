package io.claudeflow.swarm.jobs.saved;

import io.claudeflow.swarm.jobs.extract.items.ExtractDocuments;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Chooses the paths of a table's documents. No two are equal on a file system that ignores case, and no file has the path of a folder. Pure. */
final class DocumentNames {
    /** An item's name may have 253 characters, and a file's name 255 bytes. The rest is for a number such as " (2)". */
    private static final int MAX_BYTES = 230;
    private static final int MAX_EXTENSION = 10;

    private final Set<String> files = new HashSet<>();
    private final Set<String> folders = new HashSet<>();
    /** The last number that a path has got, so that thousands of equal names take linear time. */
    private final Map<String, Integer> copies = new HashMap<>();

    /** Returns a relative path that stays inside its folder. A path that is too long loses its outer folders, and then the end of its name. */
    static String safe(String name) {
        var path = ExtractDocuments.plain(Normalizer.normalize(name.replace('\\', '/'), Normalizer.Form.NFC));
        while (isTooLong(path) && path.contains("/")) {
            path = path.substring(path.indexOf('/') + 1);
        }
        int dot = path.lastIndexOf('.');
        int kept = dot > 0 && path.length() - dot <= MAX_EXTENSION ? path.length() - dot : 0;
        while (isTooLong(path)) {
            int end = path.length() - kept;
            path = path.substring(0, path.offsetByCodePoints(end, -1)) + path.substring(end);
        }
        return path.isEmpty() ? "document" : path;
    }

    private static boolean isTooLong(String path) {
        return path.getBytes(StandardCharsets.UTF_8).length > MAX_BYTES;
    }

    /** Returns a safe path for this name that is not taken. */
    String free(String name) {
        var parts = safe(name).split("/", -1);
        var path = "";
        for (int at = 0; at < parts.length; at++) {
            var parent = at == 0 ? "" : path + "/";
            boolean isFile = at == parts.length - 1;
            var wanted = key(parent + parts[at]);
            path = parent + parts[at];
            for (int copy = isFile ? copies.getOrDefault(wanted, 2) : 2; files.contains(key(path))
                    || isFile && folders.contains(key(path)); copy++) {
                path = parent + ExtractDocuments.numbered(parts[at], copy);
                copies.put(wanted, copy);
            }
        }
        return path;
    }

    void take(String path) {
        var key = key(path);
        files.add(key);
        for (int slash = key.indexOf('/'); slash >= 0; slash = key.indexOf('/', slash + 1)) {
            folders.add(key.substring(0, slash));
        }
    }

    void release(String path) {
        files.remove(key(path));
    }

    private static String key(String path) {
        return path.toLowerCase(Locale.ROOT);
    }
}
