package io.claudeflow.swarm.forges.adapter;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URLDecoder;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A GitLab below the path /gitlab, whose projects are in a subgroup. */
final class MockGitLab extends MockServer {
    private static final String API = "/gitlab/api/v4";
    private static final Pattern PROJECT = Pattern.compile(API + "/projects/group%2Fteam%2F([^/]+)(.*)");
    private static final Pattern DRAFT = Pattern.compile("(?i)\\[draft]|\\(draft\\)|draft:");

    /** All other users are developers. */
    private static final Map<String, Integer> ROLES = Map.of("maintainer", 40, "stranger", 20);

    MockGitLab(Path folder) throws IOException {
        super(folder, "/gitlab/group/team");
    }

    @Override
    boolean repeatsHeaders() {
        return true;
    }

    @Override
    Response api(MockServer.Request request) {
        if (request.path().equals("/gitlab/api/graphql")) {
            return pushRules(request);
        }
        if (!request.path().startsWith(API)) {
            return Response.of(404, "Not found");
        }
        if (request.user().isEmpty()) {
            return Response.error(401, "401 Unauthorized");
        }
        if (request.readOnly() && !request.method().equals("GET")) {
            return Response.of(403, Map.of("error", "insufficient_scope"));
        }
        var path = PROJECT.matcher(request.path());
        if (path.matches()) {
            return route(request, repository(path.group(1)), path.group(2));
        }
        return switch (request.path().substring(API.length()).replaceAll("\\d+", "N")) {
            case "/users/N" -> Response.of(200, Map.of("bot",
                    BOTS.contains(USERS.get(Integer.parseInt(request.path().replaceFirst(".*/", "")) - 1))));
            case "/user" -> Response.of(200, user(request.user()));
            case "/user/emails" -> page(request, Stream.of(Map.of("email", request.user() + "@second.example")));
            case "/users" ->
                page(request, USERS.stream().filter(request.parameter("username")::equals).map(MockGitLab::user));
            default -> Response.error(404, "404 Project Not Found");
        };
    }

    /** The query names its fields as the REST API does. */
    private Response pushRules(MockServer.Request request) {
        var rule = new HashMap<>(
                repository(request.body().at("/variables/path").asText().replaceFirst(".*/", "")).pushRule);
        rule.keySet().removeIf(field -> !request.field("query").contains(field + ":"));
        return Response.of(200, Map.of("data", Map.of("project", Map.of("pushRules", rule))));
    }

    private static Response branch(MockRepository project, String name, String user) {
        boolean reserved = project.protectedBranches.contains(name)
                || project.forbiddenPrefixes.stream().anyMatch(name::startsWith);
        boolean general = !project.generalRules.isEmpty();
        return project.hasBranch(name)
                ? Response.of(200, Map.of("protected", reserved || general, "developers_can_push", general, "can_push",
                        !reserved || general || user.equals("maintainer")))
                : Response.error(404, "404 Branch Not Found");
    }

    private static Map<String, ?> protection(String name, int level) {
        return Map.of("name", name, "push_access_levels", List.of(Map.of("access_level", level)));
    }

    private static Stream<?> reviewers(MockRepository.Item item) {
        var states = new TreeMap<String, String>();
        item.events("APPROVE", "REQUEST_CHANGES").forEach(review -> {
            var standingAndNot = review.type().equals("APPROVE")
                    ? List.of("approved", "unapproved")
                    : List.of("requested_changes", "unreviewed");
            states.put(review.user(), standingAndNot.get(item.dismissed.contains(review.id()) ? 1 : 0));
        });
        return states.entrySet().stream().map(state -> Map.of("user", user(state.getKey()), "state", state.getValue()));
    }

