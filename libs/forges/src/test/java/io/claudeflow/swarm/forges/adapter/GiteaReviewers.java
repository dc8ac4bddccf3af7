package io.claudeflow.swarm.forges.adapter;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.forges.Reviews;
import io.claudeflow.swarm.forges.contract.Reviewers;
import java.io.IOException;
import java.net.CookieManager;
import java.net.HttpCookie;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.TreeMap;

/** People and CI on a {@link RealGitea}. Its API can neither reply in a thread nor resolve one, so that is done with the forms of its pages. */
record GiteaReviewers(RealGitea gitea, String url) implements Reviewers {
    @Override
    public void review(String repository, long number, String user, Verdict verdict, String text,
            Map<Integer, String> lines) {
        var comments = new TreeMap<>(lines).entrySet()
                .stream()
                .map(line -> Map.of("path", "file", line.getKey() > 0 ? "new_position" : "old_position",
                        Math.abs(line.getKey()), "body", line.getValue()))
                .toList();
        gitea.call(user, "POST", reviews(repository, number), Map.of("event",
                verdict == Verdict.APPROVE ? "APPROVED" : verdict.name(), "body", text, "comments", comments));
    }

    private static String reviews(String repository, long number) {
        return RealGitea.path(repository) + "/pulls/" + number + "/reviews";
    }

    @Override
    public void reply(String repository, long number, String user, String firstText, String text) {
        var first = comment(repository, number, firstText);
        submit(user, "/maintainer/" + repository + "/pulls/" + number + "/files/reviews/comments",
                "origin=timeline&side=proposed&path=file&single_review=true&line=" + first.path("position") + "&reply="
                        + first.path("pull_request_review_id") + "&content=" + RestApi.encode(text));
    }

    @Override
    public void resolve(String repository, long number, String firstText) {
        submit("maintainer", "/maintainer/" + repository + "/issues/resolve_conversation",
                "origin=timeline&action=Resolve&comment_id=" + comment(repository, number, firstText).path("id"));
    }

    private JsonNode comment(String repository, long number, String text) {
        return gitea.call("maintainer", "GET", reviews(repository, number), Map.of())
                .valueStream()
                .flatMap(
                        review -> gitea
                                .call("maintainer", "GET",
                                        reviews(repository, number) + "/" + review.path("id") + "/comments", Map.of())
                                .valueStream())
                .filter(comment -> comment.path("body").asText().equals(text))
                .findFirst()
                .orElseThrow();
    }

    private void submit(String user, String path, String form) {
        var cookies = new CookieManager();
        try (var browser = HttpClient.newBuilder()
                .cookieHandler(cookies)
                .followRedirects(HttpClient.Redirect.NORMAL)
                .build()) {
            post(browser, "/user/login", "password=password&user_name=" + user);
            var token = cookies.getCookieStore()
                    .getCookies()
                    .stream()
                    .filter(cookie -> cookie.getName().equals("_csrf"))
                    .map(HttpCookie::getValue)
                    .findFirst()
                    .orElse("");
            post(browser, path, form + "&_csrf=" + token);
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private void post(HttpClient browser, String path, String form) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(url + path))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(form));
        assertEquals(200, browser.send(request.build(), HttpResponse.BodyHandlers.discarding()).statusCode(), path);
    }

    @Override
    public void report(String repository, Reviews.Pull pull, String name, boolean passed) {
        gitea.call("maintainer", "POST", RealGitea.path(repository) + "/statuses/" + pull.tip(),
                Map.of("context", name, "state", passed ? "success" : "failure", "description", "about " + name,
                        "target_url", "https://ci.invalid/" + name));
    }

    @Override
    public void protect(String repository, String branch) {
        gitea.call("maintainer", "POST", RealGitea.path(repository) + "/branch_protections",
                Map.of("rule_name", branch));
    }

    @Override
    public void forbid(String repository, String prefix) {
        protect(repository, prefix + "*");
    }
}
