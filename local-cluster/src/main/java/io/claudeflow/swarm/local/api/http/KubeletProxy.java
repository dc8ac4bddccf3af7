package io.claudeflow.swarm.local.api.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.kit.pki.KeyedCertificate;
import io.claudeflow.swarm.local.api.error.ApiException;
import io.claudeflow.swarm.local.api.json.KubeJson;
import io.claudeflow.swarm.local.api.json.Meta;
import io.claudeflow.swarm.local.api.resource.BuiltInKinds;
import io.claudeflow.swarm.local.api.rest.Call;
import io.claudeflow.swarm.local.api.store.ObjectKey;
import io.claudeflow.swarm.local.api.store.Store;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.http.WebSocketBase;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketClientOptions;
import io.vertx.core.http.WebSocketConnectOptions;
import io.vertx.core.net.PemTrustOptions;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Forwards requests for logs, for usage and for connections to containers to the kubelet of the pod's node, authenticated by a client certificate. */
final class KubeletProxy {
    private static final Logger LOG = LoggerFactory.getLogger(KubeletProxy.class);
    private static final int CONNECT_MS = 5_000;
    private static final int ANSWER_MS = 30_000;
    private static final int MAX_MESSAGE = 4 << 20;
    /** The WebSocket close code for an unexpected error. */
    private static final int BROKEN = 1011;
    private static final int MAX_ERROR_BYTES = 64 << 10;
    private static final List<String> PASSED_ON = List.of("follow", "tailLines", "previous", "timestamps",
            "sinceSeconds", "sinceTime", "limitBytes");

    private final Vertx vertx;
    private final String caPem;
    private final KeyedCertificate identity;
    private final Store store;
    private @Nullable HttpClient client;
    private @Nullable WebSocketClient sockets;

    KubeletProxy(Vertx vertx, String caPem, KeyedCertificate identity, Store store) {
        this.vertx = vertx;
        this.caPem = caPem;
        this.identity = identity;
        this.store = store;
    }

    /** Created on first use. */
    private HttpClient client() {
        if (client == null) {
            client = vertx.createHttpClient(new HttpClientOptions().setSsl(true)
                    .setConnectTimeout(CONNECT_MS)
                    .setTrustOptions(new PemTrustOptions().addCertValue(Buffer.buffer(caPem)))
                    .setKeyCertOptions(identity.options()));
        }
        return client;
    }

    private WebSocketClient sockets() {
        if (sockets == null) {
            sockets = vertx.createWebSocketClient(new WebSocketClientOptions().setSsl(true)
                    .setConnectTimeout(CONNECT_MS)
                    .setMaxMessageSize(MAX_MESSAGE)
                    .setTrustOptions(new PemTrustOptions().addCertValue(Buffer.buffer(caPem)))
                    .setKeyCertOptions(identity.options()));
        }
        return sockets;
    }

    /** The error for a connection request without WebSocket. */
    ApiException refusal(Call call) {
        try {
            container(call);
            return ApiException.notImplemented("pods/" + call.subresource()
                    + " is served by WebSocket alone, which kubectl speaks since 1.31");
        } catch (ApiException refused) {
            return refused;
        }
    }

    private Source container(Call call) {
        return source(call, call.subresource(), "")
                .orElseThrow(() -> ApiException.badRequest("pod " + call.name() + " does not have a host assigned"));
    }

    /** Connects the client with the container. Throws an {@link ApiException} as long as nothing was answered. */
    void connect(Call call, HttpServerRequest request) {
        var source = container(call);
        var options = new WebSocketConnectOptions();
        options.setHost(source.host)
                .setPort(source.port)
                .setURI(source.uri + Objects.requireNonNullElse(request.query(), ""));
        request.toWebSocket().compose(here -> {
            here.pause();
            return sockets().connect(options.addSubProtocol(String.valueOf(here.subProtocol()))).map(there -> {
                try {
                    pass(here, there);
                    here.closeHandler(_ -> close(there));
                    pass(there, here);
                    // Closed at the end of the stream, because data from the kubelet may still arrive after its close message.
                    there.endHandler(_ -> close(here));
                    return here.resume();
                } catch (IllegalStateException e) {
                    close(there);
                    throw e;
                }
            }).recover(cause -> here.close((short) BROKEN, "the kubelet does not answer").map(here));
        }).onFailure(cause -> LOG.atDebug().setCause(cause).log("nobody is connected"));
    }

    private static void pass(WebSocketBase from, WebSocketBase to) {
        from.binaryMessageHandler(message -> {
            to.writeBinaryMessage(message).onFailure(_ -> close(from));
            if (to.writeQueueFull()) {
                from.pause();
                to.drainHandler(_ -> from.resume());
            }
        });
    }

    private static void close(WebSocketBase socket) {
        socket.close().onFailure(_ -> {
            // It was already closed.
        });
    }

    /** The address of a log or connection at a kubelet. */
    private record Source(String host, int port, String uri) {}

    /** Streams the log into the response; fails with an {@link ApiException} as long as nothing was sent. */
    Future<Void> stream(Call call, HttpServerResponse response) {
        var found = source(call);
        if (found.isEmpty()) {
            return response.putHeader("Content-Type", "text/plain").end();
        }
        return stream(found.get(), call.namespace() + "/" + call.name(), "text/plain", response);
    }

