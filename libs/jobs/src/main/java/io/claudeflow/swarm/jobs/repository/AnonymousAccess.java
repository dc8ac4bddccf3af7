package io.claudeflow.swarm.jobs.repository;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;

/**
 * Asks git whether repositories can be read without a token. Blocks.
 *
 * @param variables the variables of the user, of which git gets only the PATH, the proxies and the CAs, so that it finds no credentials
 */
public record AnonymousAccess(Map<String, String> variables) {
    private static final Pattern INHERITED = Pattern
            .compile("(?i)PATH|(https?|all|no)_proxy|GIT_SSL_CAINFO|SSL_CERT_(FILE|DIR)");
    private static final int AT_ONCE = 16;
    private static final int TIMEOUT_SECONDS = 10;

    /** Returns false if that cannot be found out, because the swarm may reach a server that this machine does not. */
    public boolean readsAll(List<String> urls) {
        return urls.stream().gather(Gatherers.mapConcurrent(AT_ONCE, this::reads)).allMatch(readable -> readable);
    }

    private boolean reads(String url) {
        var builder = new ProcessBuilder("git", "ls-remote", "--", url, "HEAD")
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        var environment = builder.environment();
        environment.clear();
        environment.putAll(variables);
        environment.keySet().removeIf(INHERITED.asMatchPredicate().negate());
        // The settings of the current repository and the user's .netrc may have credentials too.
        environment.putAll(Map.of("GIT_CONFIG_NOSYSTEM", "1", "GIT_TERMINAL_PROMPT", "0", "GIT_DIR", "/dev/null",
                "HOME", "/dev/null"));
        try {
            var git = builder.start();
            try {
                return git.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS) && git.exitValue() == 0;
            } finally {
                git.descendants().forEach(ProcessHandle::destroy);
                git.destroy();
            }
        } catch (IOException withoutGit) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
