package io.claudeflow.swarm.workspace.environment;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Replaces the user's paths by those of a step, for the folders that the step cannot have at their own paths. */
final class Relocation {
    private static final int MAX_TEXT_BYTES = 256 << 10;
    /** Build tools keep the path of the sources near the top of their output, as in {@code out/build/debug/CMakeCache.txt}. */
    private static final int SETTINGS_DEPTH = 4;

    /** Longer paths come first. */
    private final Map<String, String> moved = new TreeMap<>(Comparator.reverseOrder());
    private Pattern paths = Pattern.compile("(?!)");

    void add(String from, Path to) {
        moved.put(from, to.toString());
        paths = Pattern.compile(moved.keySet()
                .stream()
                .map(Pattern::quote)
                .collect(Collectors.joining("|", "(?<![\\w.-])(", ")(?![\\w.-])")));
    }

    String translate(String text) {
        return paths.matcher(text).replaceAll(found -> Matcher.quoteReplacement(moved.getOrDefault(found.group(), "")));
    }

    /** Copies a link or a file, and translates it if it is a link or a short text. */
    void copy(Path from, Path to) throws IOException {
        if (Files.isSymbolicLink(from)) {
            Files.createSymbolicLink(to, Path.of(translate(Files.readSymbolicLink(from).toString())));
            return;
        }
        var text = moved.isEmpty() ? "" : text(from);
        var translated = translate(text);
        if (translated.equals(text)) {
            Files.copy(from, to, LinkOption.NOFOLLOW_LINKS, StandardCopyOption.COPY_ATTRIBUTES);
            return;
        }
        // The new path of the interpreter may be too long for the first line, or have a space. pip writes the same lines in that case.
        Files.writeString(to, translated.replaceFirst("\\A#!(/(?!usr/bin/env ).*/python[\\d.]*)(.*)",
                "#!/bin/sh\n'''exec' \"$1\"$2 \"\\$0\" \"\\$@\"\n' '''"));
        var _ = to.toFile().setExecutable(Files.isExecutable(from));
    }

    /** Whether build output names a folder that has moved. Its build tool would then use and change the user's files. */
    boolean isNamedIn(Path output) throws IOException {
        return !moved.isEmpty() && isNamedIn(output, SETTINGS_DEPTH);
    }

    private boolean isNamedIn(Path path, int depth) throws IOException {
        if (!Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            // Compilers put the paths of sources into scripts and source maps, but only for messages.
            return !FileTrees.name(path).matches(".*\\.([cm]?[jt]s|map|css|tsbuildinfo)")
                    && moved.keySet().stream().anyMatch(text(path)::contains);
        }
        for (var child : depth == 0 ? List.<Path>of() : FileTrees.children(path)) {
            if (isNamedIn(child, depth - 1)) {
                return true;
            }
        }
        return false;
    }

    /** Empty unless the file is a short text. */
    private static String text(Path file) throws IOException {
        var text = Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) && Files.isReadable(file)
                && Files.size(file) <= MAX_TEXT_BYTES
                        ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                        : "";
        return text.contains("\0") || text.contains("\uFFFD") ? "" : text;
    }
}
