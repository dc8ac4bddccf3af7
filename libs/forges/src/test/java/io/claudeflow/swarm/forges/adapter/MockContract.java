package io.claudeflow.swarm.forges.adapter;

import static io.claudeflow.swarm.forges.contract.Clone.File.plain;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.forges.Reviews;
import io.claudeflow.swarm.forges.adapter.MockServer.Response;
import io.claudeflow.swarm.forges.contract.Clone;
import io.claudeflow.swarm.forges.contract.Project;
import io.claudeflow.swarm.forges.contract.ReviewsContract;
import java.net.URLDecoder;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What GitHub and GitLab both do, and Gitea does not. It runs on their mocks. */
interface MockContract {
    MockServer server();

    /** The repository shop. */
    Project project();

    @Test
    default void aRangeHasItsLinesOnEachSideOfTheDiff() {
        var pull = ServerContract.openWithLines(project());
        var item = server().repository("shop").item(pull.number());
        item.addThread(10, 14, "maintainer", "On the right.");
        item.addThread(-10, -11, "maintainer", "On the left.");
        item.addThread(-11, 11, "maintainer", "On both sides.");

        assertEquals(List.of("a\nb\nc\nline 12\nline 13\n", "line 10\nline 11\n", "line 11\n", "a\nb\n"),
                ServerContract.excerpts(project(), pull).stream().map(Reviews.Excerpt::text).toList());
    }

    @Test
    default void aRuleForAllBranchesThatLetsWritersPushProtectsOnlyWithAFurtherRule() {
        List.of("renovate/x", "release", "stable/1").forEach(branch -> project().clone.push(branch));
        server().ruleForAllBranches("shop", false);
        server().reviewers().protect("shop", "release");
        server().reviewers().forbid("shop", "stable/");

        assertEquals(List.of(false, true, true),
                Stream.of("renovate/x", "release", "stable/1").map(project().forge.reviews()::isProtected).toList());
    }

    /** Each file takes two of the 200 reads. Its lines end with CRLF when they are reviewed, and with LF afterwards. */
    @Tag("thorough")
    @ParameterizedTest
    @ValueSource(ints = {10, 101})
    default void theLinesOfAHundredFilesAreFound(int count) {
        var pull = ReviewsContract.openDraft(project());
        var paths = IntStream.range(0, count).mapToObj(number -> "a b/c+d#" + number).toList();
        var reviewed = project().clone.push("other",
                paths.stream().map(path -> plain(path, "a\r\nb\r\n")).toArray(Clone.File[]::new));
        var tip = project().clone.push("other",
                paths.stream().map(path -> plain(path, "new\na\nb\n")).toArray(Clone.File[]::new));
        var spans = paths.stream().map(path -> new Reviews.Span(path, reviewed, false, 2, 2, "")).toList();

        // The routes of the mocks know only simple paths.
        server().interceptor = request -> Optional.of(request.path())
                .filter(path -> path.matches(".*/(contents/.+|files/[^/]+/raw)"))
                .map(path -> URLDecoder.decode(path.replaceAll(".*/(contents|files)/|/raw$", ""), UTF_8))
                .flatMap(path -> server().repository("shop").file(request.parameter("ref"), path))
                .map(bytes -> Response.of(200, request.path().endsWith("/raw")
                        ? bytes
                        : Map.of("encoding", "base64", "content", Base64.getEncoder().encodeToString(bytes))));

        var found = project().forge.reviews().excerpts(pull.at(tip), spans).values();

        assertEquals(count, found.size());
        assertEquals(Math.min(100, count),
                found.stream().filter(new Reviews.Excerpt("b\n", Reviews.Excerpt.Fate.UNCHANGED, 3)::equals).count());
    }
}
