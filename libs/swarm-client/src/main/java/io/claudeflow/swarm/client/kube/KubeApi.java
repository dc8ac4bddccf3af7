package io.claudeflow.swarm.client.kube;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.client.http.Json;
import io.claudeflow.swarm.client.selection.KubeTarget;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.PersonName;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A client of one API server. It sends requests by path, returns the responses as JSON, and throws refusals as {@link SwarmException} with the server's
 * message. Like kubectl, it retries after the status 429 or 5xx if the response has a Retry-After header. The server sends these when it is busy or is
 * just starting to serve a custom resource definition.
 */
public final class KubeApi implements AutoCloseable {
    static final String PLAIN_JSON = "application/json";
    private static final Duration DEADLINE = Duration.ofSeconds(20);
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int SERVER_ERROR = 500;
    private static final int FIRST_FAILURE_STATUS = 300;
    private static final int ASCII_DELETE = 127;
    private static final String NOT_IN_URLS = "\"<>\\^`{|}";
    private static final int MAX_ATTEMPTS = 10;

    private final Kubeconfig kubeconfig;
    private final Transport transport;
    private final String baseUrl;
    private final KubeTarget target;
    private @Nullable String person;

    private KubeApi(Kubeconfig kubeconfig, KubeTarget target) {
        this.kubeconfig = kubeconfig;
        this.transport = kubeconfig.socket()
                .orElseGet(() -> new HttpsTransport(kubeconfig, target.variables(), DEADLINE));
        this.baseUrl = kubeconfig.server();
        this.target = target;
    }

    /** Reads the kubeconfig; does not connect yet. */
    public static KubeApi open(KubeTarget target) {
        try {
            return new KubeApi(Kubeconfig.read(target.kubeconfigs()), target);
        } catch (IllegalArgumentException e) {
            throw new SwarmException(ErrorCode.INVALID, target.kubeconfigs().getFirst()
                    + " is not a kubeconfig that can be used: " + e.getMessage(), e);
        }
    }

    /** Returns a client of the same server, which the caller closes. */
    public synchronized KubeApi another() {
        var other = new KubeApi(kubeconfig, target);
        other.person = person;
        return other;
    }

    /** Whether only the processes of this machine reach the server. */
    public boolean isLocal() {
        return transport instanceof UnixSocketTransport;
    }

    /** Namespace of the kubeconfig's context. */
    public String namespace() {
        return kubeconfig.namespace();
    }

    /**
     * Returns the name of the person who uses this client. The kubeconfig of a local swarm is the same for everybody, so for a local swarm this is the
     * login name of the operating system.
     */
    public synchronized String person() {
        if (person == null) {
            var name = isLocal()
                    ? ""
                    : authenticatedUser("v1").or(() -> authenticatedUser("v1beta1")).orElse(kubeconfig.user());
            person = PersonName.printable(name.isEmpty() ? System.getProperty("user.name", "") : name);
        }
        return person;
    }

