package io.claudeflow.swarm.forges.adapter;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.claudeflow.swarm.forges.contract.Reviewers;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the mocks of GitHub and GitLab share: tokens, pages, ETags, and the real git program behind HTTP. With the system property
 * {@code forge.exchanges}, it appends each exchange with the API to that file, so that it can be checked against the OpenAPI descriptions.
 */
abstract class MockServer implements HttpTestServer {
    /** A token may have any text before the one that {@link #token} returns, so that a user can have several. */
    static final List<String> USERS = List.of("swarm", "maintainer", "stranger", "robot", "app");
    /** The users that the server marks as programs. */
    static final List<String> BOTS = List.of("robot", "app");

    /** The method, the address and the status of each exchange. */
    final List<String> log = new CopyOnWriteArrayList<>();
    /** Answers in the place of the server. */
    volatile Function<Request, Optional<Response>> interceptor = _ -> Optional.empty();
    /** Small, so that most lists have several pages. */
    volatile int maxPageSize = 2;

    private final Map<String, MockRepository> repositories = new ConcurrentHashMap<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpServer server;
    private final Path folder;
    private final String owner;

    /** @param user empty without a valid token */
    record Request(String method, String path, Map<String, String> query, JsonNode body, String user,
            boolean readOnly) {
        String parameter(String name) {
            return query.getOrDefault(name, "");
        }

        String field(String name) {
            return body.path(name).asText();
        }
    }

    record Response(int status, Map<String, String> headers, Object body) {
        static Response of(int status, Object body) {
            return new Response(status, Map.of(), body);
        }

        static Response error(int status, String message) {
            return of(status, Map.of("message", message));
        }
    }

    /** @param owner the path that comes before the name of a repository */
    MockServer(Path folder, String owner) throws IOException {
        this.folder = Files.createDirectories(folder);
        this.owner = owner;
        server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    }

    abstract Response api(Request request);

    /** Whether a 304 has the headers that the whole answer would have had. */
    boolean repeatsHeaders() {
        return false;
    }

    MockServer start() {
        server.setExecutor(threads);
        server.createContext("/", exchange -> {
            try (exchange) {
                serve(exchange);
            }
        });
        server.start();
        return this;
    }

    int port() {
        return server.getAddress().getPort();
    }

    String origin() {
        return "http://127.0.0.1:" + port();
    }

    MockRepository repository(String name) {
        return Objects.requireNonNull(repositories.get(name), name);
    }

    Response page(Request request, Stream<?> all) {
        var items = all.toList();
        int size = Math.min(maxPageSize, Integer.parseInt(request.query().getOrDefault("per_page", "20")));
        long page = Long.parseLong(request.query().getOrDefault("page", "1"));
        var next = new TreeMap<>(request.query());
        next.put("page", String.valueOf(page + 1));
        var query = next.entrySet()
                .stream()
                .map(entry -> entry.getKey() + "=" + RestApi.encode(entry.getValue()))
                .collect(Collectors.joining("&"));
        // The link names a closed port, as that of a server does which does not know its public address.
        return new Response(200,
                page * size < items.size()
                        ? Map.of("Link", "<http://127.0.0.1:1/list?" + query + ">; rel=\"next\"")
                        : Map.of(),
                items.stream().skip((page - 1) * size).limit(size).toList());
    }

    /** A page whose items are in a field of an object. */
    Response page(Request request, String field, Stream<?> all) {
        var page = page(request, all);
        return new Response(200, page.headers(), Map.of(field, page.body()));
    }

