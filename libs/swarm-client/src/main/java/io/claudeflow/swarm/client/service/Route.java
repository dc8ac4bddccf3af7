package io.claudeflow.swarm.client.service;

import io.claudeflow.swarm.client.kube.PortForward;
import org.jspecify.annotations.Nullable;

/**
 * Connection details of a service, with an open port forwarding if needed.
 *
 * @param url without a path
 * @param authorities CA certificates to trust, in PEM; empty: Java's defaults
 * @param forward null: the service is reached directly
 */
public record Route(String url, String authorities, @Nullable PortForward forward) implements AutoCloseable {
    /** Direct route to a URL. */
    static Route to(String url) {
        return new Route(url, "", null);
    }

    /** Why the port forwarding failed: {@code : reason}, or empty. */
    public String trouble() {
        var reason = forward == null ? "" : forward.trouble();
        return reason.isEmpty() ? "" : ": " + reason;
    }

    @Override
    public void close() {
        if (forward != null) {
            forward.close();
        }
    }
}