    private Response route(MockServer.Request request, MockRepository project, String path) {
        long number = Long
                .parseLong("0" + path.replaceFirst("(?:/(?:merge_requests|issues|members/all)/(\\d+))?.*", "$1"));
        return switch (request.method() + " " + path.replaceAll("(?<=/(branches|commits)/)[^/]+|\\d+", "N")) {
            case "GET " -> Response.of(200, Map.of("default_branch", "main", "archived", project.has("archived"),
                    "issues_access_level", project.has("has_issues") ? "enabled" : "disabled",
                    "merge_requests_access_level", project.has("has_pull_requests") ? "enabled" : "disabled"));
            case "GET /merge_requests" -> page(request,
                    project.pullRequests(request.parameter("state").equals("opened"))
                            .filter(item -> List.of("", item.branch).contains(request.parameter("source_branch")))
                            .map(this::mergeRequest));
            case "GET /merge_requests/N" -> {
                if (number > project.items.size()) {
                    yield Response.error(404, "404 Not found");
                }
                boolean conflicts = project.item(number).conflicts();
                var json = mergeRequest(project.item(number));
                json.putAll(Map.of("has_conflicts", conflicts, "merge_status",
                        conflicts ? "cannot_be_merged" : "can_be_merged"));
                yield Response.of(200, json);
            }
            case "GET /merge_requests/N/discussions" -> page(request, project.item(number).threads.stream()
                    .map(thread -> Map.of("notes",
                            thread.comments()
                                    .stream()
                                    .flatMap(event -> notes(project, project.item(number), event))
                                    .toList())));
            case "GET /merge_requests/N/diffs" -> page(request, project.item(number)
                    .hunks()
                    .entrySet()
                    .stream()
                    .map(file -> Map.of("old_path", file.getKey(), "new_path", file.getKey(), "new_file", false,
                            "deleted_file", false, "too_large", false, "collapsed", false, "diff",
                            file.getValue() + "\n")));
            case "GET /merge_requests/N/reviewers" -> page(request, reviewers(project.item(number)));
            case "GET /protected_branches" -> page(request,
                    Stream.of(project.forbiddenPrefixes.stream().map(prefix -> protection(prefix + "*", 40)),
                            project.protectedBranches.stream().map(name -> protection(name, 40)),
                            project.generalRules.stream().limit(1).map(_ -> protection("*", 30)))
                            .flatMap(rules -> rules));
            case "GET /push_rule" -> request.user().equals("maintainer")
                    ? Response.of(200, project.pushRule)
                    : Response.error(403, "403 Forbidden");
            case "GET /repository/branches/N" ->
                branch(project, URLDecoder.decode(path.replaceFirst(".*/", ""), UTF_8), request.user());
            case "GET /repository/files/file/raw" -> project.file(request.parameter("ref"), "file")
                    .map(bytes -> Response.of(200, bytes))
                    .orElse(Response.error(404, "404 File Not Found"));
            case "GET /repository/commits/N/statuses" -> page(request,
                    project.statuses.stream()
                            .filter(status -> path.contains(status.commit()))
                            .map(status -> Map.of("id", project.statuses.indexOf(status), "name", status.name(),
                                    "status", status.passed() ? "success" : "failed", "allow_failure", false,
                                    "description", "about " + status.name(), "target_url",
                                    "https://ci.invalid/" + status.name(), "pipeline_id", 1)));
            case "GET /pipelines/N/jobs", "GET /pipelines/N/bridges" -> page(request, Stream.of());
            case "POST /merge_requests" -> create(request, project);
            case "PUT /merge_requests/N" -> {
                var item = project.item(number);
                item.body = request.body().path("description").asText(item.body);
                item.open &= !request.field("state_event").equals("close");
                addLabels(item, request.field("add_labels"));
                item.labels.remove(request.field("remove_labels"));
                yield Response.of(200, mergeRequest(item));
            }
            case "GET /labels" -> page(request, project.labels.stream()
                    .filter(label -> label.toLowerCase(Locale.ROOT)
                            .contains(request.parameter("search").toLowerCase(Locale.ROOT)))
                    .map(label -> Map.of("name", label)));
            case "GET /issues" -> page(request, project.items.stream()
                    .filter(item -> item.open && item.branch.isEmpty()
                            && item.labels.contains(request.parameter("labels")))
                    .map(item -> Map.of("iid", item.number, "title", item.title, "description", item.body, "labels",
                            item.labels,
                            "updated_at", item.updated.toString(), "user_notes_count",
                            item.events("comment").count())));
            case "GET /issues/N/resource_label_events",
                    "GET /merge_requests/N/resource_label_events" ->
                page(request, project.item(number)
                        .events("labeled")
                        .map(event -> Map.of("id", event.id(), "user", user(event.user()), "created_at",
                                event.time().toString(),
                                "label", Map.of("name", event.text()), "action", "add")));
            case "GET /issues/N/notes", "GET /merge_requests/N/notes" -> page(request,
                    project.item(number).events.stream().flatMap(event -> notes(project, project.item(number), event)));
            case "POST /issues/N/notes", "POST /merge_requests/N/notes" ->
                Response.of(201, note(project.item(number).add("comment", request.user(), request.field("body"))));
            case "PUT /issues/N/notes/N", "PUT /merge_requests/N/notes/N" -> Response.of(200,
                    note(project.editComment(Long.parseLong(path.replaceFirst(".*/", "")), request.field("body"))));
            case "GET /members/all/N" ->
                Response.of(200, Map.of("state", "active", "id", number, "access_level",
                        ROLES.getOrDefault(USERS.get((int) number - 1), 30)));
            default -> Response.of(404, Map.of("error", "404 Not Found"));
        };
    }

