package io.claudeflow.swarm.workspace.environment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Stands in for a copy that would take too long. The step gets folders of its own, so it can add packages, and links to those of the user. */
final class PackageLinks {
    /** Archives and Go's modules, which no tool changes in place. */
    private static final Pattern PACKAGE = Pattern.compile(".*\\.(zip|jar|crate|pack)|.*@v\\d.*");

    private PackageLinks() {}

    /** For the cache of a package manager. Its indexes and lock files are copied. */
    static void ofCache(Path from, Path to) throws IOException {
        create(from, to, path -> PACKAGE.matcher(FileTrees.name(path)).matches(), new Relocation());
    }

    /** For a folder such as node_modules. The packages of a workspace are links already, which then lead into the step's sources. */
    static void ofProject(Path from, Path to, Relocation relocation) throws IOException {
        create(from, to, path -> !path.equals(from) && !FileTrees.name(path).matches("@.*|\\.bin|\\.cache|\\.vite.*")
                && Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS), relocation);
    }

    private static void create(Path from, Path to, Predicate<Path> linked, Relocation relocation) throws IOException {
        boolean exists = Files.exists(to, LinkOption.NOFOLLOW_LINKS);
        if (!exists && linked.test(from)) {
            Files.createSymbolicLink(to, from);
        } else if (Files.isDirectory(from, LinkOption.NOFOLLOW_LINKS) && !Files.isSymbolicLink(to)) {
            Files.createDirectories(to);
            for (var child : FileTrees.children(from)) {
                create(child, to.resolve(FileTrees.name(child)), linked, relocation);
            }
        } else if (!exists && !CredentialFiles.matches(from)
                && (Files.isSymbolicLink(from) || Files.isRegularFile(from))) {
            relocation.copy(from, to);
        }
    }
}
