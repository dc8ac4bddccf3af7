package io.claudeflow.swarm.agent.workspace;

import io.claudeflow.swarm.workspace.files.Folder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Fetches one commit and its submodules over HTTP with the git program, without any configuration of the user or the system. Blocks. */
public final class GitSource {
    private static final Pattern INHERITED = Pattern.compile("(?i)(https?|all|no)_proxy|GIT_SSL_CAINFO");

    private final Map<String, String> environment = new HashMap<>(
            Map.of("GIT_CONFIG_NOSYSTEM", "1", "GIT_TERMINAL_PROMPT", "0", "GIT_ALLOW_PROTOCOL", "http:https",
                    "GIT_HTTP_LOW_SPEED_LIMIT", "1", "GIT_HTTP_LOW_SPEED_TIME", "120", "LC_ALL", "C"));

    /**
     * What to fetch.
     *
     * @param credentials {@code username} and {@code password}, or nothing
     * @param supplied whether another input has the files of the submodule at a path, so that it is not fetched
     */
    record Source(String url, Map<String, byte[]> credentials, Predicate<String> supplied) {}

    record Fetched(String commit, List<Submodules.Submodule> submodules) {}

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
     * Writes the files of a ref as a zip file.
     *
     * @param wanted false once the step is stopped
     */
    Fetched fetch(Source source, String ref, Path target, BooleanSupplier wanted) throws IOException {
        var repository = new ScratchRepository(Files.createDirectory(Path.of(target + ".git")), environment,
                ScratchRepository.login(source.url(), source.credentials()), wanted);
        try {
            repository.create();
            var commit = repository.fetch(source.url(), ref);
            var submodules = new Submodules(repository, source.supplied());
            repository.archive(submodules.include(source.url(), commit), target);
            return new Fetched(commit, submodules.found());
        } catch (ScratchRepository.Failure e) {
            var error = String.valueOf(e.getMessage());
            if (error.contains("remote ref") && repository.isEmpty(source.url())) {
                throw new IOException("the repository is empty; push a first commit to it", e);
            }
            throw new IOException(error + "; " + advice(e.exitCode, error), e);
        } finally {
            new Folder(repository.folder()).remove();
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
