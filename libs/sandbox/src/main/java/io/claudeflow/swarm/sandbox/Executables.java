package io.claudeflow.swarm.sandbox;

import io.claudeflow.swarm.kit.process.SearchPath;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.UUID;

/** Finds programs on a PATH, as a shell does, and installs scripts. Blocking, briefly. */
public final class Executables {
    private Executables() {}

    public static Optional<Path> find(String program, String path) {
        return SearchPath.parse(path).find(program);
    }

    /** Writes a bash script, which is a resource of that class, to a folder. It replaces the file atomically, because an older command may still read it. */
    public static void install(Class<?> owner, String name, Path folder, String path) throws IOException {
        String text;
        try (var resource = owner.getResourceAsStream(name)) {
            if (resource == null) {
                throw new IOException("the resource " + name + " is missing from this build");
            }
            text = new String(resource.readAllBytes(), StandardCharsets.UTF_8);
        }
        var bash = find("bash", path).map(Path::toString).orElse("/usr/bin/env bash");
        var fresh = folder.resolve(name + "-" + UUID.randomUUID());
        Files.writeString(fresh, "#!" + bash + text.substring(text.indexOf('\n')));
        if (!fresh.toFile().setExecutable(true, false)) {
            throw new IOException(fresh + " cannot be made executable");
        }
        Files.move(fresh, folder.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    }
}
