package io.claudeflow.swarm.forges.adapter;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A GitHub Enterprise Server with fine-grained tokens. */
final class MockGitHub extends MockServer {
    private static final Pattern REPOSITORY = Pattern.compile("/api/v3/repos/maintainer/([^/]+)(.*)");

    private static final Map<String, String> STATES = Map.of("APPROVE", "APPROVED", "REQUEST_CHANGES",
            "CHANGES_REQUESTED", "COMMENT", "COMMENTED");

    /** Stands for the many addresses of a repository, which give a real pull request about 20 KB. */
    private static final String BULK = IntStream.range(0, 150)
            .mapToObj(number -> "https://api.github.invalid/repos/maintainer/shop/resource" + number * 7_919)
            .collect(Collectors.joining(" "));

    MockGitHub(Path folder) throws IOException {
        super(folder, "/maintainer");
    }

    @Override
    Response api(MockServer.Request request) {
        if (request.user().isEmpty()) {
            return new Response(401, Map.of("X-GitHub-Enterprise-Version", "3.17.0"),
                    Map.of("message", "Bad credentials"));
        }
        if (request.path().equals("/api/v3/user")) {
            return BOTS.contains(request.user())
                    ? Response.error(403, "Resource not accessible by integration")
                    : Response.of(200, user(request.user()));
        }
        if (request.path().startsWith("/api/v3/users/")) {
            var name = request.path().replaceFirst(".*/", "");
            return Response.of(200,
                    USERS.contains(name) ? user(name) : Map.of("id", 99, "login", name, "type", "Organization"));
        }
        if (request.field("query").contains("viewer {")) {
            return Response.of(200,
                    Map.of("data", Map.of("viewer", Map.of("databaseId", USERS.indexOf(request.user()) + 1))));
        }
        if (request.path().equals("/api/graphql")) {
            return Response.of(200, Map.of("data", query(request.field("query"), request.body().path("variables"))));
        }
        var path = REPOSITORY.matcher(request.path());
        if (!path.matches()) {
            return Response.error(404, "Not Found");
        }
        if (request.readOnly() && !request.method().equals("GET")) {
            return Response.error(403, "Resource not accessible by personal access token");
        }
        return route(request, path.group(1), path.group(2));
    }

    private Map<String, ?> query(String query, JsonNode variables) {
        var repository = repository(variables.path("name").asText());
        if (query.contains("refUpdateRule")) {
            return Map.of("repository", Map.of("ref", Map.of("refUpdateRule", repository.olderRule)));
        }
        var item = repository.item(variables.path("number").asLong());
        if (query.contains("reviewThreads")) {
            int start = variables.path("after").asInt();
            var threads = item.threads.stream()
                    .skip(start)
                    .limit(maxPageSize)
                    .map(thread -> Map.of("isResolved", item.resolved.contains(thread.id()), "comments",
                            Map.of("nodes", List.of(Map.of("fullDatabaseId", String.valueOf(thread.id()))))));
            var page = Map.of("hasNextPage", start + maxPageSize < item.threads.size(), "endCursor",
                    String.valueOf(start + maxPageSize));
            return Map.of("repository", Map.of("pullRequest",
                    Map.of("reviewThreads", Map.of("nodes", threads.toList(), "pageInfo", page))));
        }
        var edits = item.events("body").toList();
        return Map.of("repository", Map.of("item", Reply.JSON.createObjectNode()
                .put("lastEditedAt", edits.isEmpty() ? null : time(edits.getLast().time()))));
    }

