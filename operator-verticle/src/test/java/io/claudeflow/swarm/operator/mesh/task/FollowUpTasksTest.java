package io.claudeflow.swarm.operator.mesh.task;

import static io.claudeflow.swarm.forges.contract.Clone.File.plain;
import static io.claudeflow.swarm.operator.TestTasks.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.forges.Forge;
import io.claudeflow.swarm.forges.ForgeException;
import io.claudeflow.swarm.forges.JobLog;
import io.claudeflow.swarm.forges.Reviews;
import io.claudeflow.swarm.forges.fake.FakeRepository;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.operator.TaskStateBuilder;
import io.claudeflow.swarm.operator.TestSwarm;
import io.claudeflow.swarm.operator.TestTasks;
import io.claudeflow.swarm.operator.mesh.feedback.Feedback;
import io.claudeflow.swarm.operator.mesh.feedback.FeedbackWarning;
import io.claudeflow.swarm.operator.mesh.feedback.FollowUpFeedback;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a task that continues another one learns about their pull request. */
class FollowUpTasksTest extends ReconcilerFixture {
    private final FakeRepository repository = server.add("shop");
    private final FakeRepository.PullRequest pull;
    private final SwarmTask task;

    FollowUpTasksTest(@TempDir Path folder) {
        swarm.apply(SwarmCluster.class, TestSwarm.NAME,
                "{topology: mesh, memory: {}, agentTemplate: {llm: {endpoint: 'http://llm.invalid/v1', model: m}}}");
        var person = server.cloneOf(repository.url, folder);
        person.push("main", plain("cart.py", "old"));
        person.push("swarm/fix", plain("cart.py", "new"));
        pull = repository.openPullRequest("swarm/fix", "main");
        TestTasks.secret(swarm, "forge", Map.of("token", server.token("swarm")));
        task = swarm.apply(SwarmTask.class, "fix-2",
                """
                        {executor: llm, task: Go on., continues: 'sha256:%s', parameters: {own: kept, pull_request_feedback: stale},
                          pullRequest: {number: 1, branch: swarm/fix}, inputs: [{git: {url: '%s', ref: swarm/fix, secretRef: {name: forge}}}]}"""
                        .formatted("0".repeat(64), repository.url));
    }

    /** The first reconciliation changes the spec, and the second one submits it. */
    private Map<String, String> submittedParameters() {
        swarm.reconcile(reconciler, task);
        assertEquals(List.of(), submitted());
        swarm.reconcile(reconciler, task);
        assertEquals(1, submitted().size(), () -> swarm.now(task).getStatus().message());
        return submitted().getFirst().spec().parameters();
    }

    private List<String> warnings() {
        swarm.ledger.has(TaskStateBuilder.task(task.ledgerUid(), TaskPhase.FAILED)
                .named(swarm.namespace, "fix-2")
                .finished(swarm.clock.instant(), 1, "", null)
                .build());
        swarm.reconcile(reconciler, task);
        return swarm.now(task).getStatus().warnings();
    }

    @Test
    void itGetsTheFeedbackAndItsStatusNamesAConflict() {
        pull.remark("maintainer", "cart.py", 1, "Rename it.").conflict = Reviews.Conflict.YES;
        var parameters = submittedParameters();
        assertContains("on cart.py, line 1:\nRename it.", parameters.get(Feedback.TEXT));
        assertContains("cart.py", parameters.get(Feedback.DIFF));
        assertEquals(List.of(FeedbackWarning.CONFLICT.text()), warnings());
    }

    @Test
    void withoutWordsOfAMaintainerItGetsNothingAndLosesTheEarlierFeedback() {
        pull.requestChanges("stranger", "No.");
        assertEquals(Map.of("own", "kept"), submittedParameters());
    }

    @Test
    void onlyTheMaintainersOfATemplateThatWatchesTheRepositoryCount() {
        for (var watched : Map.of("ada", repository.url + ".git", "bob", repository.url + "2").entrySet()) {
            swarm.apply(SwarmTask.class, watched.getKey(), "{task: x, repositories: {urls: ['" + watched.getValue()
                    + "'], issueLabel: swarm, maintainers: [" + watched.getKey() + "]}}");
        }
        List.of("ada", "bob", "maintainer").forEach(user -> pull.comment(user, "Hello."));
        var text = String.valueOf(submittedParameters().get(Feedback.TEXT));
        assertContains("by ada", text);
        assertFalse(text.contains("by bob") || text.contains("by maintainer"), text);
    }

    @Test
    void itGetsLogsOnlyThroughATemplateAndIsMarkedIfItsConversationHasOthers() throws IOException {
        pull.failedChecks.add(new Reviews.FailedCheck("test", "", "", 7));
        repository.logs.put(7L, new JobLog.Text("the cause", true));
        var feedback = new FollowUpFeedback(swarm.cache(SwarmTask.class), swarm.client);
        var forge = server.open(repository.url, new Forge.Credentials("", server.token("swarm")));
        Supplier<Map<String, String>> parameters = () -> {
            assertTrue(feedback.addTo(swarm.now(task), forge));
            assertFalse(feedback.addTo(swarm.now(task), forge));
            return swarm.now(task).getSpec().parameters();
        };
        assertEquals(Set.of("own", Feedback.TEXT, Feedback.DIFF), parameters.get().keySet());

        swarm.apply(SwarmTask.class, "watch",
                "{task: x, repositories: {urls: ['" + repository.url + "'], logs: true}}");
        var withLogs = parameters.get();
        assertEquals("## test\n\nthe cause", withLogs.get(Feedback.LOGS));
        assertFalse(withLogs.containsKey("pull_request_earlier_logs"));

        repository.logs.put(7L, new JobLog.Text("another cause", true));
        assertEquals(Files.readString(Path.of("src/test/resources/golden/log-parameters-1.txt")),
                new TreeMap<>(parameters.get()).entrySet()
                        .stream()
                        .filter(parameter -> parameter.getKey().endsWith("_logs"))
                        .map(parameter -> "--- " + parameter.getKey() + "\n" + parameter.getValue() + "\n")
                        .collect(Collectors.joining()));

        pull.failedChecks.clear();
        assertEquals(Set.of("own", "pull_request_earlier_logs"), parameters.get().keySet());
    }

    @Test
    void itRunsWithAWarningIfTheTokenMayNotReadTheFeedback() {
        server.fail("reviews.comments", ForgeException.refused("a scope is missing"));
        assertEquals(Map.of("own", "kept"), submittedParameters());
        assertEquals(List.of(FeedbackWarning.UNREADABLE.text()), warnings());
    }
}
