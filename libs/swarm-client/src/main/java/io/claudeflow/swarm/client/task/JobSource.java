package io.claudeflow.swarm.client.task;

import io.claudeflow.swarm.client.kube.KubeObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Where the documents or rows of {@code swarm extract} came from. Only lists read the annotation, which is a stored format: a text for people. */
public final class JobSource {
    private static final String ANNOTATION = "swarm.claudeflow.io/source";

    private JobSource() {}

    /** @param inputs as the user has named them; a shell may have made thousands of one pattern, so only the first is recorded */
    public static Map<String, String> annotations(Path directory, List<String> inputs) {
        var first = inputs.getFirst().equals("-")
                ? "standard input"
                : directory.resolve(inputs.getFirst()).normalize().toString();
        return Map.of(ANNOTATION, first + (inputs.size() == 1 ? "" : " and " + (inputs.size() - 1) + " more"));
    }

    /** Empty for a job of release 0.5.0. */
    public static Optional<String> of(KubeObject task) {
        return Optional.ofNullable(task.json().at("/metadata/annotations").path(ANNOTATION).textValue());
    }
}
