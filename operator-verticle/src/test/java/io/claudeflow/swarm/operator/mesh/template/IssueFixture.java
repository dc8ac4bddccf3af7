package io.claudeflow.swarm.operator.mesh.template;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.forges.fake.FakeRepository;
import io.claudeflow.swarm.forges.fake.FakeServer;
import io.claudeflow.swarm.operator.CallingThread;
import io.claudeflow.swarm.operator.TestSwarm;
import io.claudeflow.swarm.operator.TestTasks;
import io.claudeflow.swarm.operator.mesh.delivery.ForgeAccess;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** A template that watches the label swarm in the repositories shop and cart. A poll has ended when its call returns. */
abstract class IssueFixture {
    final TestSwarm swarm = new TestSwarm("{topology: mesh}");
    final FakeServer server = new FakeServer();
    final FakeRepository shop = server.add("shop");
    final FakeRepository cart = server.add("cart");
    /** The names of the templates whose polls have ended. */
    final List<String> changed = new ArrayList<>();
    IssueRuns issues = start(new CallingThread());
    Instant due = Instant.parse("2026-01-01T00:00:00Z");
    private @Nullable SwarmTask template;

    @BeforeEach
    void createSecret() {
        TestTasks.secret(swarm, "forge", Map.of("token", server.token("swarm")));
    }

    @AfterEach
    void close() {
        swarm.close();
    }

    /** Returns the polls of an operator that has just started. */
    final IssueRuns start(ThreadFactory threads) {
        return new IssueRuns(new IssueRuns.Parts(new ForgeAccess(server, swarm.client), swarm.cache(SwarmTask.class),
                swarm.eventRecorder,
                TestSwarm.NAME, threads, changed::add));
    }

    /** Returns the field of a spec that names the repositories, with further fields for them. */
    String repositories(String more) {
        return "repositories: {urls: ['" + shop.url + "', '" + cart.url
                + "'], secretRef: {name: forge}, issueLabel: swarm, " + more + "}";
    }

    /** Applies the template. The fields replace the usual ones of its spec. */
    SwarmTask watch(String spec) {
        template = swarm.apply(SwarmTask.class, "issues", TestTasks.fields(
                "executor: llm, task: Fix it., schedule: {cron: '@every 2m'}, budget: {tokens: 1000}, pullRequest: {}, "
                        + repositories(""),
                spec).toString());
        return template;
    }

    SwarmTask template() {
        return template == null ? watch("") : template;
    }

    /** Makes the next poll due, and returns its problems. */
    List<String> tryPoll() {
        due = due.plusSeconds(120);
        return issues.advance(template(), due, false);
    }

    /** Makes the next poll due, and returns all runs afterwards. */
    List<SwarmTask> poll() {
        assertEquals(List.of(), tryPoll());
        return runs();
    }

    List<SwarmTask> runs() {
        return TestTasks.runsOf(swarm, template());
    }

    /** Polls, and returns the run that must then be the only one. */
    SwarmTask onlyRun() {
        var runs = poll();
        assertEquals(1, runs.size());
        return runs.getFirst();
    }

    static FakeRepository.Issue labelled(FakeRepository repository) {
        return repository.openIssue("The total is wrong", "It is 3.").label("swarm", "maintainer");
    }

    /** Returns the text of the swarm's comment, which must be its only one. */
    static String said(FakeRepository.Issue issue) {
        var own = issue.comments.stream().filter(comment -> comment.user().equals("swarm")).toList();
        assertEquals(1, own.size(), own::toString);
        return own.getFirst().text();
    }

    boolean isCancelled(SwarmTask run) {
        return Boolean.TRUE.equals(swarm.now(run).getSpec().cancel());
    }
}
