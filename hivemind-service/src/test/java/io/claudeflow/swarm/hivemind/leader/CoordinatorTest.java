package io.claudeflow.swarm.hivemind.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.hivemind.Fixtures;
import io.claudeflow.swarm.hivemind.ledger.rules.Samples;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.hivemind.sim.QuietSwarm;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.SwarmState;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.Workflow;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The leader without faults, with one agent of three places, in virtual time. */
class CoordinatorTest {
    private final QuietSwarm swarm = new QuietSwarm(7, 1);

    private Future<HivemindReply> ask(HivemindCommand command) {
        return swarm.leader().handle(command);
    }

    /** Submits a client's task: its end is not acknowledged, so it stays in the ledger. */
    private void submit(String uid) {
        tell(Fixtures.submitTask(uid, TaskOrigin.CLIENT, "ns", uid, "", 1, Samples.SPEC, ""));
    }

    private void tell(HivemindCommand command) {
        assertFalse(ask(command).failed());
    }

    private SwarmState state() {
        return presence().state();
    }

    private HivemindReply.Presence presence() {
        return assertInstanceOf(HivemindReply.Presence.class, ask(new HivemindCommand.ReadPresence()).result());
    }

    private Task task(String uid) {
        return swarm.image().tasks().stream().filter(task -> task.uid().equals(uid)).findFirst().orElseThrow();
    }

    @Test
    void presenceNamesWhoIsConnected() {
        var presence = presence();
        assertEquals(Set.of("a0"), presence.connectedAgentUids());
        assertEquals(Map.of("coder", 1), presence.state().connectedByType());
        swarm.kill(0);
        swarm.run(10);
        assertTrue(state().connectedByType().isEmpty());
    }

    @Test
    void followersSayWhoLeads() {
        var follower = swarm.follower();
        assertEquals(new HivemindReply.NotLeader(swarm.leaderOrdinal()),
                follower.role().handle(new HivemindCommand.ReadPresence()).result());
        follower.following(-1, 9);
        assertEquals(new HivemindReply.NotLeader(-1),
                follower.role().handle(new HivemindCommand.ReadPresence()).result());
    }

    @Test
    void whoMayShowATokenIsToldAtOnceWhenSomebodyHasGone() {
        var all = credentials();
        assertNotNull(all.trust());
        var pod = all.pods().keySet().iterator().next();
        long before = state().credentials();

        tell(new HivemindCommand.RemoveAgents(List.of(pod), "gone"));
        swarm.run(100);
        assertTrue(state().credentials() > before);
        assertFalse(credentials().pods().containsKey(pod));
    }

    private HivemindReply.Credentials credentials() {
        return assertInstanceOf(HivemindReply.Credentials.class, ask(new HivemindCommand.ReadCredentials()).result());
    }

    @Test
    void aTailWaitsForAChange() {
        var empty = assertInstanceOf(HivemindReply.TaskPage.class,
                ask(new HivemindCommand.TailTasks(0, 10, Duration.ofSeconds(5))).result());
        var tail = ask(new HivemindCommand.TailTasks(empty.nextSeq(), 10, Duration.ofSeconds(5)));
        swarm.run(1_000);
        assertFalse(tail.isComplete());
        tell(Fixtures.submitTask("t", TaskOrigin.KUBERNETES, "ns", "t", "", 1, Samples.SPEC, ""));
        swarm.run(40);
        var page = assertInstanceOf(HivemindReply.TaskPage.class, tail.result());
        assertEquals("t", page.tasks().getFirst().taskUid());
        var quiet = ask(new HivemindCommand.TailTasks(1_000_000, 10, Duration.ofSeconds(5)));
        assertInstanceOf(HivemindReply.Resync.class, quiet.result());
        swarm.run(5_000);
        var late = ask(new HivemindCommand.TailTasks(state().seq(), 10, Duration.ofMillis(100)));
        swarm.run(200);
        assertTrue(assertInstanceOf(HivemindReply.TaskPage.class, late.result()).tasks().isEmpty());
    }

    @Test
    void aTailGetsTheProgressOfAWideTaskSeldomAndItsEndAtOnce() {
        var items = Fixtures.subtask("each", "each", List.of(), null, null, Collections.nCopies(1_000, "i"), 0, false);
        tell(Fixtures.submitTask("t", TaskOrigin.KUBERNETES, "ns", "t", "", 1,
                Samples.SPEC.with(new Workflow(List.of(items), true)), ""));
        swarm.run(2_000);
        assertEquals(TaskPhase.RUNNING, task("t").phase());
        var sinceAChange = new HivemindCommand.TailTasks(task("t").seq() - 1, 10, Duration.ofSeconds(5));

        var progress = ask(sinceAChange);
        assertFalse(progress.isComplete());
        swarm.run(500);
        assertEquals(1, assertInstanceOf(HivemindReply.TaskPage.class, progress.result()).tasks().size());

        tell(new HivemindCommand.CancelTask("t", "not needed"));
        while (!task("t").terminal()) {
            swarm.run(1);
        }
        var end = ask(sinceAChange);
        swarm.run(100);
        assertEquals(TaskPhase.CANCELLED,
                assertInstanceOf(HivemindReply.TaskPage.class, end.result()).tasks().getFirst().phase());
    }

    @Test
    void aRunningTaskIsCancelledByItsAgent() {
        submit("t");
        swarm.run(40);
        tell(new HivemindCommand.CancelTask("t", "not needed"));
        swarm.run(1_000);
        assertEquals(TaskPhase.CANCELLED, task("t").phase());
        assertEquals(0, state().running());
    }

    @Test
    void aDrainEndsWithTheWork() {
        submit("t");
        swarm.run(40);
        tell(new HivemindCommand.DrainSwarm(Duration.ofSeconds(30), "deleted"));
        swarm.run(40);
        assertEquals(SwarmState.Drain.DRAINING, state().drain());
        var refused = ask(Fixtures.submitTask("u", TaskOrigin.CLIENT, "ns", "u", "", 1, Samples.SPEC, ""));
        swarm.run(40);
        assertEquals("Unavailable", assertInstanceOf(SwarmException.class, refused.cause()).code().name());
        swarm.run(5_000);
        assertEquals(SwarmState.Drain.DRAINED, state().drain());
    }

    @Test
    void aDrainEndsAtItsDeadline() {
        swarm.kill(0);
        swarm.run(10);
        submit("t");
        tell(new HivemindCommand.DrainSwarm(Duration.ofSeconds(2), "deleted"));
        swarm.run(40);
        assertEquals(SwarmState.Drain.DRAINED, state().drain(), "nothing is held");
    }

    @Test
    void whatThisReleaseCannotDoIsRefusedAtTheDoor() {
        var spec = Samples.SPEC;
        var llm = TaskSpec.builder()
                .executor("http")
                .script(spec.script())
                .matching(spec.matching())
                .timeouts(spec.timeouts())
                .retries(spec.retries())
                .resume(spec.resume())
                .place(spec.place())
                .workflow(spec.workflow())
                .build();
        var refused = ask(Fixtures.submitTask("u", TaskOrigin.CLIENT, "ns", "u", "", 1, llm, "")).cause();
        assertEquals("executor: 'http' is not available in this release; allowed is shell, llm", refused.getMessage());
    }

    @Test
    void anAgentHasNoMoreThanItsPlaces() {
        for (int n = 0; n < 20; n++) {
            submit("t" + n);
        }
        swarm.run(40);
        assertEquals(3, state().running());
        swarm.run(60_000);
        assertEquals(0, state().running() + state().queued());
        assertTrue(swarm.image().tasks().stream().allMatch(Task::terminal));
    }
}
