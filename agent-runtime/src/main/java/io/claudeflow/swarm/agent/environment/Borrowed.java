package io.claudeflow.swarm.agent.environment;

import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.text.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What the steps of a local task may use of the user's machine. The command stores this list in the swarm's data directory, which no sandbox
 * can reach, and a task has only its name. This is a stored format.
 *
 * @param projects by the path of a user's folder, its place below the step's folder
 * @param dependencies what a set-up replaces
 */
public record Borrowed(int format, Map<String, String> projects, Part toolchains, Part dependencies) {
    public static final int FORMAT = 1;
    /** In variables and on the PATH, it stands for the step's folder. */
    public static final String STEP = "{step}";
    /** The working directory, below the step's folder. */
    public static final String WORK = "work/";
    public static final String HOME = "home/";

    /**
     * @param path folders that come first on the PATH
     * @param readable what a sandbox shows besides the programs on the PATH
     */
    public record Part(List<String> path, Map<String, String> variables, List<String> readable, List<Item> items) {
        public Part() {
            this(new ArrayList<>(), new TreeMap<>(), new ArrayList<>(), new ArrayList<>());
        }
    }

    /**
     * @param from a path on the user's machine, or the content of a {@link Kind#TEXT}
     * @param to below the step's folder
     */
    public record Item(Kind kind, String from, String to) {}

    public enum Kind {
        COPY,
        /** A copy of what was compiled from the sources beside it, and so lacks their changes until it is built again. */
        BUILD_OUTPUT,
        /** A link in a sandbox. Without one, commands could write through it, so it is a copy. */
        LINK, TEXT, NODE_MODULES, VIRTUAL_ENVIRONMENT
    }

    /** Returns its name. */
    public String store(Path dataDirectory) throws IOException {
        var json = Json.write(this);
        var name = Sha256.hex(json);
        var file = file(dataDirectory, name);
        var part = Files.createTempFile(Files.createDirectories(file.resolveSibling("")), "", ".part");
        Files.move(Files.writeString(part, json), file, StandardCopyOption.ATOMIC_MOVE);
        return name;
    }

    /** Empty if this swarm has no such list. */
    public static Optional<Borrowed> read(Path dataDirectory, String name) throws IOException {
        if (!name.matches("[0-9a-f]{64}") || !Files.exists(file(dataDirectory, name))) {
            return Optional.empty();
        }
        var json = Files.readString(file(dataDirectory, name));
        return Optional.of(json)
                .filter(text -> Sha256.hex(text).equals(name))
                .map(text -> Json.read(text, Borrowed.class))
                .filter(list -> list.format == FORMAT);
    }

    private static Path file(Path dataDirectory, String name) {
        return dataDirectory.resolve("borrowed").resolve(name + ".json");
    }
}