    /** Asks the server for the name of the authenticated user. Kubernetes serves SelfSubjectReviews as v1beta1 from 1.27, and as v1 from 1.28. */
    private Optional<String> authenticatedUser(String version) {
        var group = "authentication.k8s.io/" + version;
        try {
            return Optional.ofNullable(send("POST", "apis/" + group + "/selfsubjectreviews", null,
                    JsonNodeFactory.instance.objectNode().put("apiVersion", group).put("kind", "SelfSubjectReview"))
                    .at("/status/userInfo/username")
                    .textValue());
        } catch (SwarmException e) {
            if (!e.code().equals(ErrorCode.NOT_FOUND) && !e.code().equals(ErrorCode.FORBIDDEN)) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** URL of the server, ending with a slash. */
    public String address() {
        return baseUrl;
    }

    /** GET as JSON. */
    public JsonNode get(String path) {
        return get(path, PLAIN_JSON);
    }

    /** GET in another representation, for example as a Table. */
    public JsonNode get(String path, String accept) {
        return sendAndParse(call("GET", path, accept, null, null));
    }

    /**
     * Sends a request with a method other than GET.
     *
     * @param contentType the content type of the body; null means JSON
     */
    public JsonNode send(String method, String path, @Nullable String contentType, JsonNode body) {
        return sendAndParse(call(method, path, PLAIN_JSON, contentType, body));
    }

    /** The objects of a collection, read in one request. */
    public List<KubeObject> list(String path) {
        return KubeObject.itemsOf(get(path));
    }

    public List<KubeObject> pods(String namespace, String labelSelector) {
        return list("api/v1/namespaces/" + namespace + "/pods" + query(Map.of("labelSelector", labelSelector)));
    }

    /** Sends a JSON merge patch, and returns the changed object. */
    public KubeObject patch(String path, JsonNode patch) {
        return new KubeObject(send("PATCH", path, "application/merge-patch+json", patch));
    }

    /**
     * Sets one annotation, and returns the changed object.
     *
     * @param value null removes the annotation
     */
    public KubeObject annotate(String path, String name, @Nullable String value) {
        var patch = JsonNodeFactory.instance.objectNode();
        patch.withObject("/metadata/annotations").put(name, value);
        return patch(path, patch);
    }

    /** Requests the deletion of the object with that UID; false if there is no such object. */
    public boolean delete(String path, String uid) {
        var options = JsonNodeFactory.instance.objectNode();
        options.put("apiVersion", "v1").put("kind", "DeleteOptions").put("propagationPolicy", "Background");
        options.putObject("preconditions").put("uid", uid);
        try {
            send("DELETE", path, null, options);
            return true;
        } catch (SwarmException e) {
            if (e.code().equals(ErrorCode.NOT_FOUND)) {
                return false;
            }
            throw e;
        }
    }

    /** Opens a response that continues until either side ends it: a watch or a log. The caller closes it. */
    public InputStream stream(String path, String accept) {
        var answer = sendWithRetries(call("GET", path, accept, null, null), false);
        if (answer.status() < FIRST_FAILURE_STATUS) {
            return answer.body();
        }
        try (var body = answer.body()) {
            throw KubeRefusal.of(answer.status(), text(body));
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.UNAVAILABLE, target.unreachable(), e);
        }
    }

    /** Opens a local port that leads to the port of a pod behind a Service. It stays open when this client is closed. */
    public PortForward forward(String namespace, String service, int port, String preferredPod) {
        var https = transport instanceof HttpsTransport own
                ? own
                : new HttpsTransport(kubeconfig, target.variables(), DEADLINE);
        return PortForward.open(this, https, namespace, service, port, preferredPod);
    }

    private static Transport.Call call(String method, String path, String accept, @Nullable String contentType,
            @Nullable JsonNode body) {
        return new Transport.Call(method, encoded(path), accept, contentType == null ? PLAIN_JSON : contentType,
                body == null ? null : Json.bytes(body));
    }

    /** Percent-encodes the characters that URLs must not contain, so that any name that the user has typed reaches the server, which validates it. */
    private static String encoded(String path) {
        var encoded = new StringBuilder(path.length());
        for (byte octet : path.getBytes(StandardCharsets.UTF_8)) {
            if (octet > ' ' && octet < ASCII_DELETE && NOT_IN_URLS.indexOf(octet) < 0) {
                encoded.append((char) octet);
            } else {
                encoded.append('%').append(HexFormat.of().withUpperCase().toHexDigits(octet));
            }
        }
        return encoded.toString();
    }

    private JsonNode sendAndParse(Transport.Call call) {
        var answer = sendWithRetries(call, true);
        try (var body = answer.body()) {
            if (answer.status() >= FIRST_FAILURE_STATUS) {
                throw KubeRefusal.of(answer.status(), text(body));
            }
            return Json.read(body.readAllBytes());
        } catch (JsonProcessingException e) {
            throw new SwarmException(ErrorCode.INTERNAL,
                    baseUrl + call.path() + " answered something that is not JSON: "
                            + e.getOriginalMessage(),
                    e);
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.UNAVAILABLE, target.unreachable(), e);
        }
    }

