package io.claudeflow.swarm.e2e;

import com.sun.net.httpserver.BasicAuthenticator;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.claudeflow.swarm.kit.names.ServerAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** Serves the repositories in a folder by git's own HTTP backend, to clients with the token. Those below {@code public/} need none. */
final class GitServer implements AutoCloseable {
    static final String TOKEN = "git-token-5c1e";

    private final HttpServer server;

    GitServer(InetAddress address, Path folder) throws IOException {
        server = HttpServer.create(new InetSocketAddress(address, 0), 0);
        HttpHandler handler = exchange -> {
            try (exchange) {
                serve(exchange, folder);
            }
        };
        server.createContext("/public/", handler);
        server.createContext("/", handler).setAuthenticator(new BasicAuthenticator("git") {
            @Override
            public boolean checkCredentials(String user, String password) {
                return password.equals(TOKEN);
            }
        });
        server.start();
    }

    String url() {
        return "http://"
                + ServerAddress.at(server.getAddress().getAddress().getHostAddress(), server.getAddress().getPort());
    }

    private static void serve(HttpExchange exchange, Path folder) throws IOException {
        var builder = new ProcessBuilder("git", "http-backend");
        var variables = builder.environment();
        exchange.getRequestHeaders()
                .forEach((name, values) -> variables.put("HTTP_" + name.toUpperCase(Locale.ROOT).replace('-', '_'),
                        values.getFirst()));
        variables.putAll(Map.of("GIT_PROJECT_ROOT", folder.toString(), "GIT_HTTP_EXPORT_ALL", "1", "REMOTE_USER", "git",
                "REQUEST_METHOD", exchange.getRequestMethod(),
                "PATH_INFO", exchange.getRequestURI().getPath(), "QUERY_STRING",
                Objects.toString(exchange.getRequestURI().getQuery(), ""), "CONTENT_TYPE",
                variables.getOrDefault("HTTP_CONTENT_TYPE", "")));
        var backend = builder.start();
        try (var request = backend.getOutputStream()) {
            exchange.getRequestBody().transferTo(request);
        }
        var answer = new String(backend.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1).split("\r\n\r\n",
                2);
        answer[0].lines()
                .map(line -> line.split(": ", 2))
                .forEach(header -> exchange.getResponseHeaders().add(header[0], header[1]));
        exchange.sendResponseHeaders(answer[0].contains("Status:") ? 404 : 200, 0);
        exchange.getResponseBody().write(answer[1].getBytes(StandardCharsets.ISO_8859_1));
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
