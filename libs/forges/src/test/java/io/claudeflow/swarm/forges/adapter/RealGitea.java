package io.claudeflow.swarm.forges.adapter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.forges.contract.Reviewers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** The Gitea of qa/gitea/start. */
final class RealGitea implements HttpTestServer {
    private static final Path SCRIPTS = Path.of("../../qa/gitea").toAbsolutePath();

    private final HttpClient client = HttpClient.newHttpClient();
    private final Path folder;
    private final String url;

    RealGitea(Path folder) {
        this.folder = folder;
        this.url = Programs.text(SCRIPTS, SCRIPTS.resolve("start").toString(), folder.toString(), "127.0.0.1");
    }

    @Override
    public String draftMark() {
        return "WIP:";
    }

    @Override
    public String create(String repository) {
        call("maintainer", "POST", "/user/repos", Map.of("name", repository, "default_branch", "main"));
        call("maintainer", "PUT", path(repository) + "/collaborators/swarm", Map.of("permission", "write"));
        call("maintainer", "PUT", path(repository) + "/collaborators/stranger", Map.of("permission", "read"));
        call("maintainer", "POST", path(repository) + "/labels", Map.of("name", "swarm", "color", "#ffffff"));
        return url + "/maintainer/" + repository;
    }

    /**
     * Returns the address of a repository of a new organisation. The user stranger is in its team, which has these rights for its units.
     *
     * @param role that of the user swarm, as a collaborator
     */
    String createWithTeam(String organisation, Map<String, String> units, String role) {
        call("maintainer", "POST", "/orgs", Map.of("username", organisation));
        call("maintainer", "POST", "/orgs/" + organisation + "/repos", Map.of("name", "shop", "private", true));
        var team = call("maintainer", "POST", "/orgs/" + organisation + "/teams",
                Map.of("name", "team", "permission", "read", "units_map", units, "includes_all_repositories", true));
        call("maintainer", "PUT", "/teams/" + team.path("id").asLong() + "/members/stranger", Map.of());
        call("maintainer", "PUT", "/repos/" + organisation + "/shop/collaborators/swarm", Map.of("permission", role));
        return url + "/" + organisation + "/shop";
    }

    /** Adds a team without members that may only read. */
    void addReaders(String organisation) {
        call("maintainer", "POST", "/orgs/" + organisation + "/teams",
                Map.of("name", "readers", "permission", "read", "units_map", Map.of("repo.code", "read"),
                        "includes_all_repositories", true));
    }

    @Override
    public String token(String user) {
        try {
            return Files.readString(folder.resolve(user + ".token"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String readOnlyToken() {
        return tokenWith("read:repository", "read:issue", "read:user");
    }

    String tokenWith(String... scopes) {
        return call("swarm", "POST", "/users/swarm/tokens",
                Map.of("name", UUID.randomUUID().toString(), "scopes", List.of(scopes))).path("sha1").asText();
    }

    @Override
    public void configure(String repository, String setting, boolean value) {
        call("maintainer", "PATCH", path(repository), Map.of(setting, value));
        if (setting.equals("private")) {
            // Gitea has not recorded the right to read while everybody had it.
            call("maintainer", "DELETE", path(repository) + "/collaborators/stranger", Map.of());
            call("maintainer", "PUT", path(repository) + "/collaborators/stranger", Map.of("permission", "read"));
        }
    }

    @Override
    public void closePullRequest(String repository, long number) {
        call("maintainer", "PATCH", path(repository) + "/pulls/" + number, Map.of("state", "closed"));
    }

    /** Gitea refuses to merge until it has looked for conflicts in the background. */
    @Override
    public void mergePullRequest(String repository, long number) {
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> call("maintainer", "POST", path(repository) + "/pulls/" + number + "/merge",
                        Map.of("Do", "merge")));
    }

    @Override
    public String pullRequestTitle(String repository, long number) {
        return call("maintainer", "GET", path(repository) + "/pulls/" + number, Map.of()).path("title").asText();
    }

    @Override
    public boolean isDraft(String repository, long number) {
        return call("maintainer", "GET", path(repository) + "/pulls/" + number, Map.of()).path("draft").asBoolean();
    }

    @Override
    public long openIssue(String repository, String title) {
        return call("stranger", "POST", path(repository) + "/issues", Map.of("title", title, "body", "text"))
                .path("number")
                .asLong();
    }

    @Override
    public void label(String repository, long issue) {
        unlabel(repository, issue);
        call("maintainer", "POST", path(repository) + "/issues/" + issue + "/labels",
                Map.of("labels", List.of("swarm")));
    }

    @Override
    public void unlabel(String repository, long issue) {
        call("maintainer", "DELETE", path(repository) + "/issues/" + issue + "/labels", Map.of());
    }

    @Override
    public void closeIssue(String repository, long issue) {
        call("maintainer", "PATCH", path(repository) + "/issues/" + issue, Map.of("state", "closed"));
    }

    @Override
    public void edit(String repository, long issue, String field, String value) {
        call("stranger", "PATCH", path(repository) + "/issues/" + issue, Map.of(field, value));
    }

    @Override
    public void editPullRequest(String repository, long number, String description) {
        call("maintainer", "PATCH", path(repository) + "/pulls/" + number, Map.of("body", description));
    }

    @Override
    public void dismissLastReview(String repository, long number) {
        var reviews = path(repository) + "/pulls/" + number + "/reviews";
        var last = call("maintainer", "GET", reviews, Map.of()).valueStream()
                .mapToLong(review -> review.path("id").asLong())
                .max()
                .orElseThrow();
        call("maintainer", "POST", reviews + "/" + last + "/dismissals", Map.of("message", "Stale."));
    }

    @Override
    public void ruleForAllBranches(String repository, boolean demandsSignatures) {
        call("maintainer", "POST", path(repository) + "/branch_protections",
                Map.of("rule_name", "**", "enable_push", true, "require_signed_commits", demandsSignatures));
    }

    @Override
    public Reviewers reviewers() {
        return new GiteaReviewers(this, url);
    }

    @Override
    public void stop() {
        client.close();
        Programs.text(SCRIPTS, SCRIPTS.resolve("stop").toString(), folder.toString());
    }

    static String path(String repository) {
        return "/repos/maintainer/" + repository;
    }

    JsonNode call(String user, String method, String path, Map<String, ?> body) {
        var login = "Basic " + Base64.getEncoder().encodeToString((user + ":password").getBytes(UTF_8));
        // Only a password may create tokens, and checking one is slow.
        var request = HttpRequest.newBuilder(URI.create(url + "/api/v1" + path))
                .header("Authorization", path.endsWith("/tokens") ? login : "token " + token(user))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(Reply.JSON.valueToTree(body).toString()));
        try {
            var response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
            assertEquals(2, response.statusCode() / 100, response::body);
            return Reply.JSON.readTree(response.body());
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
