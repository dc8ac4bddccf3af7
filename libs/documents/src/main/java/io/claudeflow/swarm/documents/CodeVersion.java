package io.claudeflow.swarm.documents;

import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Derives a version from the code itself, so that nobody has to raise a number when that code changes. Blocks. */
public final class CodeVersion {
    private CodeVersion() {}

    /** Returns a SHA-256 that changes with the modules that have these classes, with any library, and with Java. */
    public static String of(Class<?>... classes) throws IOException {
        var modules = new ArrayList<Path>();
        for (var type : classes) {
            try {
                modules.add(Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()));
            } catch (URISyntaxException e) {
                throw new IOException(e);
            }
        }
        return of(modules,
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator)).map(Path::of).toList());
    }

    /**
     * @param modules jars or folders, whose content counts
     * @param libraries only their names and sizes count, because a released library never changes
     */
    static String of(List<Path> modules, List<Path> libraries) throws IOException {
        var parts = new ArrayList<String>();
        for (var module : modules) {
            try (var files = Files.walk(module.toRealPath())) {
                for (var file : files.filter(Files::isRegularFile).toList()) {
                    parts.add(file.getFileName() + " " + FileVersion.of(file).digest());
                }
            }
        }
        for (var library : libraries) {
            if (Files.isRegularFile(library)) {
                parts.add(library.getFileName() + " " + Files.size(library));
            }
        }
        parts.sort(null);
        return Sha256.hex(Runtime.version() + " " + parts);
    }
}
