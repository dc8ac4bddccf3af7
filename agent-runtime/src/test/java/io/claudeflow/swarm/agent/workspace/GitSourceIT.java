package io.claudeflow.swarm.agent.workspace;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.BasicAuthenticator;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.claudeflow.swarm.workspace.files.ZipFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fetches with the real git program from a server that demands a token. A second server only records what it is sent. */
class GitSourceIT {
    private static final String TOKEN = "token-5c1e";
    private static final String PATH = Objects.requireNonNull(System.getenv("PATH"));

    private final Path folder;
    private final Path archive;
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final HttpServer other = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final List<String> seenByOther = new CopyOnWriteArrayList<>();

    GitSourceIT(@TempDir Path folder) throws IOException {
        this.folder = folder;
        archive = folder.resolve("files.zip");
        server.createContext("/", this::serve).setAuthenticator(new BasicAuthenticator("git") {
            @Override
            public boolean checkCredentials(String user, String password) {
                return password.equals(TOKEN);
            }
        });
        server.createContext("/moved",
                exchange -> answer(exchange, 301, "Location", url(other) + exchange.getRequestURI()));
        other.createContext("/", exchange -> {
            seenByOther
                    .add(exchange.getRequestURI().getPath() + " " + exchange.getRequestHeaders().get("Authorization"));
            answer(exchange, 401, "WWW-Authenticate", "Basic realm=\"other\"");
        });
        server.start();
        other.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
        other.stop(0);
    }

    @Test
    void submodulesOnTheSameServerAreFetchedAndTheTokenGoesNowhereElse() throws IOException {
        var deep = repository("deep", "deep.txt");
        var lib = repository("lib", "lib.txt", "inner " + deep + " ../deep");
        var shop = repository("shop", "shop.txt", "vendor/größe " + lib + " " + url(server) + "/lib",
                "far " + lib + " " + url(other) + "/lib", "moved " + lib + " ../moved",
                "gone " + "1".repeat(40) + " ../lib",
                "supplied " + lib + " ../lib");

        var fetched = fetch(TOKEN);

        var index = ZipFiles.index(archive);
        assertEquals(shop, fetched.commit());
        assertEquals(Set.of(".gitmodules", "shop.txt", "vendor/größe/.gitmodules", "vendor/größe/lib.txt",
                "vendor/größe/inner/deep.txt"), index.files().keySet());
        assertEquals(List.of("far/", "gone/", "moved/", "supplied/"), index.emptyFolders());
        assertEquals(List.of("/moved/info/refs null"), seenByOther);

        var notes = RepositoryNotes.of("", index.files(), fetched.submodules());
        assertEquals(3, notes.warnings().size(), notes.warnings()::toString);
        assertTrue(
                notes.warnings()
                        .getLast()
                        .contains("[\"far\"] were not fetched, so their folders are empty: it is on another server"),
                notes.warnings()::toString);
        assertEquals(List.of("[\"vendor/größe\",\"vendor/größe/inner\"]", "[\"far\",\"gone\",\"moved\"]"),
                notes.forModel().stream().map(note -> note.replaceAll(".*(\\[.*]).*", "$1").replace(" ", "")).toList());
    }

    @Test
    void aRepositoryWithoutSubmodulesHasNoNotesAndAWrongTokenIsNamed() throws IOException {
        repository("shop", "shop.txt");

        var submodules = fetch(TOKEN).submodules();

        assertEquals(new RepositoryNotes(List.of(), List.of()),
                RepositoryNotes.of("", ZipFiles.read(archive), submodules));
        var message = String.valueOf(assertThrows(IOException.class, () -> fetch("wrong")).getMessage());
        assertTrue(message.endsWith("check the Secret in git.secretRef"), message);
    }

    @Test
    void anEmptyRepositoryIsNamedAsOne() throws IOException {
        git(Map.of("GIT_DIR", folder.resolve("shop").toString()), new byte[0], "init", "--bare", "--template=");

        assertEquals("the repository is empty; push a first commit to it",
                assertThrows(IOException.class, () -> fetch(TOKEN)).getMessage());
    }

    private GitSource.Fetched fetch(String token) throws IOException {
        var source = new GitSource.Source(url(server) + "/shop", Map.of("password", token.getBytes(UTF_8)),
                "supplied"::equals);
        return new GitSource(PATH, Map.of(), Map.of()).fetch(source, "main", archive, () -> true);
    }

    /**
     * Creates a repository with one commit, and returns that.
     *
     * @param submodules each with its path, its commit and its address
     */
    private String repository(String name, String file, String... submodules) throws IOException {
        var changes = new StringBuilder("M 100644 inline " + file + "\ndata 0\n");
        var settings = new StringBuilder();
        for (var submodule : submodules) {
            var parts = submodule.split(" ", 3);
            changes.append("M 160000 %s %s\n".formatted(parts[1], parts[0]));
            settings.append("[submodule \"%s\"]\npath = %s\nurl = %s\n".formatted(parts[0], parts[0], parts[2]));
        }
        if (submodules.length > 0) {
            changes.append("M 100644 inline .gitmodules\ndata <<END\n").append(settings).append("END\n");
        }
        var gitDir = Map.of("GIT_DIR", folder.resolve(name).toString());
        git(gitDir, new byte[0], "init", "--bare", "--template=", "--initial-branch=main");
        git(gitDir, ("commit refs/heads/main\ncommitter P <p@example.com> 0 +0000\ndata 0\n" + changes).getBytes(UTF_8),
                "fast-import", "--quiet");
        return git(gitDir, new byte[0], "rev-parse", "main").strip();
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            var headers = exchange.getRequestHeaders();
            var answer = git(Map.of("GIT_PROJECT_ROOT", folder.toString(), "GIT_HTTP_EXPORT_ALL", "1", "GIT_PROTOCOL",
                    "version=2", "REQUEST_METHOD", exchange.getRequestMethod(), "PATH_INFO",
                    exchange.getRequestURI().getPath(), "QUERY_STRING",
                    Objects.toString(exchange.getRequestURI().getQuery(), ""),
                    "CONTENT_TYPE", Objects.toString(headers.getFirst("Content-Type"), ""), "HTTP_CONTENT_ENCODING",
                    Objects.toString(headers.getFirst("Content-Encoding"), "")),
                    exchange.getRequestBody().readAllBytes(),
                    "http-backend").split("\r\n\r\n", 2);
            answer[0].lines()
                    .map(line -> line.split(": ", 2))
                    .forEach(header -> exchange.getResponseHeaders().add(header[0], header[1]));
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(answer[1].getBytes(ISO_8859_1));
        }
    }

    private static void answer(HttpExchange exchange, int status, String header, String value) throws IOException {
        try (exchange) {
            exchange.getResponseHeaders().add(header, value);
            exchange.sendResponseHeaders(status, -1);
        }
    }

    private static String git(Map<String, String> variables, byte[] input, String... arguments) throws IOException {
        var command = new ArrayList<>(List.of(arguments));
        command.addFirst("git");
        var builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().clear();
        builder.environment().putAll(Map.of("PATH", PATH, "GIT_CONFIG_NOSYSTEM", "1"));
        builder.environment().putAll(variables);
        var process = builder.start();
        try (var stdin = process.getOutputStream()) {
            stdin.write(input);
        }
        return new String(process.getInputStream().readAllBytes(), ISO_8859_1);
    }

    private static String url(HttpServer server) {
        return "http://" + server.getAddress().getAddress().getHostAddress() + ":" + server.getAddress().getPort();
    }
}
