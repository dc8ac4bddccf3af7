package io.claudeflow.swarm.operator.mesh.template;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.RepositoriesSpec;
import io.claudeflow.swarm.api.v1alpha1.task.RepositoriesStatus;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus;
import io.claudeflow.swarm.api.v1alpha1.task.UsageStatus;
import io.claudeflow.swarm.mesh.hivemind.DeliveryNames;
import io.claudeflow.swarm.mesh.hivemind.PersonName;
import io.claudeflow.swarm.operator.TestSwarm;
import io.claudeflow.swarm.operator.TestTasks;
import io.claudeflow.swarm.operator.mesh.delivery.Deliveries;
import io.claudeflow.swarm.operator.shared.reference.RestoredTasks;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RepositoryRunsTest {
    private final TestSwarm swarm = new TestSwarm("{topology: mesh}");
    private final RepositoryRuns repositories = new RepositoryRuns(swarm.cache(SwarmTask.class), swarm.eventRecorder,
            TestSwarm.NAME);

    @AfterEach
    void close() {
        swarm.close();
    }

    private static String url(int number) {
        return "https://forge.invalid/acme/r" + number;
    }

    /** @param more further fields of {@code spec.repositories} */
    private SwarmTask template(int count, String more, String spec) {
        var urls = IntStream.range(0, count).mapToObj(number -> "'" + url(number) + "'").toList();
        return swarm.apply(SwarmTask.class, "calls",
                TestTasks.fields("task: ./fix.sh, pullRequest: {}, repositories: {secretRef: {name: forge}, urls: "
                        + urls + ", " + more + "}", spec).toString());
    }

    /** Advances the template, and records the counts in its status as its reconciler does. */
    private RepositoryRuns.Progress advance(SwarmTask template) {
        var present = swarm.now(template);
        var progress = repositories.advance(present, false, swarm.client);
        present.setStatus(SwarmTaskStatus.builder()
                .repositories(progress.counts())
                .observedGeneration(present.getMetadata().getGeneration())
                .build());
        swarm.client.resource(present).updateStatus();
        return progress;
    }

    private List<SwarmTask> runs(SwarmTask template) {
        return TestTasks.runsOf(swarm, template);
    }

    private List<SwarmTask> runsAfterAdvance(SwarmTask template) {
        advance(template);
        return runs(template);
    }

    private void end(SwarmTask template, String... statuses) {
        var runs = runs(template);
        IntStream.range(0, statuses.length)
                .forEach(index -> TestTasks.setStatus(swarm, runs.get(index), statuses[index]));
    }

    private static List<Integer> rerunNumbers(List<SwarmTask> runs) {
        return runs.stream()
                .map(run -> run.getSpec().rerun() == null ? 0 : Objects.requireNonNull(run.getSpec().rerun()).number())
                .toList();
    }

    @Test
    void aRunHasItsRepositoryAsItsInputAndNoneOfTheTemplatesControls() {
        var template = template(1, "",
                "pullRequest: {base: release}, budget: {tokens: 1000}, ttlSecondsAfterFinished: 5, suspend: false, cancel: false, "
                        + "parameters: {a: old, b: kept}, rerun: {number: 1, parameters: {a: new}}");

        var run = runsAfterAdvance(template).getFirst();

        assertEquals(TestTasks.spec(
                "clusterRef: c, executor: shell, task: ./fix.sh, budget: {tokens: 1000}, parameters: {a: new, b: kept}",
                "inputs: [{git: {url: '" + url(0) + "', ref: release, secretRef: {name: forge}}}]",
                "pullRequest: {base: release, branch: " + Deliveries.branch(template) + "}"), run.getSpec());
        assertEquals(Optional.of("calls"), Runs.template(run));
    }

    @Test
    void aRunInheritsTheLabelsThePersonAndTheMarkOfASchedule() {
        var template = template(1, "", "");
        template.getMetadata().setLabels(Map.of("team", "shop", RestoredTasks.SUSPENDED_LABEL, "true"));
        template.getMetadata()
                .setAnnotations(Map.of(PersonName.ANNOTATION, "ann", DeliveryNames.RECURRING, "true", "note", "x"));

        var run = repositories.sample(template);

        assertEquals(Map.of("team", "shop", RepositoriesSpec.TEMPLATE_LABEL, template.ledgerUid()),
                run.getMetadata().getLabels());
        assertEquals(List.of("ann", "true", ""),
                Stream.of(PersonName.ANNOTATION, DeliveryNames.RECURRING, "note")
                        .map(key -> Runs.annotation(run, key))
                        .toList());
        assertEquals(List.of(), runs(template));
    }

    @Test
    void namesAreValidAndDifferForRepositoriesOfTheSameName() {
        var template = template(0, "",
                "repositories: {urls: ['https://forge.invalid/one/My_Shop.git', 'https://forge.invalid/two/My_Shop']}");

        assertEquals(List.of(true, true),
                runsAfterAdvance(template).stream()
                        .map(run -> run.getMetadata().getName().matches("calls-my-shop-[0-9a-f]{8}"))
                        .toList());
        assertTrue(TemplateRun.name("x".repeat(100), "key").matches("x{54}-[0-9a-f]{8}"));
    }

    @Test
    void fourRunAtATimeInTheOrderOfTheUrls() {
        var template = template(6, "", "");
        advance(template);
        assertEquals(IntStream.range(0, 4).mapToObj(RepositoryRunsTest::url).toList(),
                runsAfterAdvance(template).stream().map(Runs::url).toList());

        end(template, "phase: Failed");

        assertEquals(new RepositoriesStatus(6, 5, 5, 0, 1, 0, 0, 0), advance(template).counts());
        assertEquals(5, runs(template).size());
    }

    @Test
    void aPausedTemplateStartsNothing() {
        var template = template(2, "", "");

        assertEquals(new RepositoriesStatus(2, 0, 2, 0, 0, 0, 0, 0),
                repositories.advance(template, true, swarm.client).counts());
        assertEquals(List.of(), runs(template));
    }

    @Test
    void aRunIsCreatedOnceAlsoIfTheStatusWasNotWritten() {
        var template = template(2, "parallelism: 1", "");
        repositories.advance(template, false, swarm.client);
        new TemplateRun(template, TestSwarm.NAME, runs(template).getFirst().getMetadata().getName()).on(url(0))
                .create(swarm.client, swarm.eventRecorder);

        assertEquals(1, advance(template).counts().created());
        assertEquals(1, runs(template).size());
    }

    @Test
    void aRunThatTheApiRefusesIsNotCountedAsCreated() {
        var run = new TemplateRun(template(1, "", ""), TestSwarm.NAME, "refused").on(url(0));
        run.spec().withObjectProperty("pullRequest").put("branch", "main");

        assertThrows(KubernetesClientException.class, () -> run.create(swarm.client, swarm.eventRecorder));
    }

    @Test
    void aRunThatIsNotInTheCacheYetIsNotTakenForDeleted() {
        var template = template(2, "parallelism: 1", "");
        TestTasks.patch(swarm, runsAfterAdvance(template).getFirst(), "metadata: {ownerReferences: null}");

        assertEquals(new RepositoriesStatus(2, 1, 2, 0, 0, 0, 0, 0), advance(template).counts());
    }

    @Test
    void aDeletedRunCountsAsCancelledAndIsNotCreatedAgain() {
        var template = template(2, "parallelism: 1", "");
        swarm.client.resource(runsAfterAdvance(template).getFirst()).delete();

        assertEquals(new RepositoriesStatus(2, 2, 1, 0, 0, 1, 0, 0), advance(template).counts());
        assertEquals(List.of(url(1)), runs(template).stream().map(Runs::url).toList());
    }

    @Test
    void cancellingReachesTheRunsThatHaveNotEndedAndStartsNoOther() {
        var template = template(3, "parallelism: 2", "");
        advance(template);
        end(template, "phase: Completed");
        TestTasks.patch(swarm, template, "spec: {cancel: true}");

        assertEquals(new RepositoriesStatus(3, 2, 1, 1, 0, 1, 0, 0), advance(template).counts());
        assertEquals(Arrays.asList(null, true), runs(template).stream().map(run -> run.getSpec().cancel()).toList());
    }

    @Test
    void aRetryGoesOnWithTheRunsThatTheCancellationHasStoppedOrPrevented() {
        var template = template(3, "parallelism: 2", "");
        advance(template);
        end(template, "phase: Completed");
        TestTasks.patch(swarm, template, "spec: {cancel: true}");
        advance(template);
        end(template, "phase: Completed", "phase: Cancelled");
        TestTasks.patch(swarm, template, "spec: {cancel: null, rerun: {number: 1}}");

        var runs = runsAfterAdvance(template);
        assertEquals(List.of(0, 1, 0), rerunNumbers(runs));
        assertNull(runs.get(1).getSpec().cancel());
    }

    @Test
    void aChangeOfTheTemplateReachesItsRunningTasks() {
        var template = template(1, "", "");
        advance(template);
        var changed = TestTasks.patch(swarm, template, "spec: {suspend: true, priority: 7, budget: {tokens: 5}}")
                .getSpec();

        var spec = runsAfterAdvance(template).getFirst().getSpec();
        assertEquals(Arrays.asList(true, changed.priority(), changed.budget()),
                Arrays.asList(spec.suspend(), spec.priority(), spec.budget()));

        TestTasks.patch(swarm, template, "spec: {suspend: null}");
        assertNull(runsAfterAdvance(template).getFirst().getSpec().suspend());
    }

    @Test
    void aPermissionThatIsRemovedFromTheTemplateIsRemovedFromItsRunningTasks() {
        var template = template(1, "", "");
        advance(template);
        TestTasks.patch(swarm, template, "spec: {pullRequest: {allowCiChanges: true}}");
        assertEquals(true,
                Objects.requireNonNull(runsAfterAdvance(template).getFirst().getSpec().pullRequest()).allowCiChanges());

        TestTasks.patch(swarm, template, "spec: {pullRequest: {allowCiChanges: null}}");

        var run = runsAfterAdvance(template).getFirst();
        assertNull(Objects.requireNonNull(run.getSpec().pullRequest()).allowCiChanges());
        assertEquals(Deliveries.branch(template), Deliveries.branch(run));
    }

    @Test
    void aRetryRepeatsEachFailedRunOnceWithTheNewSettings() {
        var template = template(3, "", "");
        advance(template);
        end(template, "phase: Completed", "phase: Failed, rerun: 4", "phase: Cancelled");
        TestTasks.patch(swarm, template,
                "spec: {rerun: {number: 1, repairs: 2, parameters: {a: b}}, pullRequest: {allowCiChanges: true}}");

        assertEquals(1, advance(template).counts().pending());
        assertEquals(1, advance(template).counts().pending());
        var retried = runs(template).get(1);
        assertEquals(TestTasks.spec("rerun: {number: 5, repairs: 2, parameters: {a: b}}").rerun(),
                retried.getSpec().rerun());
        assertEquals(true, Objects.requireNonNull(retried.getSpec().pullRequest()).allowCiChanges());
        assertEquals(Deliveries.branch(template), Deliveries.branch(retried));

        TestTasks.setStatus(swarm, retried, "phase: Failed, rerun: 5");
        assertEquals(List.of(0, 5, 0), rerunNumbers(runsAfterAdvance(template)));
    }

    @Test
    void aRetryOfAllRepeatsCompletedRunsWithinTheParallelism() {
        var template = template(2, "parallelism: 1", "");
        advance(template);
        end(template, "phase: Completed");
        advance(template);
        end(template, "phase: Completed", "phase: Completed");
        TestTasks.patch(swarm, template, "spec: {rerun: {number: 1, all: true}}");

        assertEquals(2, advance(template).counts().pending());
        var runs = runs(template);
        assertEquals(List.of(1, 0), rerunNumbers(runs));
        assertEquals(true, Objects.requireNonNull(runs.getFirst().getSpec().rerun()).all());
    }

    @Test
    void theProgressSumsUpTheRunsAndNamesTheFirstFailure() {
        var template = template(3, "", "");
        advance(template);
        end(template,
                "phase: Completed, pullRequest: {state: Delivered}, usage: {calls: 1, inputTokens: 10, cachedTokens: 4, outputTokens: 2, cost: 0.1}",
                "phase: Failed, message: first, pullRequest: {state: Failed}, usage: {calls: 2, inputTokens: 20, outputTokens: 3, cost: 0.2}",
                "phase: Failed, message: second, pullRequest: {state: Refused}");

        assertEquals(new RepositoryRuns.Progress(new RepositoriesStatus(3, 3, 0, 1, 2, 0, 1, 1),
                new UsageStatus(3L, 30L, 4L, 5L, 0.3, List.of(), null),
                runs(template).get(1).getMetadata().getName() + ": first"), advance(template));
        assertTrue(Runs.undelivered(swarm.now(template)));
        assertFalse(repositories.improved(swarm.now(template)));

        TestTasks.setStatus(swarm, runs(template).get(1), "phase: Completed, usage: {calls: 1}");
        assertTrue(repositories.improved(swarm.now(template)));
        assertNull(Objects.requireNonNull(advance(template).usage()).cost());
    }
}
