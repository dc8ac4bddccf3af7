package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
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
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** A real Gitea, behind a proxy that can hold up the answer to a request. */
final class Gitea implements AutoCloseable {
    static final String VARIABLE = "SWARM_TEST_GITEA";
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The users that qa/gitea/start creates. The reader is a collaborator who may only read, and the stranger sees a repository because it is public. */
    enum User {
        SWARM,
        MAINTAINER,
        READER,
        STRANGER;

        String login() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    record PullRequest(String url, Text title, Text description, boolean draft, String branch) {}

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
        return token(User.SWARM);
    }

    private String token(User user) {
        try {
            return Files.readString(folder.resolve(user.login() + ".token"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Commits the terminal's folder, pushes it to a new repository of the maintainer, and lets the swarm write there. The remote is origin. */
    Repository publish(Terminal terminal, String name) {
        terminal.ok("commit; git remote add origin %s/maintainer/%s.git; git push -q origin main"
                .formatted(direct.replace("://", "://maintainer:password@"), name));
        return pushed(name);
    }

    /** The address below which the maintainer's repositories are, without the proxy. */
    String maintainerUrl() {
        return direct + "/maintainer";
    }

    /** Returns a repository that the maintainer has created by a push, and lets the swarm write there. */
    Repository pushed(String name) {
        var repository = new Repository(name);
        repository.letTheSwarmWrite();
        // Gitea takes note of a first push in the background.
        Awaitility.await("the first push to " + name).until(() -> !repository.get("").path("empty").asBoolean());
        return repository;
    }

    /** A repository of the maintainer. Its methods call Gitea's API without the proxy, as the maintainer unless they take a user. */
    final class Repository {
        private final String name;
        private String owner = "maintainer";

        private Repository(String name) {
            this.name = name;
        }

        /** The address for the swarm, which leads through the proxy. */
        String url() {
            return "http://%s:%d/maintainer/%s".formatted(proxy.getAddress().getAddress().getHostAddress(),
                    proxy.getAddress().getPort(), name);
        }

        void letTheSwarmWrite() {
            call(User.MAINTAINER, "PUT", "/collaborators/swarm", Map.of("permission", "write"));
        }

        /** Moves it to a new organisation that the swarm and the maintainer own. Its old address then redirects. */
        void letTheSwarmOwn() {
            var organisation = name + "-owners";
            var login = Map.of("Authorization", "token " + token(User.MAINTAINER));
            post("/api/v1/orgs", login, Map.of("username", organisation));
            var owners = send("GET", "/api/v1/orgs/" + organisation + "/teams", login, "").path(0).path("id");
            send("PUT", "/api/v1/teams/" + owners + "/members/swarm", login, "");
            call(User.MAINTAINER, "POST", "/transfer", Map.of("new_owner", organisation));
            owner = organisation;
        }

        void letTheReaderRead() {
            call(User.MAINTAINER, "PUT", "/collaborators/reader", Map.of("permission", "read"));
        }

        void revokeTheSwarmsAccess() {
            call(User.MAINTAINER, "DELETE", "/collaborators/swarm", Map.of());
        }

        PullRequest pullRequest(int number) {
            var pull = get("/pulls/" + number);
            return new PullRequest(pull.path("html_url").asText(), new Text("the title", pull.path("title").asText()),
                    new Text("the description", pull.path("body").asText()), pull.path("draft").asBoolean(),
                    pull.at("/head/ref").asText());
        }

        /** Has "open" or "closed" for each pull request that the repository has ever had. */
        List<String> pullRequestStates() {
            return get("/pulls?state=all").valueStream().map(pull -> pull.path("state").asText()).toList();
        }

        void closePullRequest(int number) {
            call(User.MAINTAINER, "PATCH", "/pulls/" + number, Map.of("state", "closed"));
        }

        /** Gitea merges no draft, which it knows by the title, and nothing while it is still looking for conflicts. */
        void mergePullRequest(int number) {
            call(User.MAINTAINER, "PATCH", "/pulls/" + number, Map.of("title", "Ready"));
            Awaitility.await("the merge")
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(
                            () -> call(User.MAINTAINER, "POST", "/pulls/" + number + "/merge", Map.of("Do", "merge")));
        }

        void createLabel(String label) {
            call(User.MAINTAINER, "POST", "/labels", Map.of("name", label, "color", "#00aabb"));
        }

        /** Returns the number of the new issue. */
        int openIssue(User author, String title, String text) {
            return call(author, "POST", "/issues", Map.of("title", title, "body", text)).path("number").asInt();
        }

        void editIssue(User author, int issue, String text) {
            call(author, "PATCH", "/issues/" + issue, Map.of("body", text));
        }

        void label(int issue, String label) {
            call(User.MAINTAINER, "POST", "/issues/" + issue + "/labels", Map.of("labels", List.of(label)));
        }

        List<String> labels(int issue) {
            return get("/issues/" + issue + "/labels").findValuesAsText("name");
        }

        /** Submits a review with a comment on a line of the new version of a file. */
        void requestChanges(User author, int pullRequest, String path, int line, String text) {
            call(author, "POST", "/pulls/" + pullRequest + "/reviews",
                    Map.of("event", "REQUEST_CHANGES", "body", "See the file.",
                            "comments", List.of(Map.of("path", path, "new_position", line, "body", text))));
        }

        /** Lets writers push to all branches, but not by force. */
        void addRuleForAllBranches() {
            call(User.MAINTAINER, "POST", "/branch_protections", Map.of("rule_name", "**", "enable_push", true));
        }

        /** Changes that rule. */
        void demandSignatures(boolean demanded) {
            call(User.MAINTAINER, "PATCH", "/branch_protections/**", Map.of("require_signed_commits", demanded));
        }

        void failStatus(String commit, String check, String description) {
            call(User.MAINTAINER, "POST", "/statuses/" + commit,
                    Map.of("state", "failure", "context", check, "description", description));
        }

        /** The token with which a runner registers for this repository. */
        String runnerToken() {
            return call(User.MAINTAINER, "POST", "/actions/runners/registration-token", Map.of()).path("token")
                    .asText();
        }

        void comment(User author, int issue, String text) {
            call(author, "POST", "/issues/" + issue + "/comments", Map.of("body", text));
        }

        List<String> commentsBy(User author, int issue) {
            return get("/issues/" + issue + "/comments").valueStream()
                    .filter(comment -> comment.at("/user/login").asText().equals(author.login()))
                    .map(comment -> comment.path("body").asText())
                    .toList();
        }

        private JsonNode get(String path) {
            return call(User.MAINTAINER, "GET", path, Map.of());
        }

        /** Fails the test unless Gitea accepts the request. */
        private JsonNode call(User user, String method, String path, Map<String, ?> body) {
            return send(method, "/api/v1/repos/" + owner + "/" + name + path,
                    Map.of("Authorization", "token " + token(user)),
                    body.isEmpty() ? "" : JSON.valueToTree(body).toString());
        }
    }

    /** Calls Gitea without the proxy, and fails the test unless it accepts the request. */
    JsonNode post(String path, Map<String, String> headers, Map<String, ?> body) {
        return send("POST", path, headers, JSON.valueToTree(body).toString());
    }

    private JsonNode send(String method, String path, Map<String, String> headers, String body) {
        var request = HttpRequest.newBuilder(URI.create(direct + path))
                .timeout(Duration.ofMinutes(1))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        headers.forEach(request::header);
        try {
            var answer = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
            assertTrue(answer.statusCode() < 300, () -> answer + ": " + answer.body());
            return JSON.readTree(answer.body());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted during " + method + " " + path, e);
        }
    }

    @Override
    public void close() throws IOException {
        proxy.stop(0);
        client.close();
        var _ = new ProcessBuilder(LocalSwarm.REPOSITORY + "/qa/gitea/stop", folder.toString()).start().onExit().join();
    }
}
