package io.claudeflow.swarm.documents.convert;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Consumer;

/** Converts a file in the test's own JVM. */
final class Converting {
    private Converting() {}

    static String text(String name, Path file, Consumer<String> warnings) throws IOException {
        var output = file.resolveSibling("output");
        try (var sections = new SectionWriter(output)) {
            new ItemContent(Objects.requireNonNull(file.getParent()), sections, null, false).read(name, file)
                    .forEach(warnings);
        }
        return Files.readString(output);
    }
}
