package io.claudeflow.swarm.agent.workspace;

import io.claudeflow.swarm.kit.text.SecretMask;
import io.claudeflow.swarm.workspace.files.Folder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Fetches one commit over HTTP with the git program, without any configuration of the user or the system. Blocks. */
public final class GitSource {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final Pattern INHERITED = Pattern.compile("(?i)(https?|all|no)_proxy|GIT_SSL_CAINFO");
    /** The archive gets the files exactly as the commit has them. */
    private static final String ATTRIBUTES = "* -export-ignore -export-subst -text -eol -ident -filter -working-tree-encoding\n";

    private final Map<String, String> environment = new HashMap<>(
            Map.of("GIT_CONFIG_NOSYSTEM", "1", "GIT_TERMINAL_PROMPT", "0", "GIT_ALLOW_PROTOCOL", "http:https",
                    "GIT_HTTP_LOW_SPEED_LIMIT", "1", "GIT_HTTP_LOW_SPEED_TIME", "120", "LC_ALL", "C"));

    /**
    * @param pod the variables of the agent's pod
    * @param authorities the variables that name the trusted CAs
    */
    public GitSource(String path, Map<String, String> pod, Map<String, String> authorities) {
        environment.putAll(authorities);
        environment.put("PATH", path);
        pod.keySet()
                .stream()
                .filter(INHERITED.asMatchPredicate())
                .forEach(name -> environment.put(name, pod.get(name)));
    }

    /**
     * Writes the files of a ref as a zip file, and returns its commit.
     *
     * @param credentials {@code username} and {@code password}, or nothing
     * @param wanted false once the step is stopped
     */
    String fetch(String url, String ref, Map<String, byte[]> credentials, Path target, BooleanSupplier wanted)
            throws IOException {
        var repository = new Repository(Files.createDirectory(Path.of(target + ".git")), wanted);
        try {
            repository.git(Map.of(), "init", "--bare", "--template=");
            Files.writeString(Files.createDirectories(repository.folder.resolve("info")).resolve("attributes"),
                    ATTRIBUTES);
            repository.git(helper(url, credentials), "fetch", "--quiet", "--depth=1", "--no-tags",
                    "--no-recurse-submodules", "--", url, ref);
            repository.git(Map.of(), "archive", "--format=zip", "-1", "--output=" + target, "FETCH_HEAD");
            return repository.git(Map.of(), "rev-parse", "FETCH_HEAD^{commit}");
        } finally {
            new Folder(repository.folder).remove();
        }
    }

    /** The credentials are in no argument and no file, and a redirect to another host does not get them. */
    private static Map<String, String> helper(String url, Map<String, byte[]> credentials) {
        if (credentials.isEmpty()) {
            return Map.of();
        }
        var variables = new HashMap<>(Map.of("GIT_CONFIG_COUNT", "1", "GIT_CONFIG_KEY_0",
                "credential." + url.replaceFirst("(//[^/]+).*", "$1") + ".helper",
                "GIT_CONFIG_VALUE_0", "!printf 'username=%s\\npassword=%s\\n' \"${username:-git}\" \"$password\"; :"));
        credentials.forEach((name, value) -> variables.put(name, new String(value, StandardCharsets.UTF_8).strip()));
        return variables;
    }

    private final class Repository {
        private final Path folder;
        private final BooleanSupplier wanted;

        Repository(Path folder, BooleanSupplier wanted) {
            this.folder = folder;
            this.wanted = wanted;
        }

        String git(Map<String, String> variables, String... arguments) throws IOException {
            var log = folder.resolve("output");
            var builder = new ProcessBuilder(
                    Stream.concat(Stream.of("/usr/bin/env", "git", "--git-dir=" + folder), Stream.of(arguments))
                            .toList())
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile());
            builder.environment().clear();
            builder.environment().putAll(environment);
            builder.environment().putAll(variables);
            int exit = await(builder.start());
            var lines = new String(Files.readAllBytes(log), StandardCharsets.UTF_8).strip().lines().toList();
            var last = lines.isEmpty() ? "" : lines.getLast();
            if (exit != 0) {
                throw new IOException(
                        last.replace(variables.getOrDefault("password", SecretMask.STARS), SecretMask.STARS) + "; "
                                + advice(exit, last));
            }
            return last;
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
    }

    private static String advice(int exit, String error) {
        if (exit == 127) {
            return "install git in the agent's image";
        }
        if (error.contains("certificate")) {
            return "add the server's CA to spec.network.trustedCa of the SwarmCluster";
        }
        if (error.matches(".*(remote ref|our ref|refspec|unadvertised).*")) {
            return "check git.ref";
        }
        return error.matches(".*(Authentication failed|could not read Username|error: 403).*")
                ? "check the Secret in git.secretRef"
                : "check git.url, and spec.network.egress of the SwarmCluster";
    }
}