    private static String text(InputStream body) throws IOException {
        return new String(body.readAllBytes(), StandardCharsets.UTF_8);
    }

    private Transport.Answer sendWithRetries(Transport.Call call, boolean readWholeBody) {
        boolean renewed = false;
        for (int attempt = 1;; attempt++) {
            var answer = join(call.path(), transport.send(call, readWholeBody),
                    readWholeBody ? DEADLINE : Duration.ofDays(1));
            if (answer.status() == Transport.UNAUTHORIZED && !kubeconfig.secure() && !kubeconfig.account().isEmpty()) {
                discard(answer.body());
                throw kubeconfig.invalid("its server asks for credentials, which are sent only to an https:// server");
            }
            if (answer.status() == Transport.UNAUTHORIZED && !renewed && transport.renewsCredentials()) {
                renewed = true;
                discard(answer.body());
                continue;
            }
            var pause = attempt >= MAX_ATTEMPTS ? Optional.<Duration>empty() : retryAfter(answer);
            if (pause.isEmpty()) {
                return answer;
            }
            discard(answer.body());
            pause(call.path(), pause.get());
        }
    }

    /** Time after which the server wants the request repeated; empty if the answer is final. */
    private static Optional<Duration> retryAfter(Transport.Answer answer) {
        if (answer.status() != TOO_MANY_REQUESTS && answer.status() < SERVER_ERROR) {
            return Optional.empty();
        }
        try {
            return Optional.ofNullable(answer.retryAfter()).map(Long::parseLong).map(Duration::ofSeconds);
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    private void discard(InputStream body) {
        try {
            body.close();
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.UNAVAILABLE, target.unreachable(), e);
        }
    }

    private void pause(String path, Duration pause) {
        try {
            Thread.sleep(pause);
        } catch (InterruptedException e) {
            throw interrupted(path, e);
        }
    }

    private SwarmException interrupted(String path, InterruptedException e) {
        Thread.currentThread().interrupt();
        return new SwarmException(ErrorCode.INDETERMINATE, "interrupted while waiting for " + baseUrl + path, e);
    }

    private <T> T join(String path, CompletableFuture<T> future, Duration deadline) {
        try {
            return future.get(deadline.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new SwarmException(ErrorCode.INDETERMINATE,
                    baseUrl + path + " gave no answer within " + deadline.toSeconds() + " s; try again", e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof SwarmException failure) {
                throw failure;
            }
            throw new SwarmException(ErrorCode.UNAVAILABLE, target.unreachable() + reason(e.getCause()), e);
        } catch (InterruptedException e) {
            throw interrupted(path, e);
        }
    }

    private String reason(@Nullable Throwable cause) {
        return cause == null || cause instanceof java.net.ConnectException
                ? ""
                : " (" + baseUrl + ": " + cause.getMessage() + ")";
    }

    /** Encodes the parameters of a path's query. */
    public static String query(Map<String, String> values) {
        var query = new StringBuilder();
        values.forEach((name, value) -> query.append(query.isEmpty() ? '?' : '&')
                .append(name)
                .append('=')
                .append(java.net.URLEncoder.encode(value, StandardCharsets.UTF_8)));
        return query.toString();
    }

    @Override
    public void close() {
        transport.close();
    }

    /** Returns the command-line options with which another command reaches that namespace of this server. Each option has a leading space. */
    public String selection(String namespace) {
        return target.option() + (namespace.equals(namespace()) ? "" : " -n " + namespace);
    }

    /** Empty if there is no such object. */
    public Optional<KubeObject> find(String path) {
        try {
            return Optional.of(new KubeObject(get(path)));
        } catch (SwarmException e) {
            if (e.code().equals(ErrorCode.NOT_FOUND)) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
