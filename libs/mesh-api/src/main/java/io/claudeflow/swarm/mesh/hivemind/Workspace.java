package io.claudeflow.swarm.mesh.hivemind;

import io.claudeflow.swarm.kit.bus.Json;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the working directory of a task's steps begins with, and whether they can reach beyond it. Its JSON is a stored format.
 *
 * @param sandbox null: see {@link TaskSpec#sandboxed}
 * @param continues the upload with an earlier conversation and its changes, which the task's own prompt continues; null: none
 */
public record Workspace(List<Input> inputs, @Nullable Boolean sandbox, @Nullable String continues) {
    public static final Workspace NONE = new Workspace(List.of(), null, null);

    public Workspace {
        inputs = List.copyOf(inputs);
    }

    /** One of {@code spec.inputs}. It names no Secret, because only the SwarmTask decides what can be read. */
    public record Input(String path, @Nullable String upload, @Nullable String gitUrl, @Nullable String gitRef,
            @Nullable String configMap) {
        /** Empty, or a relative path that ends with a slash. */
        public String prefix() {
            return Stream.of(path.split("/", -1))
                    .filter(name -> !name.isEmpty() && !name.equals("."))
                    .map(name -> name + "/")
                    .collect(Collectors.joining());
        }
    }

    /** The opposite of {@link #json}. */
    public static Workspace of(String json) {
        return json.isEmpty() ? NONE : Json.read(json, Workspace.class);
    }

    /** Empty for {@link #NONE}. */
    public String json() {
        return equals(NONE) ? "" : Json.write(this);
    }

    /** Whether its steps begin with files, so that their changes are a result. */
    public boolean hasFiles() {
        return !inputs.isEmpty();
    }

    /** Whether it has an input that only a SwarmTask may have. */
    public boolean needsKubernetes() {
        return inputs.stream().anyMatch(input -> input.upload() == null);
    }

    public Stream<String> uploads() {
        return Stream.concat(inputs.stream().flatMap(input -> Stream.ofNullable(input.upload())),
                Stream.ofNullable(continues));
    }

    /** What is wrong, with the field and the fix; null: nothing. */
    public @Nullable String problem() {
        for (int at = 0; at < inputs.size(); at++) {
            var input = inputs.get(at);
            if (Stream.of(input.upload(), input.gitUrl(), input.configMap()).filter(Objects::nonNull).count() != 1) {
                return "inputs[" + at + "]: has to have exactly one of upload, git and configMap";
            }
            if (input.path().startsWith("/") || ("/" + input.prefix()).matches("(?is).*/\\.(\\.|git)/.*")) {
                return "inputs[" + at + "].path: '" + input.path()
                        + "' has to be a relative path without '..' and '.git'";
            }
        }
        return null;
    }
}
