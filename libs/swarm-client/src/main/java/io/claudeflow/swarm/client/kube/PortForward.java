package io.claudeflow.swarm.client.kube;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Comparator;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** A local port that leads through the API server to a pod behind a Service, until it is closed. */
public final class PortForward implements AutoCloseable {
    private final HttpsTransport transport;
    private final String path;
    private final ServerSocket listener;
    private final Set<Socket> clients = ConcurrentHashMap.newKeySet();
    private volatile String trouble = "";

    private PortForward(HttpsTransport transport, String path) throws IOException {
        this.transport = transport;
        this.path = path;
        listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    }

    static PortForward open(KubeApi api, HttpsTransport transport, String namespace, String service, int port,
            String preferredPod) {
        var objects = "api/v1/namespaces/" + namespace;
        try {
            var selector = new KubeObject(api.get(objects + "/services/" + service)).map("spec.selector")
                    .entrySet()
                    .stream()
                    .map(label -> label.getKey() + "=" + label.getValue())
                    .collect(Collectors.joining(","));
            var pod = api.pods(namespace, selector)
                    .stream()
                    .min(Comparator.comparing((KubeObject one) -> !one.text("metadata.deletionTimestamp").isEmpty())
                            .thenComparing(one -> one.condition("Ready")
                                    .filter(ready -> ready.status().equals("True"))
                                    .isEmpty())
                            .thenComparing(one -> !one.name().equals(preferredPod)))
                    .orElseThrow(() -> new SwarmException(ErrorCode.UNAVAILABLE, "it has no pod"));
            var forward = new PortForward(transport, objects + "/pods/" + pod.name() + "/portforward?ports=" + port);
            Thread.ofPlatform().daemon().start(forward::accept);
            return forward;
        } catch (SwarmException | IOException e) {
            throw new SwarmException(ErrorCode.UNAVAILABLE,
                    "the Service " + service + " cannot be reached: " + e.getMessage(), e);
        }
    }

    private void accept() {
        try {
            while (true) {
                var client = listener.accept();
                clients.add(client);
                Thread.ofPlatform().daemon().start(() -> serve(client));
            }
        } catch (IOException e) {
            if (!listener.isClosed()) {
                report(e);
            }
        }
    }

    /** The reason is recorded before the client is closed, because the client asks for it then. */
    private void serve(Socket client) {
        try (client) {
            try (var pod = new PortStream(transport, path)) {
                client.setTcpNoDelay(true);
                Thread.ofPlatform().daemon().start(() -> send(client, pod));
                pod.receive(client.getOutputStream());
            } catch (IOException | SwarmException e) {
                if (!client.isClosed()) {
                    report(e);
                }
            }
        } catch (IOException e) {
            report(e);
        } finally {
            clients.remove(client);
        }
    }

    /** When the client has gone, both connections are closed, which also ends the receiving thread. */
    private void send(Socket client, PortStream pod) {
        try (pod; client) {
            pod.send(client.getInputStream());
        } catch (IOException e) {
            // A client may reset its connection at any time, and the receiving thread reports a failure of the server.
            clients.remove(client);
        }
    }

    private void report(Exception failure) {
        trouble = failure.getMessage() == null ? failure.toString() : failure.getMessage();
    }

    /** Port on localhost. */
    public int port() {
        return listener.getLocalPort();
    }

    /** Why the last connection failed; empty: unknown. */
    public String trouble() {
        return trouble;
    }

    @Override
    public void close() {
        try {
            listener.close();
            for (var client : clients) {
                client.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