    private void serve(HttpExchange exchange) throws IOException {
        var uri = exchange.getRequestURI();
        var query = new HashMap<String, String>();
        Stream.of(Objects.toString(uri.getRawQuery(), "").split("&", -1))
                .map(pair -> pair.split("=", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> query.put(pair[0], URLDecoder.decode(pair[1], UTF_8)));
        var login = Objects.toString(exchange.getRequestHeaders().getFirst("Authorization"), "");
        var token = login.startsWith("Basic ")
                ? new String(Base64.getDecoder().decode(login.substring(6)), UTF_8).replaceFirst(".*:", "")
                : login.replace("Bearer ", "");
        boolean readOnly = token.equals(readOnlyToken());
        var user = readOnly
                ? "swarm"
                : USERS.stream().filter(name -> token.endsWith(token(name))).findFirst().orElse("");
        boolean git = uri.getPath().contains(".git/");
        var request = new Request(exchange.getRequestMethod(), uri.getRawPath(), query,
                git ? MissingNode.getInstance() : Reply.JSON.readTree(exchange.getRequestBody()), user, readOnly);
        var response = interceptor.apply(request).orElseGet(() -> git ? git(request, exchange) : recorded(request));
        var body = response.body() instanceof byte[] bytes ? bytes : Reply.JSON.writeValueAsBytes(response.body());
        var tag = "W/\"" + Arrays.hashCode(body) + "\"";
        boolean unchanged = response.status() == 200
                && tag.equals(exchange.getRequestHeaders().getFirst("If-None-Match"));
        exchange.getResponseHeaders().set("ETag", tag);
        exchange.getResponseHeaders().set("Connection", "close");
        log.add(request.method() + " " + uri + " " + (unchanged ? 304 : response.status()));
        if (!unchanged || repeatsHeaders()) {
            response.headers().forEach(exchange.getResponseHeaders()::set);
        }
        if (unchanged) {
            exchange.sendResponseHeaders(304, -1);
            return;
        }
        exchange.sendResponseHeaders(response.status(), body.length);
        exchange.getResponseBody().write(body);
    }

    private synchronized Response recorded(Request request) {
        var response = api(request);
        var file = System.getProperty("forge.exchanges");
        if (file != null) {
            try {
                Files.writeString(Path.of(file),
                        Reply.JSON.valueToTree(Map.of("request", request, "response", response)) + "\n",
                        StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return response;
    }

    private Response git(Request request, HttpExchange exchange) {
        if (request.user().isEmpty()) {
            return new Response(401, Map.of("WWW-Authenticate", "Basic realm=\"git\""), "");
        }
        boolean advertises = request.path().endsWith("/info/refs");
        var service = advertises ? request.parameter("service") : request.path().replaceFirst(".*/", "");
        if (service.equals("git-receive-pack") && (request.readOnly() || request.user().equals("stranger"))) {
            return new Response(403, Map.of("Content-Type", "text/plain"),
                    "Write access to repository not granted.".getBytes(UTF_8));
        }
        var command = new ArrayList<>(
                List.of("git", "-c", "receive.fsckObjects=true", service.substring(4), "--stateless-rpc", "."));
        var output = new ByteArrayOutputStream();
        if (advertises) {
            command.add("--advertise-refs");
            output.writeBytes("%04x# service=%s\n0000".formatted(service.length() + 15, service).getBytes(UTF_8));
        }
        output.writeBytes(Programs.run(repository(request.path().replaceFirst(".*/([^/]+)\\.git/.*", "$1")).folder,
                exchange.getRequestBody(),
                Map.of("GIT_PROTOCOL", Objects.toString(exchange.getRequestHeaders().getFirst("Git-Protocol"), "")),
                command));
        return new Response(200,
                Map.of("Content-Type", "application/x-" + service + (advertises ? "-advertisement" : "-result")),
                output.toByteArray());
    }

    @Override
    public String create(String repository) {
        Programs.text(folder, "git", "init", "-q", "--bare", "-b", "main", repository);
        addWithoutGit(repository);
        Programs.text(folder.resolve(repository), "git", "config", "uploadpack.allowFilter", "true");
        return origin() + owner + "/" + repository;
    }

    /** Enough for tests that only use the API. */
    MockRepository addWithoutGit(String name) {
        return repositories.computeIfAbsent(name, _ -> new MockRepository(folder.resolve(name)));
    }

    @Override
    public String token(String user) {
        return "secret-of-" + user;
    }

    @Override
    public String readOnlyToken() {
        return "secret-for-reading";
    }

    @Override
    public synchronized void configure(String repository, String setting, boolean value) {
        repository(repository).settings.put(setting, value);
    }

    @Override
    public synchronized void closePullRequest(String repository, long number) {
        repository(repository).item(number).open = false;
    }

    @Override
    public synchronized void mergePullRequest(String repository, long number) {
        closePullRequest(repository, number);
        repository(repository).item(number).merged = true;
    }

    @Override
    public synchronized String pullRequestTitle(String repository, long number) {
        return repository(repository).item(number).title;
    }

    @Override
    public synchronized boolean isDraft(String repository, long number) {
        return repository(repository).item(number).draft;
    }

    @Override
    public synchronized long openIssue(String repository, String title) {
        return repository(repository).add(title, "text").number;
    }

    @Override
    public synchronized void label(String repository, long issue) {
        var item = repository(repository).item(issue);
        item.labels.add("swarm");
        item.add("labeled", "maintainer", "swarm");
    }

    @Override
    public synchronized void unlabel(String repository, long issue) {
        repository(repository).item(issue).labels.remove("swarm");
    }

    @Override
    public synchronized void closeIssue(String repository, long issue) {
        repository(repository).item(issue).open = false;
    }

    @Override
    public synchronized void edit(String repository, long issue, String field, String value) {
        var item = repository(repository).item(issue);
        if (field.equals("title")) {
            item.title = value;
        } else {
            item.body = value;
        }
        item.add(field, "stranger", value);
    }

    @Override
    public void editPullRequest(String repository, long number, String description) {
        edit(repository, number, "body", description);
    }

    @Override
    public synchronized void dismissLastReview(String repository, long number) {
        var item = repository(repository).item(number);
        item.dismissed.add(item.events("APPROVE", "REQUEST_CHANGES").toList().getLast().id());
    }

    @Override
    public synchronized void ruleForAllBranches(String name, boolean demandsSignatures) {
        var repository = repository(name);
        Programs.text(repository.folder, "git", "config", "receive.denyNonFastForwards", "true");
        repository.generalRules.add(Map.of("type", "non_fast_forward"));
        if (demandsSignatures) {
            repository.generalRules.add(Map.of("type", "required_signatures"));
            repository.pushRule.put("reject_unsigned_commits", true);
        }
    }

    @Override
    public Reviewers reviewers() {
        return new MockReviewers(this);
    }

    @Override
    public void stop() {
        server.stop(0);
        threads.shutdownNow();
    }
}
