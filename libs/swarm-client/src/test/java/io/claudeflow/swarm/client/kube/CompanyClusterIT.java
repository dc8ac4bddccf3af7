package io.claudeflow.swarm.client.kube;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.http.Json;
import io.claudeflow.swarm.client.selection.KubeTarget;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.local.pki.CertificateAuthority;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.PemTrustOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The fields of a kubeconfig, against a server on loopback that answers with what it has seen of the client. */
class CompanyClusterIT {
    private static final Vertx VERTX = Vertx.vertx();
    private static final CertificateAuthority CA = CertificateAuthority.create("test");
    private static final String V1 = "client.authentication.k8s.io/v1";
    private static final String EXEC = "exec: {apiVersion: " + V1 + ", command: ./plugin, interactiveMode: IfAvailable";
    private static final String TRUST = "certificate-authority: ca.crt, tls-server-name: api";
    /** Returns a new token with each run. */
    private static final String COUNTING = "echo >> \"$0.runs\"; status='\"token\":\"t'$(($(wc -l < \"$0.runs\")))'\"'";

    private final Set<String> refused = ConcurrentHashMap.newKeySet();
    private final Map<String, String> variables = new HashMap<>();
    @TempDir
    private Path folder = Path.of("");
    private int port;
    private String host = "127.0.0.1";

    @BeforeEach
    void start() throws IOException {
        Files.writeString(folder.resolve("ca.crt"), CA.certificatePem());
        var options = new HttpServerOptions().setSsl(true)
                .setKeyCertOptions(CA.server("api", List.of("api")).options())
                .setClientAuth(ClientAuth.REQUEST)
                .setTrustOptions(new PemTrustOptions().addCertValue(Buffer.buffer(CA.certificatePem())))
                .setWebSocketSubProtocols(List.of("v4.channel.k8s.io"));
        port = VERTX.createHttpServer(options).requestHandler(this::answer).listen(0, host).await().actualPort();
    }

    @AfterAll
    static void stop() {
        VERTX.close().await();
    }

    private void answer(HttpServerRequest request) {
        var seen = JsonObject.of("client", client(request), "port", request.remoteAddress().port(), "items",
                List.of(Map.of("metadata", Map.of("name", "pod"))));
        request.headers().names().forEach(name -> seen.put(name, String.join("|", request.headers().getAll(name))));
        boolean known = !refused.contains(String.valueOf(request.getHeader("Authorization")));
        if (known && request.uri().endsWith("/pods/pod/portforward?ports=80")) {
            request.toWebSocket().onSuccess(socket -> {
                socket.binaryMessageHandler(
                        message -> socket.writeBinaryMessage(message).onFailure(Throwable::printStackTrace));
                socket.writeBinaryMessage(Buffer.buffer(new byte[]{0, 80, 0}))
                        .compose(_ -> socket.writeBinaryMessage(Buffer.buffer(new byte[]{1, 80, 0})))
                        .onFailure(Throwable::printStackTrace);
            }).onFailure(Throwable::printStackTrace);
        } else {
            request.response()
                    .setChunked(true)
                    .setStatusCode(known ? 200 : 401)
                    .end(seen.encode())
                    .onFailure(Throwable::printStackTrace);
        }
    }

    private static String client(HttpServerRequest request) {
        try {
            return request.sslSession().getPeerPrincipal().getName();
        } catch (SSLPeerUnverifiedException e) {
            return "";
        }
    }

    /** The user and the cluster are in different files. */
    private KubeApi open(String cluster, String user) throws IOException {
        Files.writeString(folder.resolve("a"), """
                current-context: c
                contexts: [{name: c, context: {cluster: c, user: u}}]
                clusters: [{name: c, cluster: {server: "https://%s:%d", %s}}]
                """.formatted(host, port, cluster));
        Files.writeString(folder.resolve("b"), "users: [{name: u, user: {" + user + "}}]");
        variables.put("KUBECONFIG", "a:b");
        return KubeApi.open(KubeTarget.choose(Caller.of(Listener.SILENT, variables, folder), null, null, null));
    }

    private JsonNode seen(String cluster, String user) throws IOException {
        try (var api = open(cluster, user)) {
            return api.get("api");
        }
    }

    private static String token(KubeApi api) {
        return api.get("api").path("Authorization").asText();
    }

