package io.claudeflow.swarm.workspace.input;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.TextDecoder;
import io.claudeflow.swarm.workspace.files.FolderScan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/** The .swarmignore files of a project. What they name must not reach a step through a history or a build folder either. */
public final class SwarmIgnore {
    static final String NAME = ".swarmignore";

    private final Map<Path, Predicate<String>> byFolder = new HashMap<>();

    /** @param files all files and ignored paths of the project */
    public SwarmIgnore(Collection<Path> files) throws IOException {
        for (var file : files) {
            if (file.endsWith(NAME) && Files.isRegularFile(file)) {
                try {
                    var rules = TextDecoder.plain(TextDecoder.read(Files.readAllBytes(file))).lines().toList();
                    byFolder.put(file.resolveSibling(""), FolderScan.matcher(rules));
                } catch (SwarmException e) {
                    throw new SwarmException(e.code(), file + ": " + e.getMessage(), e);
                }
            }
        }
    }

    boolean names(Path file) {
        return byFolder.entrySet()
                .stream()
                .anyMatch(rules -> file.startsWith(rules.getKey())
                        && rules.getValue().test(rules.getKey().relativize(file).toString()));
    }

    /** Whether they name that file, or one in that folder. */
    public boolean namesAnyOf(Path path) {
        if (byFolder.isEmpty()) {
            return false;
        }
        try (var files = Files.walk(path)) {
            return files.anyMatch(this::names);
        } catch (IOException | UncheckedIOException unknown) {
            return true;
        }
    }

    /** Whether they name a file that a commit of this repository has. */
    public boolean namesCommitted(UserRepository repository) throws InterruptedException {
        return !byFolder.isEmpty()
                && repository.everTracked().stream().map(repository.folder()::resolve).anyMatch(this::names);
    }
}
