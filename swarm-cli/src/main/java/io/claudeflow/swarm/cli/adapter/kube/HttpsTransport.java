package io.claudeflow.swarm.cli.adapter.kube;

import io.claudeflow.swarm.cli.adapter.http.Exchange;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingDeque;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/**
 * Connects to any API server as its kubeconfig says. It speaks HTTP/1.1 on sockets, because the JDK's HTTP client supports neither SOCKS,
 * nor a proxy with TLS, nor {@code tls-server-name}.
 */
final class HttpsTransport implements Transport {
    private static final int CONNECT_MILLIS = 10_000;
    private static final int MAX_IDLE_CONNECTIONS = 8;
    /** This is far less than servers and load balancers allow, so that a reused connection is rarely closed already. */
    private static final Duration MAX_IDLE_TIME = Duration.ofSeconds(4);
    private static final int NO_CONTENT = 204;
    private static final int SWITCHING_PROTOCOLS = 101;

    private final URI server;
    private final String serverName;
    private final boolean secure;
    private final List<Map.Entry<String, String>> impersonation;
    private final @Nullable ClusterProxy proxy;
    private final ClusterTls tls;
    private final Credentials credentials;
    private final int readMillis;
    private final BlockingDeque<Idle> idle = new LinkedBlockingDeque<>(MAX_IDLE_CONNECTIONS);
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    /** @param plain closing it ends the connection at once, also while another thread reads */
    private record Connection(Socket plain, Socket socket, String certificate) {}

    private record Idle(Connection connection, Instant since) {}

    /** A connection after an upgrade to WebSocket. */
    record Upgraded(InputStream in, OutputStream out, Closeable connection) {}

    /** @param deadline of requests that are not streams */
    HttpsTransport(Kubeconfig kubeconfig, Map<String, String> variables, Duration deadline) {
        server = kubeconfig.url();
        secure = kubeconfig.secure();
        var name = Kubeconfig.text(kubeconfig.cluster(), "tls-server-name");
        serverName = name.isEmpty() ? server.getHost() : name;
        impersonation = kubeconfig.impersonation();
        proxy = ClusterProxy.choose(Kubeconfig.text(kubeconfig.cluster(), "proxy-url"), server, variables).orElse(null);
        tls = new ClusterTls(kubeconfig, variables);
        credentials = new Credentials(kubeconfig, variables);
        // The caller's deadline comes first; this one only frees the thread.
        readMillis = (int) deadline.multipliedBy(2).toMillis();
    }

    /** A plugin runs before this method returns, so a person's login does not count towards the request's deadline. */
    @Override
    public CompletableFuture<Answer> send(Call call, boolean whole) {
        var credential = credentials.current();
        var answer = new CompletableFuture<Answer>();
        Thread.ofPlatform().daemon().start(() -> {
            try {
                answer.complete(exchange(call, whole, credential));
            } catch (IOException | RuntimeException e) {
                answer.completeExceptionally(e);
            }
        });
        return answer;
    }

    @Override
    public boolean renewsCredentials() {
        return credentials.renewable();
    }

    private Answer exchange(Call call, boolean whole, Credential credential) throws IOException {
        var reused = reusable(credential);
        if (reused != null) {
            try {
                return exchange(reused, call, whole, credential);
            } catch (IOException e) {
                // The server may have closed the idle connection. Only a read is safe to repeat.
                if (!call.method().equals("GET")) {
                    throw e;
                }
            }
        }
        return exchange(connect(credential), call, whole, credential);
    }

    private Answer exchange(Connection connection, Call call, boolean whole, Credential credential) throws IOException {
        try {
            open.add(connection.plain());
            if (closed) {
                throw new IOException("the client is closed");
            }
            connection.socket().setSoTimeout(whole ? readMillis : 0);
            var answer = request(connection, call, credential, Map.of("Connection", "keep-alive"));
            return new Answer(answer.status(), answer.header("Retry-After"),
                    whole ? wholeBody(connection, answer) : new FilterInputStream(answer.body()) {
                        @Override
                        public void close() throws IOException {
                            discard(connection.plain());
                        }
                    });
        } catch (IOException | RuntimeException e) {
            discard(connection.plain());
            throw e;
        }
    }

    private InputStream wholeBody(Connection connection, Exchange.Answer answer) throws IOException {
        var body = answer.status() == NO_CONTENT ? new byte[0] : answer.body().readAllBytes();
        boolean delimited = answer.header("Content-Length") != null || answer.header("Transfer-Encoding") != null;
        if (!delimited || "close".equalsIgnoreCase(answer.header("Connection"))
                || !idle.offerFirst(new Idle(connection, Instant.now()))) {
            discard(connection.plain());
        }
        return new ByteArrayInputStream(body);
    }

