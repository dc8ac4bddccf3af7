package io.claudeflow.swarm.forges.adapter;

import io.claudeflow.swarm.forges.ForgeException;
import io.claudeflow.swarm.forges.JobLog;
import java.net.URI;
import java.time.Duration;
import java.util.Objects;

/**
 * Downloads the log of one job. Only the first request has the token. GitHub answers it with a redirect to its storage, whose address is signed.
 *
 * @param path below the repository in the server's API
 */
record LogDownload(RestApi repository, String path) {
    private static final int MAX_REDIRECTS = 5;

    /** Throws only if the token has reached its rate limit, because a log that cannot be had must not hold up the work. */
    JobLog read(int maxBytes, Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        var client = repository.client();
        var kept = new LogBlocks();
        try {
            // A repository that was renamed redirects too, and its new address needs the token.
            var first = HttpTransport.request(repository.read("").uri() + path).timeout(timeout);
            var reply = client.sendToApiOnce(first, kept);
            if (reply.status() == 401 || reply.status() == 403) {
                return JobLog.Missing.FORBIDDEN;
            }
            for (int count = 0; count < MAX_REDIRECTS && reply.status() / 100 == 3; count++) {
                var target = reply.uri().resolve(reply.header("location").orElse(""));
                long left = deadline - System.nanoTime();
                if (left <= 0 || !mayFollow(reply.uri(), target)) {
                    return JobLog.Missing.UNAVAILABLE;
                }
                reply = client.sendWithoutToken(
                        HttpTransport.request(target.toString()).timeout(Duration.ofNanos(left)), kept);
            }
            if (reply.status() == 404 || reply.status() == 410) {
                return JobLog.Missing.GONE;
            }
            // A page of HTML is that of a login or a proxy.
            if (reply.status() != 200 || reply.header("content-type").orElse("").startsWith("text/html")) {
                return JobLog.Missing.UNAVAILABLE;
            }
        } catch (ForgeException e) {
            if (client.account().remainingPause().isPositive()) {
                throw e;
            }
            return JobLog.Missing.UNAVAILABLE;
        } catch (IllegalArgumentException invalidAddress) {
            return JobLog.Missing.UNAVAILABLE;
        }
        var log = LogExcerpt.of(kept.text(), client.secrets(), maxBytes);
        // GitLab sends an empty text for a log that was erased.
        return log.text().isEmpty() ? JobLog.Missing.GONE : log;
    }

    /** Another host has to have a certificate, so that a server cannot make the operator read a plain service of its own network for a model. */
    static boolean mayFollow(URI from, URI to) {
        return "https".equals(to.getScheme())
                || "http".equals(to.getScheme()) && "http".equals(from.getScheme()) && host(to).equals(host(from));
    }

    private static String host(URI uri) {
        return Objects.toString(uri.getHost(), "").replaceFirst("^localhost$", "127.0.0.1");
    }
}