    private Response route(MockServer.Request request, String name, String path) {
        var repository = repository(name);
        long number = Long.parseLong("0" + path.replaceFirst("(?:/(?:pulls|issues|issues/comments)/(\\d+))?.*", "$1"));
        var last = URLDecoder.decode(path.replaceFirst(".*/", ""), UTF_8);
        return switch (request.method() + " "
                + path.replaceAll("(?<=/(collaborators|branches|commits|labels|contents)/)[^/]+|\\d+", "N")) {
            case "GET " -> Response.of(200,
                    Map.of("full_name", "maintainer/" + name, "owner", user("maintainer"), "default_branch", "main",
                            "archived", repository.has("archived"), "has_issues", repository.has("has_issues"),
                            "has_pull_requests", repository.has("has_pull_requests")));
            case "GET /pulls" -> page(request, repository.pullRequests(request.parameter("state").equals("open"))
                    .filter(item -> List.of("", "maintainer:" + item.branch).contains(request.parameter("head")))
                    .map(this::pull));
            case "GET /pulls/N" -> {
                if (number > repository.items.size()) {
                    yield Response.error(404, "Not Found");
                }
                var json = pull(repository.item(number));
                json.put("mergeable", !repository.item(number).conflicts());
                yield Response.of(200, json);
            }
            case "GET /pulls/N/reviews" -> page(request,
                    repository.item(number)
                            .events(STATES.keySet().toArray(String[]::new))
                            .map(event -> Map.of("id", event.id(), "user", user(event.user()), "body", event.text(),
                                    "state", repository.item(number).dismissed.contains(event.id())
                                            ? "DISMISSED"
                                            : STATES.getOrDefault(event.type(), ""),
                                    "submitted_at",
                                    time(event.time()))));
            case "GET /pulls/N/comments" -> page(request, repository.item(number).threads.stream()
                    .flatMap(thread -> thread.comments().stream().map(event -> remark(repository, thread, event)))
                    .sorted(Comparator.comparing(json -> json.path("id").asLong())));
            case "GET /pulls/N/files" -> page(request, repository.item(number)
                    .hunks()
                    .entrySet()
                    .stream()
                    .map(file -> Map.of("filename", file.getKey(), "status", "modified", "changes", 2, "patch",
                            file.getValue())));
            case "GET /rules/branches/N" -> page(request, rules(repository, last).stream());
            case "GET /rulesets/N" -> Response.of(200, Map.of("name", "Reserved", "current_user_can_bypass",
                    request.user().equals("maintainer") ? "always" : "never"));
            case "GET /branches/N" -> repository.hasBranch(last)
                    ? Response.of(200, Map.of("protected",
                            repository.protectedBranches.contains(last) || !rules(repository, last).isEmpty(),
                            "protection", Map.of("enabled", repository.protectedBranches.contains(last))))
                    : Response.error(404, "Branch not found");
            case "GET /contents/N" -> repository.file(request.parameter("ref"), last)
                    .map(bytes -> Response.of(200,
                            Map.of("encoding", "base64", "content", Base64.getMimeEncoder().encodeToString(bytes))))
                    .orElse(Response.error(404, "Not Found"));
            case "GET /commits/N/status" -> page(request, "statuses", newest(repository, path, false)
                    .map(status -> Map.of("context", status.name(), "state", result(status), "description",
                            "about " + status.name(), "target_url", address(status))));
            case "GET /commits/N/check-runs" -> page(request, "check_runs", newest(repository, path, true)
                    .map(status -> Map.of("name", status.name(), "conclusion", result(status), "output",
                            Map.of("title", "about " + status.name()), "html_url", address(status))));
            case "GET /actions/runs" -> page(request, "workflow_runs",
                    newest(repository, request.parameter("head_sha"), true)
                            .map(status -> Map.of("id", repository.statuses.indexOf(status), "workflow_id",
                                    status.name().hashCode(), "name", status.name(), "conclusion", result(status),
                                    "head_sha", status.commit(), "html_url", address(status))));
            case "DELETE /issues/N/labels/N" -> repository.item(number).labels.remove(last)
                    ? Response.of(200, labels(repository.item(number)))
                    : Response.error(404, "Label does not exist");
            case "POST /pulls" -> create(request, repository);
            case "PATCH /pulls/N" -> {
                repository.item(number).body = request.field("body");
                repository.item(number).open &= !request.field("state").equals("closed");
                yield Response.of(200, pull(repository.item(number)));
            }
            case "POST /issues" -> Response.error(422, "Invalid request. \"title\" wasn't supplied.");
            case "GET /labels" -> page(request, repository.labels.stream().map(label -> Map.of("name", label)));
            case "GET /issues" -> page(request, repository.items.stream()
                    .filter(item -> item.open
                            && item.labels.stream().anyMatch(request.parameter("labels")::equalsIgnoreCase))
                    .map(MockGitHub::issue));
            case "POST /issues/N/labels" -> {
                request.body().path("labels").forEach(label -> repository.item(number).labels.add(label.asText()));
                yield Response.of(200, labels(repository.item(number)));
            }
            case "GET /issues/N/events" ->
                page(request, Stream.concat(repository.item(number).events("labeled", "title").map(MockGitHub::event),
                        dismissals(repository.item(number))));
            case "GET /issues/N/comments" ->
                page(request, repository.item(number).events("comment").map(MockGitHub::comment));
            case "POST /issues/N/comments" -> Response.of(201,
                    comment(repository.item(number).add("comment", request.user(), request.field("body"))));
            case "PATCH /issues/comments/N" ->
                Response.of(200, comment(repository.editComment(number, request.field("body"))));
            case "GET /collaborators/N/permission" -> USERS.stream().anyMatch(path::contains)
                    ? Response.of(200, Map.of("permission", path.contains("stranger") ? "read" : "write"))
                    : Response.error(404, "Not Found");
            default -> Response.error(404, "Not Found");
        };
    }

