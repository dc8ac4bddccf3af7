package io.claudeflow.swarm.client.kube;

import io.claudeflow.swarm.client.http.Exchange;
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
 * nor a proxy with TLS, nor {@code tls-server-name}. With the client of Vert.x, {@code swarm task list} takes 29% more processor time, and 63% more
 * without the cache of classes.
 */
final class HttpsTransport implements Transport {
    private static final int CONNECT_TIMEOUT_MILLIS = 10_000;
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
    private final int readTimeoutMillis;
    private final BlockingDeque<Idle> idle = new LinkedBlockingDeque<>(MAX_IDLE_CONNECTIONS);
    private final Set<Socket> openSockets = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    /** @param plain the underlying TCP socket. Closing it ends the connection at once, even while another thread is reading */
    private record Connection(Socket plain, Socket socket, String certificate) {}

    private record Idle(Connection connection, Instant since) {}

    /** A connection after an upgrade to WebSocket. */
    record Upgraded(InputStream in, OutputStream out, Closeable connection) {}

    /** @param deadline the time limit for requests that are not streams */
    HttpsTransport(Kubeconfig kubeconfig, Map<String, String> variables, Duration deadline) {
        server = kubeconfig.url();
        secure = kubeconfig.secure();
        var name = Kubeconfig.text(kubeconfig.cluster(), "tls-server-name");
        serverName = name.isEmpty() ? server.getHost() : name;
        impersonation = kubeconfig.impersonation();
        proxy = ClusterProxy.choose(Kubeconfig.text(kubeconfig.cluster(), "proxy-url"), server, variables).orElse(null);
        tls = new ClusterTls(kubeconfig, variables);
        credentials = new Credentials(kubeconfig, variables);
        // The caller's deadline expires first. The read timeout only frees the thread afterwards.
        readTimeoutMillis = (int) deadline.multipliedBy(2).toMillis();
    }

    /** A credential plugin runs before this method returns, so the time that a person needs to log in does not count towards the request's deadline. */
    @Override
    public CompletableFuture<Answer> send(Call call, boolean readWholeBody) {
        var credential = credentials.current();
        return Transport.inBackground(() -> exchange(call, readWholeBody, credential));
    }

    @Override
    public boolean renewsCredentials() {
        return credentials.renewable();
    }

    private Answer exchange(Call call, boolean readWholeBody, Credential credential) throws IOException {
        var reused = takeIdleConnection(credential);
        if (reused != null) {
            try {
                return exchange(reused, call, readWholeBody, credential);
            } catch (IOException e) {
                // The server may have closed the idle connection. Only a read is safe to repeat.
                if (!call.method().equals("GET")) {
                    throw e;
                }
            }
        }
        return exchange(connect(credential), call, readWholeBody, credential);
    }

    private Answer exchange(Connection connection, Call call, boolean readWholeBody, Credential credential)
            throws IOException {
        try {
            openSockets.add(connection.plain());
            if (closed) {
                throw new IOException("the client is closed");
            }
            connection.socket().setSoTimeout(readWholeBody ? readTimeoutMillis : 0);
            var answer = request(connection, call, credential, Map.of("Connection", "keep-alive"));
            return new Answer(answer.status(), answer.header("Retry-After"),
                    readWholeBody ? wholeBody(connection, answer) : new FilterInputStream(answer.body()) {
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

    private Exchange.Answer request(Connection connection, Call call, Credential credential,
            Map<String, String> extraHeaders)
            throws IOException {
        var headers = new HashMap<>(extraHeaders);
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
        if (proxy != null && !needsTunnel(proxy)) {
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
                connection.socket().setSoTimeout(readTimeoutMillis);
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

    private @Nullable Connection takeIdleConnection(Credential credential) throws IOException {
        for (var next = idle.pollFirst(); next != null; next = idle.pollFirst()) {
            if (next.connection().certificate().equals(credential.certificate())
                    && Instant.now().isBefore(next.since().plus(MAX_IDLE_TIME))) {
                return next.connection();
            }
            discard(next.connection().plain());
        }
        return null;
    }

    /** Whether the connection needs a tunnel through the proxy. Requests for a server without TLS are sent to an HTTP proxy directly. */
    private boolean needsTunnel(ClusterProxy clusterProxy) {
        return secure || clusterProxy.socks();
    }

    private Connection connect(Credential credential) throws IOException {
        int port = server.getPort() >= 0 ? server.getPort() : secure ? 443 : 80;
        var plain = new Socket(Proxy.NO_PROXY);
        try {
            plain.setTcpNoDelay(true);
            plain.setKeepAlive(true);
            plain.setSoTimeout(CONNECT_TIMEOUT_MILLIS);
            var socket = plain;
            if (proxy == null) {
                dial(plain, server.getHost(), port);
            } else {
                socket = throughProxy(plain, proxy, port, credential);
            }
            return new Connection(plain, secure ? startTls(socket, port, credential) : socket,
                    credential.certificate());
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
        plain.connect(address, CONNECT_TIMEOUT_MILLIS);
    }

    private Socket throughProxy(Socket plain, ClusterProxy clusterProxy, int port, Credential credential)
            throws IOException {
        try {
            var host = clusterProxy.url().getHost();
            dial(plain, host, clusterProxy.port());
            var socket = clusterProxy.url().getScheme().equals("https")
                    ? tls.secure(plain, host, clusterProxy.port(), credential)
                    : plain;
            if (needsTunnel(clusterProxy)) {
                clusterProxy.tunnel(socket, server.getHost(), port);
            }
            return socket;
        } catch (IOException e) {
            throw new IOException("through " + clusterProxy + ": " + e.getMessage(), e);
        }
    }

    private Socket startTls(Socket socket, int port, Credential credential) throws IOException {
        try {
            return tls.secure(socket, serverName, port, credential);
        } catch (SSLHandshakeException e) {
            throw new IOException(e.getMessage() + "; check certificate-authority and tls-server-name", e);
        }
    }

    private void discard(Socket plain) throws IOException {
        openSockets.remove(plain);
        plain.close();
    }

    @Override
    public void close() {
        closed = true;
        try {
            for (var plain : openSockets) {
                discard(plain);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
