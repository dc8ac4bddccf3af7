package io.claudeflow.swarm.workspace.environment;

import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Knows the files in which tools keep credentials. Inside a borrowed folder, they are empty. */
public final class CredentialFiles {
    private static final Pattern VARIABLES = Pattern
            .compile("(?!.*\\.(example|sample|template|dist)$)(\\.env([._-].*|rc)?|.+(?<!^go)\\.env|\\.dev\\.vars)");
    private static final Pattern SETTINGS = Pattern.compile(
            "\\.(npmrc|yarnrc|yarnrc\\.yml|pypirc|netrc|git-credentials|condarc)|pip\\.conf|(credentials|auth)\\.toml|(?i:nuget\\.config)");
    private static final List<String> PATHS = List.of(".git/config", ".git/FETCH_HEAD", ".bundle/config",
            ".m2/settings.xml", ".gradle/gradle.properties", ".cargo/credentials", "etc/npmrc", ".docker/config.json",
            ".aws/credentials");
    private static final int TOOLCHAIN_DEPTH = 6;

    private CredentialFiles() {}

    public static boolean matches(Path file) {
        return hasVariables(file) || SETTINGS.matcher(FileTrees.name(file)).matches()
                || PATHS.stream().anyMatch(file.toString()::endsWith);
    }

    /** Searches the upper folders of an installation, where a setting such as {@code etc/npmrc} may be. Blocks. */
    public static List<Path> inToolchain(Path folder) {
        return search(folder, TOOLCHAIN_DEPTH).toList();
    }

    /** Those directly in a folder. Blocks. */
    public static List<Path> in(Path folder) {
        return FileTrees.children(folder)
                .stream()
                .filter(CredentialFiles::matches)
                .filter(Files::isRegularFile)
                .filter(file -> !Files.isSymbolicLink(file))
                .toList();
    }

    private static Stream<Path> search(Path path, int depth) {
        if (!Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            return Stream.of(path)
                    .filter(file -> matches(file) && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS));
        }
        return depth == 0 || FileTrees.name(path).matches("bin|lib|share|include|src")
                ? Stream.empty()
                : FileTrees.children(path).stream().flatMap(child -> search(child, depth - 1));
    }

    /** Whether it is a file such as {@code .env}. */
    public static boolean hasVariables(Path file) {
        var name = FileTrees.name(file);
        // Each file of node_modules passes here, so the plain search comes first.
        return (name.contains(".env") || name.startsWith(".")) && VARIABLES.matcher(name).matches();
    }
}