    private Response create(MockServer.Request request, MockRepository repository) {
        boolean draft = request.body().path("draft").asBoolean();
        if (request.field("head").isEmpty()) {
            return Response.error(422, "Invalid request. \"base\", \"head\" weren't supplied.");
        }
        if (draft && !repository.has("drafts")) {
            return Response.error(422, "Draft pull requests are not supported in this repository.");
        }
        if (repository.pullRequests(true)
                .anyMatch(item -> !item.fromFork && item.branch.equals(request.field("head")))) {
            return Response.error(422, "Validation Failed");
        }
        var item = repository.addPullRequest(request.field("title"), request.field("body"), request.field("head"),
                request.field("base"));
        item.draft = draft;
        item.author = request.user();
        return Response.of(201, pull(item));
    }

    /** The newest report of each name for the commit that the text has. A name that ends with s belongs to a check, and any other to a status. */
    private static Stream<MockRepository.Status> newest(MockRepository repository, String text, boolean checks) {
        var newest = new TreeMap<String, MockRepository.Status>();
        repository.statuses.stream()
                .filter(status -> text.contains(status.commit()) && status.name().endsWith("s") == checks)
                .forEach(status -> newest.put(status.name(), status));
        return newest.values().stream();
    }

    private static String result(MockRepository.Status status) {
        return status.passed() ? "success" : "failure";
    }

    private static String address(MockRepository.Status status) {
        return "https://ci.invalid/" + status.name();
    }

    private static JsonNode remark(MockRepository repository, MockRepository.Discussion thread,
            MockRepository.Event event) {
        var json = new HashMap<String, Object>(comment(event));
        json.putAll(new MockReviewComments(repository, thread).onGitHub());
        json.put("pull_request_review_id", 0);
        if (event.id() != thread.id()) {
            json.put("in_reply_to_id", thread.id());
        }
        return Reply.JSON.valueToTree(json);
    }

    private Map<String, Object> pull(MockRepository.Item item) {
        var json = new TreeMap<String, Object>(Map.of("title", item.title, "user", user(item.author), "created_at",
                time(item.created), "updated_at", time(item.updated)));
        json.putAll(Map.of("id", item.number + 1_000, "number", item.number, "html_url",
                origin() + "/pull/" + item.number,
                "state", item.open ? "open" : "closed",
                "body", item.body, "draft", item.draft, "labels", labels(item), "merged_at",
                item.merged ? time(item.updated) : Reply.JSON.nullNode(),
                "head",
                Map.of("ref", item.branch, "sha", item.tip, "repo",
                        Map.of("id", item.fromFork ? 2 : 1, "description", BULK)),
                "base", Map.of("ref", item.base, "repo", Map.of("id", 1, "description", BULK))));
        return json;
    }

    private static Map<String, ?> issue(MockRepository.Item item) {
        var json = new HashMap<String, Object>(
                Map.of("number", item.number, "title", item.title, "body", item.body, "labels", labels(item),
                        "updated_at", time(item.updated), "comments", item.events("comment").count()));
        if (!item.branch.isEmpty()) {
            json.put("pull_request", Map.of());
        }
        return json;
    }

    private static List<?> labels(MockRepository.Item item) {
        return item.labels.stream().map(label -> Map.of("name", label)).toList();
    }

    private static Map<String, ?> event(MockRepository.Event event) {
        boolean labeled = event.type().equals("labeled");
        return Map.of("id", event.id(), "event", labeled ? "labeled" : "renamed", "actor", user(event.user()),
                "created_at", time(event.time()),
                labeled ? "label" : "rename", Map.of(labeled ? "name" : "to", event.text()));
    }

    private static Stream<Map<String, ?>> dismissals(MockRepository.Item item) {
        return item.events.stream()
                .filter(review -> item.dismissed.contains(review.id()))
                .map(review -> Map.of("id", review.id() + 1_000, "event", "review_dismissed", "dismissed_review",
                        Map.of("review_id", review.id(), "state",
                                STATES.getOrDefault(review.type(), "").toLowerCase(Locale.ROOT))));
    }

    private static List<Map<String, ?>> rules(MockRepository repository, String branch) {
        var rules = new ArrayList<Map<String, ?>>();
        if (repository.forbiddenPrefixes.stream().anyMatch(branch::startsWith)) {
            rules.add(Map.of("type", "creation", "ruleset_id", 1));
        }
        for (var general : repository.generalRules) {
            var rule = new HashMap<String, Object>(general);
            rule.put("ruleset_id", 2);
            rules.add(rule);
        }
        return rules;
    }

    private static Map<String, ?> comment(MockRepository.Event event) {
        return Map.of("id", event.id(), "user", user(event.user()), "body", event.text());
    }

    private static Map<String, ?> user(String name) {
        return Map.of("id", USERS.indexOf(name) + 1, "login", BOTS.contains(name) ? name + "[bot]" : name, "type",
                BOTS.contains(name) ? "Bot" : "User");
    }

    private static String time(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