    /** Like {@link #stream}, for the usage of pods and nodes. A local cluster has one node. */
    Future<Void> usage(Answer.Usage usage, HttpServerResponse response) {
        var uri = "/usage/" + usage.resource() + "/" + usage.namespace() + "/" + usage.name() + "?labelSelector="
                + URLEncoder.encode(usage.selector(), StandardCharsets.UTF_8);
        var node = store.list(BuiltInKinds.NODES, "")
                .stream()
                .findFirst()
                .orElseThrow(() -> ApiException.badGateway("there is no node"));
        return stream(kubelet(node, uri), Meta.name(node), "application/json", response);
    }

    private Future<Void> stream(Source source, String of, String type, HttpServerResponse response) {
        var options = new RequestOptions().setMethod(HttpMethod.GET)
                .setHost(source.host)
                .setPort(source.port)
                .setURI(source.uri)
                .setConnectTimeout(CONNECT_MS);
        return client().request(options)
                .compose(request -> {
                    response.closeHandler(_ -> request.reset().onFailure(_ -> {
                        // It had already ended.
                    }));
                    return request.send().timeout(ANSWER_MS, TimeUnit.MILLISECONDS);
                })
                .recover(cause -> Future.failedFuture(ApiException.badGateway(
                        "the kubelet of " + of + " at " + source.host + ":" + source.port + " did not answer: "
                                + cause.getMessage())))
                .compose(answer -> answer.statusCode() == 200 ? copy(answer, type, response) : refused(answer));
    }

    private static Future<Void> copy(HttpClientResponse answer, String type, HttpServerResponse response) {
        response.setChunked(true).putHeader("Content-Type", type);
        // The headers are sent at once, because a client that follows a log waits for them even when the log is still empty.
        response.writeHead().onFailure(_ -> {
            // The pipe fails with the same cause.
        });
        return answer.pipeTo(response);
    }

    private static Future<Void> refused(HttpClientResponse answer) {
        return answer.body().compose(body -> {
            var text = body.getString(0, Math.min(body.length(), MAX_ERROR_BYTES)).strip();
            return Future.failedFuture(switch (answer.statusCode()) {
                case 400 -> ApiException.badRequest(text);
                case 404 -> ApiException.notFoundSentence(text);
                default -> ApiException.internal(text);
            });
        });
    }

    private Optional<Source> source(Call call) {
        var parameters = new ArrayList<String>();
        for (var name : PASSED_ON) {
            if (!call.parameter(name).isEmpty()) {
                parameters.add(name + "=" + URLEncoder.encode(call.parameter(name), StandardCharsets.UTF_8));
            }
        }
        return source(call, "containerLogs", String.join("&", parameters));
    }

    /** Empty for a pod without a node: it has no log, which is no error. */
    private Optional<Source> source(Call call, String what, String query) {
        var pod = store.get(call.key()).orElseThrow(() -> call.type().notFound(call.name()));
        var container = container(call, pod);
        var node = KubeJson.string(pod, "spec", "nodeName");
        if (node.isEmpty()) {
            return Optional.empty();
        }
        var host = store.get(new ObjectKey(BuiltInKinds.NODES, "", node))
                .orElseThrow(() -> ApiException.notFound("", "nodes", node));
        return Optional.of(
                kubelet(host, "/" + what + "/" + call.namespace() + "/" + call.name() + "/" + container + "?" + query));
    }

    private static Source kubelet(JsonNode host, String uri) {
        int port = host.path("status").path("daemonEndpoints").path("kubeletEndpoint").path("Port").asInt(0);
        var address = address(host);
        if (address.isEmpty() || port == 0) {
            throw ApiException.badGateway("node " + Meta.name(host) + " does not say where its kubelet listens"
                    + " (status.addresses, status.daemonEndpoints)");
        }
        return new Source(address, port, uri);
    }

    private static String address(JsonNode node) {
        for (var address : node.path("status").path("addresses")) {
            if (KubeJson.string(address, "type").equals("InternalIP")) {
                return KubeJson.string(address, "address");
            }
        }
        return "";
    }

    private static String container(Call call, JsonNode pod) {
        var containers = new ArrayList<String>();
        pod.path("spec").path("containers").forEach(c -> containers.add(KubeJson.string(c, "name")));
        var all = new ArrayList<>(containers);
        pod.path("spec").path("initContainers").forEach(c -> all.add(KubeJson.string(c, "name")));
        var wanted = call.parameter("container");
        if (call.subresource().equals("portforward")) {
            return containers.getFirst();
        }
        if (wanted.isEmpty()) {
            if (all.size() > 1) {
                throw ApiException.badRequest("a container name must be specified for pod " + Meta.name(pod)
                        + ", choose one of: [" + String.join(" ", all) + "]");
            }
            return containers.getFirst();
        }
        if (!all.contains(wanted)) {
            throw ApiException.badRequest("container " + wanted + " is not valid for pod " + Meta.name(pod));
        }
        return wanted;
    }

    Future<Void> close() {
        return Future.join(client == null ? Future.succeededFuture() : client.close(),
                sockets == null ? Future.succeededFuture() : sockets.close()).mapEmpty();
    }
}
