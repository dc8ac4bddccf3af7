package io.claudeflow.swarm.mesh.artifact;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** A path of {@code spec.artifacts}, which may have the wildcards of a shell. {@code **} stands for any number of folders. Blocking. */
final class PathPattern {
    private static final Pattern WILDCARD = Pattern.compile("[*?\\[{]");

    private PathPattern() {}

    /** The existing files and folders that it names. A name that exists as it is written is not taken for a pattern. */
    static Set<Path> expand(Path folder, String pattern) throws IOException {
        var found = Set.of(folder);
        for (var segment : pattern.split("/", -1)) {
            var next = new TreeSet<Path>();
            for (var parent : found) {
                next.addAll(children(parent, segment));
            }
            found = next;
        }
        return found;
    }

    private static List<Path> children(Path parent, String segment) throws IOException {
        var literal = parent.resolve(segment).normalize();
        if (Files.exists(literal, LinkOption.NOFOLLOW_LINKS)) {
            return List.of(literal);
        }
        if (!WILDCARD.matcher(segment).find() || !Files.isDirectory(parent)) {
            return List.of();
        }
        boolean anyDepth = segment.equals("**");
        try (var below = anyDepth ? Files.walk(parent) : Files.list(parent)) {
            var glob = parent.getFileSystem().getPathMatcher("glob:" + segment);
            return below.filter(child -> anyDepth
                    ? Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS)
                    : glob.matches(child.getFileName())).toList();
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        } catch (PatternSyntaxException notAPattern) {
            return List.of();
        }
    }

}
