package io.claudeflow.swarm.agent.workspace;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.claudeflow.swarm.kit.text.SecretMask;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * A bare repository into which the git program fetches the commits of one input. Blocks.
 *
 * @param environment all variables that git gets
 * @param login the further variables of a fetch, from {@link #login(String, Map)}
 * @param wanted false once the step is stopped
 */
record ScratchRepository(Path folder, Map<String, String> environment, Map<String, String> login,
        BooleanSupplier wanted) {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final int MAX_OUTPUT_BYTES = 64 << 20;
    /** The archive gets the files exactly as the commit has them. */
    private static final String ATTRIBUTES = "* -export-ignore -export-subst -text -eol -ident -filter -working-tree-encoding\n";

    /** The credentials are in no argument and no file, and a redirect to another host does not get them. */
    static Map<String, String> login(String url, Map<String, byte[]> credentials) {
        if (credentials.isEmpty()) {
            return Map.of();
        }
        var variables = new HashMap<>(Map.of("GIT_CONFIG_COUNT", "1", "GIT_CONFIG_KEY_0",
                "credential." + url.replaceFirst("(//[^/]+).*", "$1") + ".helper",
                "GIT_CONFIG_VALUE_0", "!printf 'username=%s\\npassword=%s\\n' \"${username:-git}\" \"$password\"; :"));
        credentials.forEach((name, value) -> variables.put(name, new String(value, UTF_8).strip()));
        return variables;
    }

    void create() throws IOException {
        var _ = git(Map.of(), "", "init", "--bare", "--template=");
        Files.writeString(Files.createDirectories(folder.resolve("info")).resolve("attributes"), ATTRIBUTES);
    }

    /** Fetches a ref without its history, and returns its commit. */
    String fetch(String url, String ref) throws IOException {
        var _ = git(login, "", "fetch", "--quiet", "--depth=1", "--no-tags", "--no-recurse-submodules", "--", url, ref);
        return git(Map.of(), "", "rev-parse", "FETCH_HEAD^{commit}").strip();
    }

    /** Whether the repository at that address has no branch and no tag. False if it cannot be reached. */
    boolean isEmpty(String url) throws IOException {
        try {
            return git(login, "", "ls-remote", "--heads", "--tags", "--", url).isEmpty();
        } catch (Failure e) {
            return false;
        }
    }

    /** Runs a command with the option -z, and returns its records. Each character stands for one byte, because paths need not be UTF-8. */
    List<String> records(String... arguments) throws IOException {
        return Stream.of(git(Map.of(), "", arguments).split("\0", -1)).filter(text -> !text.isEmpty()).toList();
    }

    /** Returns the tree that has these records of {@code git ls-tree -r}. */
    String writeTree(List<String> entries) throws IOException {
        var _ = git(Map.of(), String.join("\0", entries) + "\0", "update-index", "-z", "--index-info");
        return git(Map.of(), "", "write-tree").strip();
    }

    void archive(String tree, Path target) throws IOException {
        var _ = git(Map.of(), "", "archive", "--format=zip", "-1", "--output=" + target, tree);
    }

    private String git(Map<String, String> variables, String input, String... arguments) throws IOException {
        var output = folder.resolve("output");
        var errors = folder.resolve("errors");
        var builder = new ProcessBuilder(
                Stream.concat(Stream.of("/usr/bin/env", "git", "--git-dir=" + folder), Stream.of(arguments)).toList())
                .redirectInput(Files.writeString(folder.resolve("input"), input, ISO_8859_1).toFile())
                .redirectOutput(output.toFile())
                .redirectError(errors.toFile());
        builder.environment().clear();
        builder.environment().putAll(environment);
        builder.environment().putAll(variables);
        int exit = await(builder.start());
        if (exit != 0) {
            var lines = new String(Files.readAllBytes(errors), UTF_8).strip().lines().toList();
            var last = lines.isEmpty() ? "" : lines.getLast();
            throw new Failure(last.replace(variables.getOrDefault("password", SecretMask.STARS), SecretMask.STARS),
                    exit);
        }
        if (Files.size(output) > MAX_OUTPUT_BYTES) {
            throw new IOException("the repository has too many files");
        }
        return Files.readString(output, ISO_8859_1);
    }

    private int await(Process process) throws IOException {
        try {
            for (long waited = 0; !process.waitFor(1, TimeUnit.SECONDS); waited++) {
                if (!wanted.getAsBoolean() || waited >= TIMEOUT.toSeconds()) {
                    process.descendants().forEach(ProcessHandle::destroyForcibly);
                    process.destroyForcibly().waitFor();
                    throw new IOException("git was stopped after " + waited + " s");
                }
            }
            return process.exitValue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the agent was interrupted", e);
        }
    }

    /** Git has ended with an error. The message is its last line, without the token. */
    static final class Failure extends IOException {
        private static final long serialVersionUID = 1L;

        final int exitCode;

        Failure(String message, int exitCode) {
            super(message);
            this.exitCode = exitCode;
        }
    }
}
