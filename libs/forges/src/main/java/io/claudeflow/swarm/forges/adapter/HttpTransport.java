package io.claudeflow.swarm.forges.adapter;

import io.claudeflow.swarm.forges.ForgeException;
import io.claudeflow.swarm.forges.RepositoryUrl;
import io.claudeflow.swarm.kit.capacity.LruCache;
import io.claudeflow.swarm.kit.outbound.Outbound;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Sends one request through the proxy, with a deadline for the whole exchange and a limit for the response. It follows no redirect. */
final class HttpTransport {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration REQUEST_TIMEOUT = Duration.ofMinutes(1);
    private static final int MAX_BODY_BYTES = 16 << 20;
    private static final int MAX_DOWNLOAD_BYTES = 1 << 30;
    private static final int MAX_CLIENTS = 32;

    private final Outbound outbound;
    /** A client that is dropped ends its threads once its requests have ended. */
    private final LruCache<String, HttpClient> clients = new LruCache<>(MAX_CLIENTS);

    HttpTransport(Outbound outbound) {
        this.outbound = outbound;
    }

    static HttpRequest.Builder request(String url) {
        return HttpRequest.newBuilder(URI.create(url))
                .timeout(REQUEST_TIMEOUT)
                .header("User-Agent", "git/swarm-operator");
    }

    /** Throws if the server is away or limits the rate. */
    Reply getAnonymously(String url) {
        // A client with a proxy's password throws on a 401, unless the request has this header. Servers ignore an unknown scheme.
        var reply = send(request(url).header("Authorization", "None").build(), null);
        if (reply.status() == 429 || reply.status() >= 500) {
            throw ForgeException.unavailable(outbound.describe(reply.uri()) + " answers " + reply.status(),
                    reply.requestedDelay());
        }
        return reply;
    }

    /** @param download takes the body of a response with the status 200; null: the reply has it */
    Reply send(HttpRequest request, @Nullable OutputStream download) {
        var body = new ByteArrayOutputStream();
        var timeout = request.timeout().orElse(REQUEST_TIMEOUT);
        var pending = client(request.uri()).sendAsync(request, head -> download != null && head.statusCode() == 200
                ? writer(download, MAX_DOWNLOAD_BYTES)
                : writer(body, MAX_BODY_BYTES));
        try {
            var response = pending.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            if (response.statusCode() == 407) {
                throw proxyRefuses(request.uri());
            }
            return new Reply(request.uri(), response.statusCode(), response.headers(), body.toByteArray());
        } catch (ExecutionException e) {
            throw failure(request.uri(), e);
        } catch (TimeoutException e) {
            throw ForgeException.unavailable(
                    outbound.describe(request.uri()) + " has not answered within " + timeout.toSeconds() + " s",
                    Duration.ZERO);
        } catch (InterruptedException e) {
            throw interrupted();
        } finally {
            pending.cancel(true);
        }
    }

    static ForgeException interrupted() {
        Thread.currentThread().interrupt();
        return ForgeException.unavailable("the request was interrupted", Duration.ZERO);
    }

    private HttpClient client(URI target) {
        return clients.get(RepositoryUrl.originOf(target), () -> {
            var builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT_TIMEOUT);
            outbound.configure(builder, target);
            return builder.build();
        });
    }

    private static HttpResponse.BodySubscriber<Void> writer(OutputStream target, int maxBytes) {
        return HttpResponse.BodySubscribers.limiting(HttpResponse.BodySubscribers.ofByteArrayConsumer(part -> {
            try {
                target.write(part.orElseGet(() -> new byte[0]));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }), maxBytes);
    }

    /** The message has no text of the exception, because that may quote the response, and the response may quote the token. */
    private ForgeException failure(URI target, ExecutionException failure) {
        var server = outbound.describe(target);
        var cause = Objects.requireNonNullElse(failure.getCause(), failure);
        for (var link = cause; link != null; link = link.getCause()) {
            var text = String.valueOf(link.getMessage());
            if (link instanceof CertificateException) {
                return ForgeException.refused("the certificate of " + server
                        + " is not trusted, has expired or is for another name; add a private CA to spec.network.trustedCa of the SwarmCluster");
            } else if (link instanceof UncheckedIOException) {
                return ForgeException.unavailable("the mesh operator cannot write to its temporary folder: " + text,
                        Duration.ZERO);
            } else if (text.contains("exceeds capacity")) {
                return ForgeException
                        .refused("the response of " + server + " for " + target.getPath() + " is too large");
            } else if (text.matches(
                    "(?s)too many authentication attempts.*|No credentials provided.*|Tunnel failed, got: 40[37].*")) {
                return proxyRefuses(target);
            }
        }
        return ForgeException.unavailable(server + " cannot be reached (" + cause.getClass().getSimpleName()
                + "); check the address, spec.network.proxy of the SwarmCluster, and that the cluster allows egress from the mesh operator's pod",
                Duration.ZERO);
    }

    private ForgeException proxyRefuses(URI target) {
        return ForgeException.refused("the proxy refuses the connection to " + outbound.describe(target)
                + "; check its password and its rules, and spec.network.proxy of the SwarmCluster");
    }
}