    private void plugin(String script) throws IOException {
        var file = Files.writeString(folder.resolve("plugin"), "#!/bin/sh\n" + script
                + "\nprintf '{\"kind\":\"ExecCredential\",\"apiVersion\":\"" + V1 + "\",\"status\":{%s}}' \"$status\"");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void aPluginGetsItsArgumentsVariablesAndClusterAndMayWriteToStandardError() throws IOException {
        plugin("echo 'Enter the code' >&2; echo \"$KUBERNETES_EXEC_INFO\" > \"$0.info\"; status='\"token\":\"'\"$1 $A $B\"'\"'");
        variables.putAll(Map.of("A", "shell", "B", "shell"));
        var seen = seen(TRUST + ", extensions: [{name: client.authentication.k8s.io/exec, extension: {audience: x}}]",
                EXEC + ", provideClusterInfo: true, args: ['a  $b'], env: [{name: B, value: own}]}");
        assertEquals("Bearer a  $b shell own", seen.path("Authorization").asText());
        var cluster = Json.read(Files.readAllBytes(folder.resolve("plugin.info"))).at("/spec/cluster");
        assertEquals("x", cluster.at("/config/audience").asText());
        assertEquals("api", cluster.path("tls-server-name").asText());
        assertEquals(CA.certificatePem(), new String(cluster.path("certificate-authority-data").binaryValue(), UTF_8));
    }

    @Test
    void aRefusedTokenIsRenewedOnceForRequestsAndStreams() throws IOException {
        plugin(COUNTING);
        try (var api = open(TRUST, EXEC + "}")) {
            assertEquals("Bearer t1", token(api));
            assertEquals("Bearer t1", token(api));
            refused.add("Bearer t1");
            assertEquals("Bearer t2", token(api));
            refused.add("Bearer t2");
            try (var watch = api.stream("api", "*/*")) {
                assertEquals("Bearer t3", Json.read(watch.readAllBytes()).path("Authorization").asText());
            }
            refused.addAll(List.of("Bearer t3", "Bearer t4"));
            assertThrows(SwarmException.class, () -> token(api));
        }
    }

    @Test
    void anExpiredCertificateOfAPluginIsReplaced() throws IOException {
        plugin("status=$(cat \"$0.status\")");
        try (var api = open(TRUST, EXEC + "}")) {
            for (var name : List.of("ann", "bob")) {
                var own = CA.client(name, List.of());
                var status = JsonObject.of("clientCertificateData", own.certificatePem(), "clientKeyData",
                        own.privateKeyPem(), "expirationTimestamp", "2020-01-01T00:00:00+01:00").encode();
                Files.writeString(folder.resolve("plugin.status"), status.substring(1, status.length() - 1));
                assertEquals("CN=" + name, api.get("api").path("client").asText());
            }
        }
    }

    @Test
    void aTokenFileIsReadAgainAndAPluginIsNotNeededThen() throws IOException {
        Files.writeString(folder.resolve("token"), "one\n");
        try (var api = open(TRUST, "tokenFile: token, " + EXEC + "}")) {
            assertEquals("Bearer one", token(api));
            refused.add("Bearer one");
            Files.writeString(folder.resolve("token"), "two\n");
            assertEquals("Bearer two", token(api));
        }
    }

    @Test
    void aValidTokenOfTheOidcProviderIsUsed() throws IOException {
        var token = "e30." + Base64.getEncoder().encodeToString("{\"exp\":2140000000}".getBytes(UTF_8)) + ".c2ln";
        assertEquals("Bearer " + token, seen(TRUST, "auth-provider: {name: oidc, config: {id-token: " + token + "}}")
                .path("Authorization")
                .asText());
    }

    @Test
    void theUserActsAsAnotherOne() throws IOException {
        var seen = seen(TRUST, "token: t, as: ann, as-uid: '7', as-groups: [a, b], as-user-extra: {x.io/y: [c, d]}");
        assertEquals(List.of("ann", "7", "a|b", "c|d"), List.of("User", "Uid", "Group", "Extra-x.io%2Fy")
                .stream()
                .map(name -> seen.path("Impersonate-" + name).asText())
                .toList());
    }

    @Test
    void requestsShareAConnection() throws IOException {
        try (var api = open("insecure-skip-tls-verify: true", "")) {
            assertEquals(api.get("api").path("port"), api.get("api").path("port"));
        }
    }

    @Test
    void withoutAnAuthorityThoseOfTheSystemApply() throws IOException {
        assertThrows(SwarmException.class, () -> seen("tls-server-name: api", ""));
        variables.put("SSL_CERT_FILE", folder.resolve("ca.crt").toString());
        assertTrue(seen("tls-server-name: api", "").has("Host"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "https", "socks5", "HTTPS_PROXY"})
    void requestsAndPortForwardsGoThroughTheProxyWithRenewedTokens(String kind) throws IOException {
        var proxy = new LoopbackProxy(VERTX, new NetServerOptions().setSsl(kind.equals("https"))
                .setKeyCertOptions(CA.server("proxy", List.of("127.0.0.1")).options()), port);
        var address = "ann:p%40ss@127.0.0.1:" + proxy.port;
        variables.put(kind, address);
        host = "cluster.invalid";
        plugin(COUNTING);
        var data = new byte[70_000];
        new Random(1).nextBytes(data);
        try (var api = open(TRUST + (kind.equals("HTTPS_PROXY") ? "" : ", proxy-url: '" + kind + "://" + address + "'"),
                EXEC + "}");
                var forward = api.forward("default", "service", 80, "")) {
            refused.add("Bearer t1");
            try (var socket = new Socket(InetAddress.getLoopbackAddress(), forward.port())) {
                socket.getOutputStream().write(data);
                assertArrayEquals(data, socket.getInputStream().readNBytes(data.length), forward::trouble);
            }
        }
        var received = String.join("", proxy.received);
        assertTrue(received.contains(host)
                && received.contains(kind.equals("socks5") ? "\3ann\4p@ss" : "Basic YW5uOnBAc3M="), received);
        assertFalse(received.contains("Bearer"), received);
    }

    @ParameterizedTest
    @CsvSource({"a.corp, '', true", "a.corp, corp, false", "a.corp, .corp, false", "a.corp, .a.corp, true",
        "a.corp, *, false",
        "a.corp, a.corp:1, true", "10.1.2.3, 10.0.0.0/8, false", "localhost, '', false", "127.0.0.2, '', false",
        "[::1], '', false"})
    void noProxyExemptsAServerFromTheVariableButNotFromProxyUrl(String server, String exempt, boolean proxied) {
        var url = URI.create("https://" + server);
        var settings = Map.of("https_proxy", "proxy:1", "no_proxy", exempt);
        assertEquals(proxied, ClusterProxy.choose("", url, settings).isPresent());
        assertTrue(ClusterProxy.choose("http://proxy", url, settings).isPresent());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            certificate-authority: ca.crt | token: t | tls-server-name
            certificate-authority: gone | token: t | certificate-authority names
            certificate-authority: b | token: t | certificate-authority has to contain
            certificate-authority: ca.crt, insecure-skip-tls-verify: true | token: t | insecure-skip-tls-verify
            proxy-url: ftp://ann:secret@proxy | token: t | proxy-url has to be
            a: b | as-groups: [a] | as-groups
            a: b | tokenFile: gone | tokenFile names
            a: b | client-certificate: ca.crt | client-key
            a: b | client-certificate: ca.crt, client-key: b | client-key
            a: b | auth-provider: {name: gcp} | auth-provider 'gcp'
            a: b | exec: {command: ./plugin} | exec.apiVersion
            a: b | exec: {command: ./plugin, apiVersion: V1} | exec.interactiveMode
            a: b | exec: {command: ./gone, apiVersion: V1beta1, installHint: Install it.} | Install it.
            a: b | exec: {command: ./plugin, apiVersion: V1beta1} | answered with the apiVersion
            a: b | exec: {command: ./plugin, apiVersion: V1, interactiveMode: Never} | status.token
            a: b | exec: {command: ./plugin, apiVersion: V1beta1, args: [exit, '3']} | exit code 3
            a: b | exec: {command: ./plugin, apiVersion: V1beta1, args: [echo, secret]} | not an ExecCredential
            """)
    void aFailureNamesItsFieldAndNoSecret(String cluster, String user, String expected) throws IOException {
        plugin("\"$@\"");
        var message = String
                .valueOf(assertThrows(SwarmException.class, () -> seen(cluster, user.replace("V1", V1))).getMessage());
        assertTrue(message.contains(expected) && !message.contains("secret"), message);
    }
}