    private Response create(MockServer.Request request, MockRepository project) {
        var branch = request.field("source_branch");
        if (branch.isEmpty()) {
            return Response.of(400,
                    Map.of("error", "title is missing, source_branch is missing, target_branch is missing"));
        }
        if (project.pullRequests(true).anyMatch(item -> !item.fromFork && item.branch.equals(branch))) {
            return Response.of(409,
                    Map.of("message", List.of("Another open merge request already exists for this source branch")));
        }
        var item = project.addPullRequest(request.field("title"), request.field("description"), branch,
                request.field("target_branch"));
        item.draft = DRAFT.matcher(item.title).lookingAt();
        item.author = request.user();
        addLabels(item, request.field("labels"));
        return Response.of(201, mergeRequest(item));
    }

    private static void addLabels(MockRepository.Item item, String labels) {
        Stream.of(labels.split(",", -1)).filter(label -> !label.isEmpty()).forEach(item.labels::add);
    }

    private Map<String, Object> mergeRequest(MockRepository.Item item) {
        var json = new HashMap<String, Object>(Map.of("id", item.number + 1_000, "iid", item.number, "web_url",
                origin() + "/merge_requests/" + item.number,
                "state", item.open ? "opened" : item.merged ? "merged" : "closed", "description", item.body, "draft",
                item.draft, "labels",
                item.labels, "sha", item.tip));
        json.putAll(Map.of("source_branch", item.branch, "target_branch", item.base, "source_project_id",
                item.fromFork ? 2 : 1, "target_project_id", 1, "title", item.title, "author", user(item.author),
                "created_at", item.created.toString(), "updated_at", item.updated.toString()));
        return json;
    }

    /** The text of a review is an ordinary note, and its verdict is a note of the server. */
    private static Stream<Map<String, ?>> notes(MockRepository project, MockRepository.Item item,
            MockRepository.Event event) {
        Stream<Map<String, ?>> text = event.text().isEmpty() ? Stream.of() : Stream.of(note(event));
        return switch (event.type()) {
            case "labeled" -> Stream.of();
            case "title" -> Stream.of(systemNote(event, "changed title from **old** to **" + event.text() + "**"));
            case "body" -> Stream.of(systemNote(event, "changed the description"));
            case "APPROVE" -> Stream.concat(text, Stream.of(systemNote(event, "approved this merge request")));
            case "REQUEST_CHANGES" -> Stream.concat(text, Stream.of(systemNote(event, "requested changes")));
            case "remark" -> item.threads.stream().filter(thread -> thread.comments().contains(event)).map(thread -> {
                var json = note(event);
                json.putAll(Map.of("resolved", item.resolved.contains(thread.id()), "position",
                        new MockReviewComments(project, thread).onGitLab()));
                return json;
            });
            default -> text;
        };
    }

    private static Map<String, ?> systemNote(MockRepository.Event event, String body) {
        var json = note(event);
        json.putAll(Map.of("id", event.id() + 1_000, "body", body, "system", true));
        return json;
    }

    private static Map<String, Object> note(MockRepository.Event event) {
        return new TreeMap<>(Map.of("id", event.id(), "author", user(event.user()), "body", event.text(), "system",
                false, "created_at", event.time().toString(), "updated_at", event.time().toString()));
    }

    private static Map<String, ?> user(String name) {
        return Map.of("id", USERS.indexOf(name) + 1, "username", name, "name", "The " + name, "email",
                name + "@example.com");
    }
}
