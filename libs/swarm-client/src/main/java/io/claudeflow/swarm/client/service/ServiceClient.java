package io.claudeflow.swarm.client.service;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.http.Exchange;
import io.claudeflow.swarm.client.http.Exchange.Answer;
import io.claudeflow.swarm.client.http.Exchange.Request;
import io.claudeflow.swarm.client.http.Json;
import io.claudeflow.swarm.client.http.PercentEncoding;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.ErrorCode.Blame;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.PersonName;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** HTTP client of one service, with a token for it. Refusals become {@link SwarmException}s with the service's message. */
public final class ServiceClient implements AutoCloseable {
    static final byte[] NO_BODY = {};
    private static final int HTTP = 80;
    private static final int HTTPS = 443;
    private static final int CONNECT_MILLIS = 10_000;
    /** Longer than any request waits for a change. */
    private static final Duration DEADLINE = Duration.ofSeconds(80);
    /** A stream of events has a line at least every 15 s. */
    private static final Duration STREAM_TIMEOUT = Duration.ofSeconds(20);
    /** Retries are about a second apart and cover short outages, for example a failover of Redis. */
    private static final int TRIES = 15;
    private static final int REFUSED = 400;
    /** Error codes for HTTP statuses; others use the code in the response. */
    private static final Map<Integer, ErrorCode> CODES = Map.of(400, ErrorCode.INVALID, 422, ErrorCode.INVALID, 404,
            ErrorCode.NOT_FOUND, 503, ErrorCode.UNAVAILABLE, 504, ErrorCode.INDETERMINATE);

    private final String service;
    private final Route route;
    private final String token;
    private final String person;

    /** A successful response. */
    record Reply(int status, byte[] body) {}

    /**
     * Creates a client that does not connect yet.
     *
     * @param service name for messages
     * @param route closed with this client
     * @param person the name to send; empty: none
     */
    public ServiceClient(String service, Route route, String token, String person) {
        this.person = person;
        this.service = service;
        this.route = route;
        this.token = token;
    }

    /** Sends one request on its own connection, which ends with the response's body. */
    private Answer ask(String method, String path, Map<String, String> headers, byte @Nullable [] body,
            Duration deadline) throws IOException {
        return exchange(connect(URI.create(route.url())),
                new Request(method, URI.create(path).toString(), headers, body), deadline);
    }

    private Answer exchange(Socket socket, Request request, Duration deadline) throws IOException {
        try {
            socket.setSoTimeout(Math.toIntExact(deadline.toMillis()));
            var url = URI.create(route.url());
            var headers = new LinkedHashMap<>(request.headers());
            headers.put("Host", url.getAuthority());
            headers.put("Authorization", "Bearer " + token);
            if (!person.isEmpty()) {
                headers.put(PersonName.HEADER, PercentEncoding.of(person));
            }
            return Exchange.run(
                    new Request(request.method(), url.getRawPath() + request.path(), headers, request.body()),
                    socket.getInputStream(), socket.getOutputStream());
        } catch (IOException | RuntimeException e) {
            socket.close();
            throw e;
        }
    }

    private Socket connect(URI url) throws IOException {
        boolean secure = url.getScheme().equals("https");
        int port = url.getPort() >= 0 ? url.getPort() : secure ? HTTPS : HTTP;
        var socket = new Socket();
        try {
            socket.connect(new InetSocketAddress(url.getHost(), port), CONNECT_MILLIS);
            if (!secure) {
                return socket;
            }
            var factory = route.authorities().isEmpty()
                    ? SSLSocketFactory.getDefault()
                    : trusting(route.authorities()).getSocketFactory();
            var secured = (SSLSocket) ((SSLSocketFactory) factory).createSocket(socket, url.getHost(), port, true);
            var parameters = secured.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            secured.setSSLParameters(parameters);
            secured.setSoTimeout(CONNECT_MILLIS);
            secured.startHandshake();
            return secured;
        } catch (IOException | RuntimeException e) {
            socket.close();
            throw e;
        }
    }

    /** Trusts only certificates that these authorities have signed. */
    private static SSLContext trusting(String authorities) {
        try (var pem = new ByteArrayInputStream(authorities.getBytes(StandardCharsets.US_ASCII))) {
            var trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null, null);
            for (var authority : CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
                trusted.setCertificateEntry(String.valueOf(trusted.size()), authority);
            }
            var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(trusted);
            var context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (IOException | GeneralSecurityException e) {
            throw new SwarmException(ErrorCode.INTERNAL,
                    "the certificates of the swarm's authorities cannot be read: " + e.getMessage(), e);
        }
    }

    /**
     * Sends a request, and repeats it if the response has {@code Retry-After}, because the service has done nothing yet then.
     *
     * @param body empty: none
     */
    Reply send(String method, String path, Map<String, String> headers, byte[] body) throws InterruptedException {
        try {
            for (int tries = 1;; tries++) {
                var answer = ask(method, path, headers, body.length == 0 ? null : body, DEADLINE);
                try (var _ = answer.body()) {
                    var pause = answer.header("Retry-After");
                    if (pause == null || tries == TRIES) {
                        return new Reply(answer.status(), accepted(answer).body().readAllBytes());
                    }
                    Thread.sleep(Duration.ofSeconds(Long.parseLong(pause)));
                }
            }
        } catch (IOException e) {
            throw away(e);
        }
    }

    /** Sends a GET, and reads the answer as JSON. */
    public JsonNode get(String path) throws InterruptedException {
        return call("GET", path, NO_BODY);
    }

    /** Sends a request without further headers, and reads the answer as JSON. */
    JsonNode call(String method, String path, byte[] body) throws InterruptedException {
        return json("the " + service, send(method, path, Map.of(), body).body());
    }

    /** When the service's certificate expires; empty if it uses no TLS. */
    public Optional<Instant> certificateExpires() {
        try (var socket = connect(URI.create(route.url()))) {
            return socket instanceof SSLSocket secured
                    ? Optional.of(
                            ((X509Certificate) secured.getSession().getPeerCertificates()[0]).getNotAfter().toInstant())
                    : Optional.empty();
        } catch (IOException e) {
            throw away(e);
        }
    }

    private static Answer accepted(Answer answer) throws IOException {
        if (answer.status() >= REFUSED) {
            throw refusal(answer.status(), answer.body().readAllBytes());
        }
        return answer;
    }

    /** Reads a GET response line by line until it ends. The caller closes the stream. */
    Stream<String> lines(String path, Map<String, String> headers) {
        try {
            var body = accepted(ask("GET", path, headers, null, STREAM_TIMEOUT)).body();
            return new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8)).lines()
                    .onClose(() -> close(body));
        } catch (IOException e) {
            throw away(e);
        }
    }

    private static void close(Closeable body) {
        try {
            body.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private SwarmException away(IOException cause) {
        return new SwarmException(ErrorCode.UNAVAILABLE, "the " + service + " does not answer at " + route.url()
                + route.trouble() + "; see: swarm status", cause);
    }

    private static SwarmException refusal(int status, byte[] body) throws IOException {
        var problem = Json.read(body);
        var code = CODES.get(status);
        return new SwarmException(
                code == null ? new ErrorCode(problem.path("code").asText("Refused"), Blame.USER) : code,
                problem.path("detail").asText(new String(body, StandardCharsets.UTF_8)));
    }

    @Override
    public void close() {
        route.close();
    }

    /** Reads an answer; {@code from} names its sender if it is not JSON. */
    public static JsonNode json(String from, byte[] answer) {
        try {
            return Json.read(answer);
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.INTERNAL, from + " answered something that is not JSON", e);
        }
    }
}
