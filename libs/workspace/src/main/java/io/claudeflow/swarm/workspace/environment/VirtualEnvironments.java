package io.claudeflow.swarm.workspace.environment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;

/** Reads Python's virtual environments, and makes one for a step that cannot have the user's at its own path. */
public final class VirtualEnvironments {
    private VirtualEnvironments() {}

    /**
     * Makes an empty environment that also imports from the user's. Python does not run the .pth files of such a further folder, so the new
     * environment gets copies of them, in which editable installs name the step's sources.
     */
    static void create(Path from, Path to, Relocation relocation) throws IOException {
        FileTrees.copy(from.resolve("pyvenv.cfg"), to.resolve("pyvenv.cfg"));
        var programs = Files.createDirectory(to.resolve("bin"));
        for (var program : FileTrees.children(from.resolve("bin"))) {
            if (!Files.isDirectory(program, LinkOption.NOFOLLOW_LINKS) && !CredentialFiles.matches(program)) {
                relocation.copy(program, programs.resolve(FileTrees.name(program)));
            }
        }
        Files.createSymbolicLink(to.resolve("lib64"), Path.of("lib"));
        for (var packages : sitePackages(from)) {
            var own = Files.createDirectories(to.resolve(from.relativize(packages)));
            Files.writeString(own.resolve("01-borrowed.pth"), packages + "\n");
            for (var file : FileTrees.children(packages)) {
                // The -nspkg.pth files of old namespace packages work only in their own folder, and Python 3 does not need them.
                if (isPathFile(file) && !FileTrees.name(file).endsWith("-nspkg.pth")) {
                    relocation.copy(file, own.resolve(FileTrees.name(file)));
                }
            }
        }
    }

    public static List<Path> sitePackages(Path environment) {
        return FileTrees.children(environment.resolve("lib"))
                .stream()
                .map(version -> version.resolve("site-packages"))
                .filter(Files::isDirectory)
                .toList();
    }

    /** Whether a file of site-packages may name the sources of an editable install. */
    public static boolean isPathFile(Path file) {
        return FileTrees.name(file).matches(".*\\.pth|_+editable.*\\.py");
    }
}
