package io.claudeflow.swarm.e2e;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A real Gitea, behind a proxy that can hold up the answer to a request. */
final class Gitea implements AutoCloseable {
    static final String VARIABLE = "SWARM_TEST_GITEA";

    /** It gets each method and path after Gitea has handled the request, and before the swarm has the answer. */
    volatile Consumer<String> afterRequest = _ -> {};

    private final Path folder;
    private final String direct;
    private final HttpServer proxy;
    private final HttpClient client = HttpClient.newBuilder()
            .proxy(HttpClient.Builder.NO_PROXY)
            .version(HttpClient.Version.HTTP_1_1)
            .build();

    Gitea(InetAddress address, Path folder, Terminal terminal) throws IOException {
        this.folder = folder;
        direct = terminal.value(LocalSwarm.REPOSITORY + "/qa/gitea/start " + folder + " " + address.getHostAddress());
        proxy = HttpServer.create(new InetSocketAddress(address, 0), 100);
        proxy.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        proxy.createContext("/", exchange -> {
            try (exchange) {
                forward(exchange);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        proxy.start();
    }

    private void forward(HttpExchange exchange) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(direct + exchange.getRequestURI()))
                .method(exchange.getRequestMethod(),
                        HttpRequest.BodyPublishers.ofByteArray(exchange.getRequestBody().readAllBytes()));
        Stream.of("Authorization", "Content-Type", "Content-Encoding", "Accept", "Git-Protocol")
                .filter(exchange.getRequestHeaders()::containsKey)
                .forEach(name -> request.header(name, exchange.getRequestHeaders().getFirst(name)));
        var answer = client.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
        afterRequest.accept(exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath());
        answer.headers().map().forEach((name, values) -> {
            if (!name.matches("(?i)content-length|transfer-encoding|connection")) {
                exchange.getResponseHeaders().put(name, values);
            }
        });
        exchange.sendResponseHeaders(answer.statusCode(), answer.body().length == 0 ? -1 : answer.body().length);
        exchange.getResponseBody().write(answer.body());
    }

    /** The token with which the swarm calls Gitea. */
    String swarmToken() {
        try {
            return Files.readString(folder.resolve("swarm.token"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Shell code. $FORGE is the address for the swarm, and $TOKEN its token. {@code repo NAME} pushes the present folder as the maintainer, and lets
     * the swarm write. {@code api USER METHOD PATH [JSON]} calls the API below the maintainer's repositories.
     */
    String functions() {
        return """
                FORGE=http://%s:%d/maintainer; export TOKEN=%s
                api() { curl -sS --noproxy '*' -u "$1:password" -X "$2" -H 'Content-Type: application/json' ${4:+-d "$4"} "%s/api/v1/repos/maintainer/$3"; }
                field() { python3 -c 'import json, sys; all = json.load(sys.stdin); print(eval(sys.argv[1]))' "$1"; }
                repo() { commit; git remote add origin %s/maintainer/$1.git; git push -q origin main 2>/dev/null; api maintainer PUT "$1/collaborators/swarm" '{"permission": "write"}'
                  # Gitea takes note of a first push in the background.
                  for _ in $(seq 300); do api maintainer GET "$1" | grep -q '"empty":false' && break; sleep 0.2; done; }
                pulls() { api maintainer GET "$1/pulls?state=all" | field '"pulls: " + " ".join(p["state"] for p in all) + "."'; }
                """
                .formatted(proxy.getAddress().getAddress().getHostAddress(), proxy.getAddress().getPort(),
                        swarmToken(), direct, direct.replace("://", "://maintainer:password@"));
    }

    @Override
    public void close() throws IOException {
        proxy.stop(0);
        client.close();
        var _ = new ProcessBuilder(LocalSwarm.REPOSITORY + "/qa/gitea/stop", folder.toString()).start().onExit().join();
    }
}
