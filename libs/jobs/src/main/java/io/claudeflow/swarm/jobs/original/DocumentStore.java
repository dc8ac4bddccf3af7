package io.claudeflow.swarm.jobs.original;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;

/** Has the documents of one table. */
@FunctionalInterface
public interface DocumentStore {
    /** Empty: the document of the run's item is gone. */
    Optional<Original> find(JsonNode run) throws IOException;

    /** @param files finds the file of an item on this machine */
    static DocumentStore ofFiles(Function<String, Optional<Path>> files) {
        return run -> {
            var item = run.path("item").asText();
            var file = files.apply(item);
            return file.isEmpty()
                    ? Optional.empty()
                    : Optional.of(Original.of(item, file.get())).filter(original -> original.fits(run));
        };
    }
}