    private Exchange.Answer request(Connection connection, Call call, Credential credential, Map<String, String> more)
            throws IOException {
        var headers = new HashMap<>(more);
        headers.put("Host", server.getRawAuthority());
        headers.put("User-Agent", "swarm");
        headers.put("Accept", call.accept());
        if (call.body() != null) {
            headers.put("Content-Type", call.contentType());
        }
        if (!credential.authorization().isEmpty()) {
            headers.put("Authorization", credential.authorization());
        }
        var target = server.getRawPath();
        if (proxy != null && !tunnels(proxy)) {
            headers.putAll(proxy.headers());
            target = server.toString();
        }
        var answer = Exchange.run(
                new Exchange.Request(call.method(), target + call.path(), headers, impersonation, call.body()),
                connection.socket().getInputStream(), connection.socket().getOutputStream());
        if (answer.status() == UNAUTHORIZED) {
            credentials.refused(credential);
        }
        return answer;
    }

    /** Opens a WebSocket, which stays open when this transport is closed. Blocks. */
    Upgraded upgrade(String path, Map<String, String> headers) throws IOException {
        for (boolean first = true;; first = false) {
            var credential = credentials.current();
            var connection = connect(credential);
            try {
                connection.socket().setSoTimeout(readMillis);
                var answer = request(connection, new Call("GET", path, "*/*", "", null), credential, headers);
                if (answer.status() == SWITCHING_PROTOCOLS) {
                    connection.socket().setSoTimeout(0);
                    return new Upgraded(answer.body(), connection.socket().getOutputStream(), connection.plain());
                }
                if (answer.status() != UNAUTHORIZED || !first || !renewsCredentials()) {
                    throw KubeRefusal.of(answer.status(),
                            new String(answer.body().readAllBytes(), StandardCharsets.UTF_8));
                }
            } catch (IOException | RuntimeException e) {
                connection.plain().close();
                throw e;
            }
            connection.plain().close();
        }
    }

    private @Nullable Connection reusable(Credential credential) throws IOException {
        for (var next = idle.pollFirst(); next != null; next = idle.pollFirst()) {
            if (next.connection().certificate().equals(credential.certificate())
                    && Instant.now().isBefore(next.since().plus(MAX_IDLE_TIME))) {
                return next.connection();
            }
            discard(next.connection().plain());
        }
        return null;
    }

    /** An HTTP proxy gets the requests for a server without TLS directly. */
    private boolean tunnels(ClusterProxy through) {
        return secure || through.socks();
    }

    private Connection connect(Credential credential) throws IOException {
        int port = server.getPort() >= 0 ? server.getPort() : secure ? 443 : 80;
        var plain = new Socket(Proxy.NO_PROXY);
        try {
            plain.setTcpNoDelay(true);
            plain.setKeepAlive(true);
            plain.setSoTimeout(CONNECT_MILLIS);
            var socket = plain;
            if (proxy == null) {
                dial(plain, server.getHost(), port);
            } else {
                socket = throughProxy(plain, proxy, port, credential);
            }
            return new Connection(plain, secure ? secured(socket, port, credential) : socket, credential.certificate());
        } catch (IOException | RuntimeException e) {
            plain.close();
            throw e;
        }
    }

    private static void dial(Socket plain, String host, int port) throws IOException {
        var address = new InetSocketAddress(host, port);
        if (address.isUnresolved()) {
            throw new UnknownHostException("the name " + host + " is unknown");
        }
        plain.connect(address, CONNECT_MILLIS);
    }

    private Socket throughProxy(Socket plain, ClusterProxy through, int port, Credential credential)
            throws IOException {
        try {
            var host = through.url().getHost();
            dial(plain, host, through.port());
            var socket = through.url().getScheme().equals("https")
                    ? tls.secure(plain, host, through.port(), credential)
                    : plain;
            if (tunnels(through)) {
                through.tunnel(socket, server.getHost(), port);
            }
            return socket;
        } catch (IOException e) {
            throw new IOException("through " + through + ": " + e.getMessage(), e);
        }
    }

    private Socket secured(Socket socket, int port, Credential credential) throws IOException {
        try {
            return tls.secure(socket, serverName, port, credential);
        } catch (SSLHandshakeException e) {
            throw new IOException(e.getMessage() + "; check certificate-authority and tls-server-name", e);
        }
    }

    private void discard(Socket plain) throws IOException {
        open.remove(plain);
        plain.close();
    }

    @Override
    public void close() {
        closed = true;
        try {
            for (var plain : open) {
                discard(plain);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
