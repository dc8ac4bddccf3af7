package io.claudeflow.swarm.operator.mesh.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus.Phase;
import io.claudeflow.swarm.operator.shared.identity.Owner;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScheduledTasksTest extends ReconcilerFixture {
    private SwarmTask template(String schedule) {
        return swarm.apply(SwarmTask.class, "often", "{task: date, schedule: {cron: '*/5 * * * *', " + schedule + "}}");
    }

    private List<SwarmTask> runsAfter(Duration time, SwarmTask template) {
        swarm.pass(time);
        swarm.reconcile(reconciler, template);
        return swarm.client.resources(SwarmTask.class)
                .inNamespace(swarm.namespace)
                .list()
                .getItems()
                .stream()
                .filter(run -> Owner.controls(template, run))
                .toList();
    }

    private void end(SwarmTask run, Phase phase) {
        run.setStatus(SwarmTaskStatus.builder().phase(phase).finishedAt(swarm.clock.instant().toString()).build());
        swarm.client.resource(run).updateStatus();
    }

    @Test
    void aRunIsCreatedOnceAlsoIfTheStatusWasNotWrittenOrTheRunWasDeleted() {
        var template = template("keep: 3");
        var run = runsAfter(Duration.ofDays(2), template).getFirst();
        assertEquals(Arrays.asList("date", null), Arrays.asList(run.getSpec().task(), run.getSpec().schedule()));
        var unwritten = swarm.now(template);
        unwritten.setStatus(null);
        swarm.client.resource(unwritten).updateStatus();
        assertEquals(List.of(run.getMetadata().getUid()),
                runsAfter(Duration.ZERO, template).stream().map(one -> one.getMetadata().getUid()).toList());
        swarm.client.resource(run).delete();
        assertEquals(List.of(), runsAfter(Duration.ZERO, template));
        assertEquals(List.of(), submitted());
    }

    @ParameterizedTest
    @CsvSource({"Allow,2,true", "Forbid,1,true", "Replace,1,false"})
    void thePolicyDecidesAboutARunThatHasNotEnded(String policy, int runs, boolean firstStays) {
        var template = template("concurrencyPolicy: " + policy);
        var first = runsAfter(Duration.ofMinutes(5), template).getFirst();
        assertEquals(runs, runsAfter(Duration.ofMinutes(5), template).size());
        assertEquals(firstStays, swarm.now(first) != null);
    }

    @Test
    void newTimesCountFromTheEdit() {
        var template = swarm.apply(SwarmTask.class, "often",
                "{task: date, schedule: {cron: '0 0 29 2 *', startingDeadline: 1h}}");
        int runs = runsAfter(Duration.ofDays(1), template).size();
        assertEquals(runs, runsAfter(Duration.ZERO, template("keep: 3")).size());
        assertEquals(runs + 1, runsAfter(Duration.ofMinutes(5), template).size());
    }

    @Test
    void aRunThatIsTooLateIsLeftOut() {
        var template = swarm.apply(SwarmTask.class, "often",
                "{task: date, schedule: {cron: '0 0 * * *', startingDeadline: 10m}}");
        var now = swarm.clock.instant();
        var midnight = Duration.between(now, now.truncatedTo(ChronoUnit.DAYS).plus(Duration.ofDays(1)));
        assertEquals(0, runsAfter(midnight.plusMinutes(11), template).size());
        assertEquals(1, runsAfter(Duration.ofDays(1).minusMinutes(2), template).size());
    }

    @Test
    void completedAndFailedRunsAreKeptSeparately() {
        var template = template("keep: 1");
        for (var phase : List.of(Phase.FAILED, Phase.COMPLETED, Phase.COMPLETED)) {
            end(runsAfter(Duration.ofMinutes(5), template).getLast(), phase);
        }
        assertEquals(List.of(Phase.FAILED, Phase.COMPLETED),
                runsAfter(Duration.ZERO, template).stream().map(run -> run.getStatus().phase()).toList());
    }

    @Test
    void aRunThatWasStartedByHandIsKeptForAnHourAfterItsEnd() {
        var template = template("keep: 0");
        var byHand = swarm.apply(SwarmTask.class, "by-hand", "{task: date}");
        byHand.addOwnerReference(template).setController(true);
        byHand = swarm.client.resource(byHand).update();
        var scheduled = runsAfter(Duration.ofHours(2), template).getLast();
        end(byHand, Phase.COMPLETED);
        end(scheduled, Phase.COMPLETED);

        runsAfter(Duration.ofMinutes(59), template);
        assertNull(swarm.now(scheduled));
        assertNotNull(swarm.now(byHand));

        runsAfter(Duration.ofMinutes(2), template);
        assertNull(swarm.now(byHand));
    }
}
